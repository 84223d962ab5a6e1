@testable import Docker
import Findings
import StackModel
import Testing

/// What checks of the running stack prove, and what they leave open.
struct CheckFindingTests {
  private var api = ContainerInspection()
  private var check = ContainerCheck(container: "api")

  init() {
    (api.name, api.service, api.workingDirectory) = ("api", "api", "/app")
    api.state.isRunning = true
    api.state.started = Timestamp(nanoseconds: 0)
    api.mounts = [
      ContainerMount(type: "bind", source: "/p/app", destination: "/app", isWritable: true),
      ContainerMount(type: "volume", source: "/v", destination: "/data", isWritable: true),
    ]
    check.uptimeSeconds = 30
  }

  private var records: EngineRecords {
    var web = ContainerInspection()
    (web.name, web.service) = ("web", "web")
    web.state.isRunning = true
    var records = EngineRecords(inspections: .init([api, web]))
    records.checks = .init([check], source: "checks.json")
    return records
  }

  private func log(
    _ id: String, _ service: String, _ values: [String: [String]] = [:],
    showing condition: LoggedCondition? = nil
  ) -> Finding {
    Finding(
      id: id, kind: .log, severity: .error, title: "", subject: .service(service),
      last: Timestamp(nanoseconds: 100_000_000_000), values: values, condition: condition)
  }

  private func ids(_ logs: Finding...) -> [String] {
    model(logs).checkFindings(for: logs + model(logs).connectionFindings(for: logs)).map(\.id)
  }

  private func model(_ logs: [Finding] = []) -> Stack { Stack(nil, engine: records, logged: logs) }

  private var refused: Finding { log("app/refused", "web", ["refused": ["api:80"]]) }

  @Test(arguments: [
    (ListeningSocket(scope: .all, port: 3000), ["check/port-closed"]),
    (ListeningSocket(scope: .loopback, port: 80), ["check/loopback-only"]),
    (ListeningSocket(scope: .all, port: 80), []),
  ])
  mutating func socketsExplainARefusedConnection(socket: ListeningSocket, expected: [String]) {
    check.listeners = [socket]
    #expect(ids(refused) == expected)
  }

  @Test mutating func socketsOverruleAnOlderLogLine() {
    check.listeners = [ListeningSocket(scope: .all, port: 80)]
    let logs = [refused, log("app/listening", "api", ["listening": ["127.0.0.1:80"]])]
    #expect(model(logs).connectionFindings(for: logs).map(\.id) == ["container/peer-came-up"])
  }

  @Test(arguments: [("--port=80", []), ("--port=4369", ["check/port-closed"])])
  mutating func aServerStartsUntilItsOwnPortIsOpen(option: String, expected: [String]) {
    api.command = ["serve", option]
    check.listeners = [ListeningSocket(scope: .all, port: 4369)]
    #expect(ids(refused) == expected)
  }

  @Test(arguments: [(30, []), (300, ["check/port-closed"])])
  mutating func aServerMayOpenItsPortsOneByOne(uptime: Int, expected: [String]) {
    api.exposedPorts = ["80/tcp", "4369/tcp"]
    check.listeners = [ListeningSocket(scope: .all, port: 4369)]
    check.uptimeSeconds = uptime
    #expect(ids(refused) == expected)
  }

  @Test(arguments: [
    (["80/tcp"], ["check/published-port-closed"]), (["80/tcp", "3000/tcp"], []), (["53/udp"], []),
  ])
  mutating func oneOpenPublishedPortIsEnough(ports: [String], expected: [String]) {
    api.publishedPorts = ports.map {
      PublishedPort(containerPort: $0, hostAddress: "", hostPort: "1")
    }
    check.listeners = [ListeningSocket(scope: .all, port: 3000)]
    #expect(ids() == expected)
  }

  @Test(arguments: [(80, ["check/published-port-closed"]), (4369, [])])
  mutating func aWebServerIsNotAwaitedOnAPortThatIsOnlyPublished(open: Int, expected: [String]) {
    api.exposedPorts = ["\(open)/tcp", "8080/tcp"]
    api.publishedPorts = [PublishedPort(containerPort: "8080/tcp", hostAddress: "", hostPort: "1")]
    check.listeners = [ListeningSocket(scope: .all, port: open)]
    check.uptimeSeconds = 10
    #expect(ids() == expected)
  }

  @Test(arguments: [(ListeningSocket.Scope.loopback, 1), (.all, 0)])
  mutating func aPublishedAdminPortOnLoopbackIsNoFault(other: ListeningSocket.Scope, count: Int) {
    api.publishedPorts = [PublishedPort(containerPort: "2019/tcp", hostAddress: "", hostPort: "1")]
    check.listeners = [
      ListeningSocket(scope: .loopback, port: 2019), ListeningSocket(scope: other, port: 80),
    ]
    #expect(model().connectionFindings(for: []).count == count)
  }

