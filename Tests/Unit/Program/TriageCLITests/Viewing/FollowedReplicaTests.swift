import Intake
import LogStream
@testable import Monitoring
import Rules
import Testing
import Viewing

/// Followed containers are kept apart.
struct FollowedReplicaTests {
  @Test(arguments: [
    ("shop-web-2", "web", "web-2"), ("shop_web_1", "web", "web_1"), ("node-1", "node-1", nil),
    ("till", "web", nil),
  ])
  func aReplicaIsCalledAsInComposesLines(container: String, service: String, name: String?) {
    #expect(ContainerName.replica(container, of: service) == name)
  }

  @Test(arguments: [("shop-web-2", "web-1"), ("shop-web-1", nil)])
  func aLineNamesItsReplicaOnlyBesideAnother(other: String, name: String?) {
    var live = LiveRecords()
    live.name("a", container: "shop-web-1", service: "web")
    live.name("b", container: other, service: "web")
    "ready\n".withByteText { live.read($0, of: "a", service: "") }
    live.end("a")
    #expect(live.takeBatch().map(\.replica) == [name])
  }

  @Test(arguments: [(["1", "2"], ["web-1", "web-2"]), (["2"], ["web-2"])])
  func aWatchJudgesTheReplicasThatAreLeft(left: [String], names: [String]) {
    var logs = LiveLogs(RuleLibrary([.builtIn]).index)
    for id in ["1", "2"] {
      logs.note(id, name: "shop-web-\(id)", service: "web", image: "web")
      Array("ERROR no letters\n".utf8).withUnsafeBytes { logs.take($0, of: id) }
      logs.endRun(of: id)
    }
    logs.forgetSymptoms(of: "web", except: left)
    #expect(logs.pass.containers["web"]?.map(\.name) == names)
  }

  @Test func aSilentContainersRecordComesWhileAnotherOnesTraceGoesOn() {
    let reader = LogReader(options: .init(isLive: true))
    reader.expectComposePrefixes()
    var names: [String?] = []
    let start = ContinuousClock.now
    let texts = [
      "db-1   | FATAL: full\nweb-1  | java.lang.Error: no\n", "web-1  | \tat a.B.c(B.java:1)\n",
    ]
    for (second, text) in texts.enumerated() {
      text.withByteText { reader.consume($0) { names.append($0.container) } }
      reader.flushIdle(at: start + .seconds(second)) { names.append($0.container) }
    }
    #expect(names == ["db-1"])
  }
}
