@testable import Remedies
@testable import TriageCLI
import ComposeFile
import Diagnosis
import Docker
import Foundation
import Live
import StackModel
import TestSupport
import Testing

/// Sites other than Compose on a local engine; written answers stand in for the virtual machines.
@Suite struct SiteTests {
  private static let desktop = #"{"OperatingSystem":"Docker Desktop","MemTotal":2147483648}"#
  private static let colima = #"{"OperatingSystem":"Ubuntu 24.04 LTS","Name":"colima"}"#
  private static let linux = #"{"OperatingSystem":"Ubuntu 24.04 LTS"}"#

  private static func project(
    _ info: String, _ setting: String = "init: true", image: String = "shop:1"
  ) throws -> MadeProject {
    let project = try MadeProject("services:\n  api:\n    image: \(image)\n    \(setting)")
    try project.answer("info", info)
    return project
  }

  private static func container(config: String = "", source: String = "/a") throws
    -> ContainerInspection
  {
    let json = """
      {"Id":"1","Name":"/api","State":{"Status":"running"},"Config":{\(config)},
      "Mounts":[{"Type":"bind","Source":"\(source)","Destination":"/app"}]}
      """
    return try #require(ContainerInspection.list(json: Array(json.utf8)).first)
  }

  // MARK: Paths

  @Test(arguments: [
    (#"C:\Users\me\shop"#, "/mnt/c/Users/me/shop"),
    (#"\\wsl.localhost\Ubuntu\srv\shop"#, "/srv/shop"),
    (#"/srv/a\b"#, #"/srv/a\b"#),
  ])
  func `A folder of Windows is found in WSL`(label: String, folder: String) {
    let key = "com.docker.compose.project"
    #expect(
      ComposeInvocation(labels: [key: "shop", key + ".working_dir": label])?.folder == folder)
  }

  @Test(arguments: [("/host_mnt/Users/me", "/Users/me"), ("/host_mnt2/a", "/host_mnt2/a")])
  func `A mount has the source that the user wrote`(reported: String, written: String) throws {
    #expect(try Self.container(source: reported).mounts.first?.source == written)
  }

  @Test(arguments: [("/app", "/srv/app"), ("/other", "/a")])
  func `The label of Desktop names the source of its own target`(target: String, source: String)
    throws
  {
    let key = "desktop.docker.io/binds/0"
    let labels = #""Labels":{"\#(key)/Source":"/srv/app","\#(key)/Target":"\#(target)"}"#
    #expect(try Self.container(config: labels).mounts.first?.source == source)
  }

  @Test func `What an engine puts into a container is no data`() {
    let diff = "C /etc\nA /certs/orbstack-root.crt\nA /certs/own.crt\n"
    #expect(ContainerChanges(diff).possibleData(beside: []) == ["/certs/own.crt"])
  }

  // MARK: Virtual machines

  @Test(arguments: [(desktop, false), (linux, true)])
  func `The host's name is a risk only where it is not defined`(info: String, isRisk: Bool) throws {
    let project = try Self.project(info, "environment: [DB_HOST=host.docker.internal]")
    try project.add("api", variables: ["DB_HOST=host.docker.internal"])
    #expect(project.report("--json").contains("compose/host-docker-internal") == isRisk)
  }

  @Test(arguments: [
    (
      #"Mounts denied: \nThe path /srv/a is not shared from the host and is not known to Docker."#,
      "File sharing"
    ),
    (
      "error mounting /run/desktop/mnt/host/wsl/docker-desktop-bind-mounts/Ubuntu/1f to rootfs: no such file or directory",
      "--force-recreate"
    ),
  ])
  func `A failed mount of Desktop has its own repair`(error: String, advice: String) throws {
    let project = try Self.project(Self.desktop)
    try project.add("api", error: error, log: "")
    #expect(project.report().contains(advice))
  }

  @Test(
    arguments: [desktop, linux],
    ["OSError: [Errno 28] No space left on device", "fatal error: runtime: out of memory"])
  func `Only a virtual machine has limits of its own`(info: String, error: String) throws {
    let project = try Self.project(info)
    try project.add("api", exit: 1, log: error)
    let report = project.report()
    #expect(
      report.contains("virtual machine of Docker Desktop") == (info == Self.desktop), "\(report)")
  }

  @Test(arguments: [colima, linux])
  func `Root's failed chown is not repeated in a shared folder`(info: String) throws {
    let project = try Self.project(info, "volumes: [./data:/data]", image: "redis:7")
    try project.add(
      "api", image: "redis:7", exit: 1,
      mount: #"{"Type":"bind","Source":"\#(project.path)/data","Destination":"/data"}"#,
      log: "chown: changing ownership of '/data': Permission denied")
    let report = project.report()
    #expect(report.contains("into a named volume") == (info == Self.colima), "\(report)")
  }

  @Test(arguments: [colima, linux])
  func `A file that Colima does not see is not removed`(info: String) throws {
    let project = try Self.project(info, "volumes: [./a.conf:/etc/a.conf]")
    try project.save("a.conf", "a=1\n")
    try project.add(
      "api",
      error: #"error mounting \"/srv/a.conf\" to rootfs at \"/etc/a.conf\": not a directory"#,
      mount: #"{"Type":"bind","Source":"\#(project.path)/a.conf","Destination":"/etc/a.conf"}"#,
      log: "")
    #expect(project.report().contains("colima start --edit") == (info == Self.colima))
  }

  // MARK: Commands

  @Test func `Programs are replaced, and arguments are not`() {
    var site = Site()
    (site.isPodman, site.isMac) = (true, true)
    #expect(
      SiteCommands(site: site).rewritten("ss -ltnp; docker exec docker ss -ltnp")
        == "lsof -nP -iTCP -sTCP:LISTEN; podman exec docker ss -ltnp")
  }