  @Test(arguments: [true, false])
  mutating func execIsSuggestedOnlyWhereItWouldDecide(isRefused: Bool) {
    let found = model().connectionFindings(for: isRefused ? [refused] : [])
    #expect(
      records.checkCoverage(for: found).map(\.what) == (isRefused ? ["checks/api/sockets"] : []))
  }

  @Test(
    arguments: [
      ("/data/x", 0, 0o755, ["check/path-not-writable"]), ("/data/x", 1000, 0o755, []),
      ("/data/x", 0, 0o775, []), ("/etc/x", 0, 0o755, []),
    ] as [(String, UInt32, UInt32, [String])])
  mutating func permissionsExplainADeniedPath(
    path: String, uid: UInt32, mode: UInt32, expected: [String]
  ) {
    check.user = ProcessUser(uid: 1000, gid: 1000, otherGroups: [50])
    check.paths["/data", default: PathCheck()].status = FileStatus(
      isFolder: true, uid: uid, gid: 50, mode: mode)
    #expect(
      ids(log("app/not-permitted", "api", ["path": [path]], showing: .deniedPath)) == expected)
    #expect(ids() == [])
  }

  @Test(arguments: [
    (99, "GET http://api:80/: timed out", ["check/memory-used-up"]),
    (99, "GET http://api-two:80/: timed out", ["check/memory-nearly-full"]),
    (99, "GET http://api:80/: 404", ["check/memory-nearly-full"]),
    (60, "GET http://api:80/: timed out", []),
  ])
  mutating func fullMemoryIsACauseOnlyWithATimeout(used: Int, line: String, expected: [String]) {
    check.memory = LimitUse(used: used, limit: 100)
    var error = log("failure/unexplained", "web")
    error.samples = [Evidence(source: "web.log", text: line)]
    #expect(ids(error) == expected)
  }

  @Test(
    arguments: [
      ("nodered/node-red", 1000, 0o755, 0, true), ("nodered/node-red", 0, 0o755, 0, false),
      ("nodered/node-red", 1000, 0o775, 0, false), ("nodered/node-red", 1000, 0o755, 1000, false),
      ("acme/shop", 1000, 0o755, 0, false),
    ] as [(String, UInt32, UInt32, UInt32, Bool)])
  mutating func aClosedDataFolderNeedsNoLogLine(
    image: String, worker: UInt32, mode: UInt32, entryOwner: UInt32, isFault: Bool
  ) {
    api.image = image
    check.workers = [ProcessUser(uid: worker, gid: worker)]
    var folder = PathCheck()
    folder.status = FileStatus(isFolder: true, uid: 0, gid: 0, mode: mode)
    folder.entries = [FileStatus(isFolder: true, uid: entryOwner, gid: 0, mode: 0o755)]
    check.paths["/data"] = folder
    #expect(ids() == (isFault ? ["check/data-not-writable"] : []))
  }

  @Test(arguments: [(911, ["check/data-not-writable"]), (33, [])] as [(UInt32, [String])])
  mutating func besideHelpersOfRootOnlyTheImagesUserCounts(worker: UInt32, expected: [String]) {
    api.image = "lscr.io/linuxserver/nextcloud"
    check.workers = [ProcessUser(uid: 0, gid: 0), ProcessUser(uid: worker, gid: worker)]
    var folder = PathCheck()
    (folder.status, folder.entries) = (FileStatus(isFolder: true, uid: 0, gid: 0, mode: 0o755), [])
    check.paths["/data"] = folder
    #expect(ids() == expected)
  }

  @Test(arguments: [(1020, ["check/open-files-used-up"]), (500, [])])
  mutating func openFilesAreComparedWithTheirLimit(used: Int, expected: [String]) {
    check.openFiles = LimitUse(used: used, limit: 1024)
    #expect(ids() == expected)
  }

  @Test(arguments: [
    (DiskSpace(totalBytes: 1 << 30, freeBytes: 4096), true),
    (DiskSpace(totalBytes: 1 << 30, freeBytes: 1 << 29, freeInodes: 0), true),
    (DiskSpace(totalBytes: 1 << 20, freeBytes: 1 << 19), false),
    (DiskSpace(totalBytes: 1 << 40, freeBytes: 1 << 30), false),
  ])
  mutating func aFullDiskIsACauseOnlyWithALoggedError(space: DiskSpace, isFull: Bool) {
    check.paths["/data", default: PathCheck()].space = space
    #expect(
      ids(log("failure/disk-full", "web", showing: .fullDisk))
        == (isFull ? ["check/disk-full"] : []))
    #expect(ids() == (isFull ? ["check/disk-nearly-full"] : []))
  }

  @Test(arguments: [(1, ["check/entrypoint-crlf"]), (0, [])])
  mutating func lineEndingsMatterToAFailedContainer(exitCode: Int, expected: [String]) {
    (api.state.isRunning, api.state.exitCode, api.entrypoint) = (false, exitCode, ["./run.sh"])
    check.paths["/app/run.sh", default: PathCheck()].hasCRLFShebang = true
    #expect(ids() == expected)
  }

  @Test(arguments: [("/server", true, true), ("/server", false, false), ("/job.sh", true, false)])
  mutating func `Only a rejected binary is for another machine`(
    rejected: String, isBinary: Bool, isForeign: Bool
  ) {
    (api.state.isRunning, api.state.exitCode, api.entrypoint) = (false, 255, ["/server"])
    check.paths["/server", default: PathCheck()].isBinary = isBinary
    var error = log("shell/exec-format", "api")
    error.samples = [Evidence(source: "api", text: "exec \(rejected): exec format error")]
    #expect(ids(error) == (isForeign ? ["check/entrypoint-foreign"] : []))
  }

  @Test(
    arguments: [(false, ["check/mount-hides-nothing"]), (true, []), (nil, [])]
      as [(Bool?, [String])])
  mutating func onlyAnEmptyImageFolderClearsAMount(covers: Bool?, expected: [String]) {
    check.paths["/app", default: PathCheck()].coversImageFiles = covers
    #expect(ids() == expected)
  }
}
