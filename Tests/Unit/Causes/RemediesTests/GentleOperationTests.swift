@testable import Diagnosis
@testable import Docker
import Findings
@testable import Remedies
import Testing

struct GentleOperationTests {
  @Test(arguments: [
    ("/etc/nginx/conf.d/a.conf", "running", true), ("/etc/nginx/conf.d/a.conf", "exited", false),
    ("/templates/a.conf", "running", false),
  ])
  func aRunningProxyReloadsAFileThatItReadsItself(target: String, status: String, reloads: Bool) {
    let remedy = PlannedStack.proxy(target, containers: [status]).remedy(.limitReached, of: "proxy")
    #expect(remedy.operations.map(\.action) == [reloads ? .reloadNginx : .restart])
  }

  @Test func aFileThatAnEditorMayHaveReplacedNeedsARestart() {
    var stack = PlannedStack.proxy()
    stack.mountedFiles["proxy"] = [("a.conf", Timestamp(nanoseconds: 2))]
    #expect(stack.remedy(.limitReached, of: "proxy").operations.map(\.action) == [.restart])
  }

  @Test(arguments: ["running", "exited"]) func onlyServingReplicasGoOneAtATime(status: String) {
    let remedy = PlannedStack.proxy(containers: [status, status]).remedy(.limitReached, of: "proxy")
    #expect(remedy.operations.map(\.isRolling) == [status == "running"])
  }

  @Test(arguments: [("data", true), (String(repeating: "a", count: 64), false)])
  func aReplicaWithAnAnonymousVolumeIsNotRemoved(volume: String, isRolling: Bool) {
    var stack = PlannedStack("app: {image: app}")
    stack.action = .recreate(.named)
    stack.run("app", .failing, containers: ["running", "running"])
    stack.containers[1].mount(volume: volume, at: "/data")
    let remedy = stack.remedy(.limitReached, of: "app")
    #expect(remedy.operations.map(\.isRolling) == [isRolling])
    #expect(remedy.effect.concerns.contains(.init(stoppingReplicasOf: "app")) != isRolling)
  }
}

extension PlannedStack {
  /// A failing nginx with a low limit in a mounted file.
  static func proxy(
    _ target: String = "/etc/nginx/conf.d/a.conf", containers: [String] = ["running"]
  )
    -> PlannedStack
  {
    var stack = PlannedStack(
      "proxy: {image: nginx, volumes: ['./a.conf:\(target)']}",
      files: ["a.conf": "server {\n  size 1k;\n}\n"])
    stack.limit = Cause.Limit(product: "nginx", setting: "size", value: "100m", block: "server")
    stack.run("proxy", .failing, containers: containers)
    stack.containers[0].command = ["nginx"]
    return stack
  }
}