  @Test(arguments: [true, false])
  func `No script sets the kernel of the wrong machine`(isRemote: Bool) {
    var site = Site()
    site.isRemote = isRemote
    let step = SiteCommands(site: site).rewritten(
      Remedy.Step("Set it", command: "sudo sysctl -w a=1"))
    #expect((step.command == nil) == isRemote)
  }

  @Test(
    arguments: [("123", false, []), ("123", true, [.unsavedData]), ("9f", false, [.site])]
      as [(String, Bool, [Remedy.Obstacle.Kind])])
  func `podman-compose replaces a container only if nothing else is lost`(
    hash: String, isAnonymous: Bool, kinds: [Remedy.Obstacle.Kind]
  ) throws {
    var service = DeployedService("api")
    service.dependencies = ["db"]
    service.inspection = try Self.container(
      config: #""Labels":{"io.podman.compose.config-hash":"\#(hash)"}"#,
      source: isAnonymous ? String(repeating: "a", count: 64) : "/a")
    var stack = Deployment(services: [service])
    stack.site.deployer = .podmanCompose
    let step = Remedy.Step("", operations: [stack.operation(.recreate(.same), on: service)])
    let found = SiteObstacles(stack: stack, model: Stack(nil)).obstacles(
      to: Remedy(cause: "", title: "", steps: [step]))
    #expect(found.map(\.kind) == kinds)
  }

  // MARK: Containers and contexts

  @Test(arguments: ["", "a: b #c", "p$w${x}", "\"q\\", "one\ntwo\u{1B}", "null", "no", "007", "é"])
  func `A container's value reaches the model unchanged`(value: String) throws {
    var container = try Self.container()
    container.environment = ["A=" + value]
    let service = DescribedProject([container], at: Site())?.project[service: "api"]
    #expect(service?[environment: "A"]?.value == value)
  }

  @Test(arguments: [("prod", "prod"), ("default", ""), ("desktop-linux", "")])
  func `Stored state follows the current context`(context: String, identity: String) throws {
    let folder = try TemporaryFolder()
    defer { withExtendedLifetime(folder) {} }
    try folder.write("config.json", #"{"currentContext":"\#(context)"}"#)
    #expect(EngineLocation.identity(["DOCKER_CONFIG": folder.path]) == identity)
  }
}
