@testable import Weaviate
@testable import WeaviateAdmin
@testable import WeaviateCopy
import JSON
import Synchronization
import Testing

/// An engine with two nodes that records the calls which change something.
private final class FakeHost: RepairHost, NodeTransport {
  let changes = Mutex<[String]>([])
  let clock = Mutex(0.0)
  let fileSystem: String
  /// The change after which a signal comes.
  let signalAfter: String?

  /// The service of each container of the project.
  let containers: [String]
  let takenPorts: [Int]

  init(
    fileSystem: String = "/dev/sda", signalAfter: String? = nil, containers: [String] = [],
    takenPorts: [Int] = []
  ) {
    self.takenPorts = takenPorts
    (self.fileSystem, self.signalAfter, self.containers) = (fileSystem, signalAfter, containers)
  }

  func repair(isConfirmed: Bool = true) throws -> ClusterRepair {
    var options = ClusterRepair.Options()
    options.isConfirmed = isConfirmed
    return try ClusterRepair(options, host: self, transport: self)
  }

  func docker(_ call: EngineCall) -> String {
    let words = call.arguments.filter { $0 != "compose" }
    let node =
      #"{"image":"a/weaviate:1","ports":[{"target":8080,"published":"1"}],"depends_on":{"db":{}}}"#
    if words[0] == "config" { return #"{"services":{"a":\#(node),"b":\#(node),"db":{}}}"# }
    if words.contains("df") { return "Filesystem\n\(fileSystem) 100 10 90 10% /data\n" }
    if words.contains("--filter") { return containers.joined(separator: "\n") }
    if ["logs", "ps", "image"].contains(words[0]) { return "" }
    if words.contains("--help") { return "--pull" }
    if words.contains(where: { $0.contains("cat \(RepairMark.folder)") }) { return "" }
    if words.contains(where: { $0.contains("stat -c %Y") }) { return "" }
    let change = words.contains("sleep") ? "hold" : words.joined(separator: " ")
    changes.withLock { $0.append(change) }
    return "id\n"
  }

  func send(_ requests: [HTTPRequest]) -> [HTTPResponse] {
    requests.map { _ in HTTPResponse(status: 200) }
  }
  func size(of path: String) -> Int? { nil }
  var freeKilobytes: Int? { nil }
  func isTaken(_ port: PublishedPort) -> Bool { takenPorts.contains(port.number) }
  var reachesContainers: Bool { false }
  func entries(of folder: String) -> [String] { [] }
  func take(_ snapshot: ClusterSnapshot) throws -> String {
    throw RepairError.unexpected("no disk")
  }
  func save(_ folder: NodeFolder, as archive: String) throws {
    throw RepairError.unexpected("no disk")
  }
  func load(_ archive: String, into folder: NodeFolder) throws {
    throw RepairError.unexpected("no disk")
  }
  func diagnose(_ project: String) -> (certain: [String], doubtful: [String]) { ([], []) }
  func damage(of service: String, in project: String?, _ change: (inout KnownDamage) -> Void)
    -> KnownDamage
  {
    KnownDamage()
  }
  func read(_ path: String) -> String? { nil }
  func write(_ text: String, to path: String) {}
  func replace(_ path: String, _ before: [UInt8], by after: [UInt8]) {}
  func rename(_ path: String, to newPath: String) {}
  func remove(_ path: String) {}
  func setEnvironment(_ values: [String: [String: String?]]) {}
  var now: Double { clock.withLock { $0 } }
  func pause(_ seconds: Double) { clock.withLock { $0 += seconds } }
  var isInterrupted: Bool { made.contains { $0 == signalAfter } }
  func ask(_ question: String) -> String? { nil }
  func log(_ line: String) {}
  var made: [String] { changes.withLock { $0 } }
}

struct ClusterRepairTests {
  @Test func newAddressesLeaveNoContainerBehind() throws {
    let host = FakeHost()
    try host.repair().readdress(isCertain: true)
    #expect(host.made == ["stop -t 60 a b", "hold", "hold", "start a b", "rm -f id id"])
  }

  @Test func aStartNeitherPullsNorBuilds() throws {
    let host = FakeHost()
    try host.repair().up(host.repair().nodes)
    #expect(host.made == ["up -d --pull never --no-build -t 60 a b"])
  }

  @Test(arguments: [(false, "--scale db=2 a b"), (true, "--no-deps a b")])
  func aStartKeepsTheContainersOfWhatItStarts(alone: Bool, end: String) throws {
    let host = FakeHost(containers: ["a", "db", "db", "app", "app"])
    try host.repair().up(host.repair().nodes, alone: alone)
    #expect(host.made == ["up -d --pull never --no-build -t 60 \(end)"])
  }

  @Test func nodesThatHaveJoinedKeepTheirAddresses() throws {
    let host = FakeHost()
    try host.repair().readdress(isCertain: false)
    #expect(host.made == [])
  }

  @Test func aSignalStartsTheNodesAgain() throws {
    let host = FakeHost(signalAfter: "hold")
    #expect(throws: RepairError.interrupted) { try host.repair().readdress(isCertain: true) }
    #expect(host.made == ["stop -t 60 a b", "hold", "rm -f id", "start a b"])
  }

  @Test func nothingChangesWithoutConfirmation() throws {
    let host = FakeHost()
    let repair = try host.repair(isConfirmed: false)
    #expect(throws: RepairError.self) { try repair.readdress(isCertain: true) }
    #expect(throws: RepairError.self) { try repair.rollingRestart() }
    #expect(throws: RepairError.self) { try repair.save(repair.nodes) }
    #expect(host.made == [])
  }

  @Test func aNodeOnATmpfsIsNotStopped() throws {
    let host = FakeHost(fileSystem: "tmpfs")
    let repair = try host.repair()
    #expect(throws: RepairError.self) { try repair.readdress(isCertain: true) }
    #expect(throws: RepairError.self) { try repair.setAside(repair.nodes) }
    #expect(host.made == [])
  }

  @Test func eachVolumeGetsANameThatNoOtherNeeds() {
    #expect(ClusterRepair.assign(["a": ["x", "y"], "b": ["x"]]) == ["a": "y", "b": "x"])
    #expect(ClusterRepair.assign(["a": ["x"], "b": ["x"]]) == ["a": "x"])
  }

  @Test func aLogLineNamesTheShardWithADamagedIndex() {
    let line = #"init shard \"my_docs_x1\": hnsw index: restore hnsw index \"main\": "#
    #expect(ClusterRepair.damagedIndex(in: line + "EOF")?.folder == "my_docs")
    #expect(ClusterRepair.damagedIndex(in: line + "permission denied")?.folder == nil)
  }

  @Test(arguments: [(1, true), (2, false)])
  func onlyLaterVersionsMayDifferAfterARecovery(different: Int, expected: Bool) {
    var collection = CopyReport.Collection(name: "A")
    (collection.tally.kept, collection.tally.different) = (1, different)
    #expect(CopyReport(collections: [collection]).isRecovered == expected)
  }

  @Test func noNodeIsStoppedWhileAPortIsTaken() throws {
    let host = FakeHost(takenPorts: [1])
    let repair = try host.repair()
    let error = #expect(throws: RepairError.self) { try repair.setAside(repair.nodes) }
    #expect(error.debugDescription.contains("its port 1 is taken") && host.made == [])
  }

  @Test(arguments: [(true, 1, true), (false, 1, false), (true, 2, false)])
  func onlyTheRunningNodeMayHaveItsPort(isRunning: Bool, bound: Int, isFree: Bool) throws {
    let repair = try FakeHost(takenPorts: [1]).repair()
    let text = """
      {"State":{"Running":\(isRunning)},
      "HostConfig":{"PortBindings":{"8080/tcp":[{"HostPort":"\(bound)"}]}}}
      """
    let passed: Void? = try? repair.requireFreePorts(
      of: repair.nodes[0], container: JSONValue(text.utf8))
    #expect((passed != nil) == isFree)
  }

  @Test func temporaryNodesAvoidThePortsOfServicesAndPrograms() throws {
    #expect(try FakeHost(takenPorts: [3]).repair().freePorts(2, from: 1) == [2, 4])
  }

  @Test(arguments: ["1:8080", "\"0.0.0.0:1:8080\""])
  func aRestoredVoterIsPublishedOnlyOnLoopback(port: String) throws {
    var node = try FakeHost().repair().nodes[0]
    (node.environment["CLUSTER_HOSTNAME"], node.volume) = ("n1", "v1")
    let text =
      "  a:\n    ports: [\(port)]\n    volumes: [v1:/d]\n    CLUSTER_HOSTNAME: n1\nvolumes:"
    let edited = ServiceCopy(node: node).adding([.init(name: "n2", volume: "x", port: 7)], to: text)
    #expect(edited?.replacing("\"", with: "").contains("[127.0.0.1:7:8080]") == true)
  }

  @Test func tooFewFreePortsAreARefusal() throws {
    let repair = try FakeHost(takenPorts: Array(3...999)).repair()
    #expect(throws: RepairError.self) { try repair.freePorts(2, from: 1) }
  }
}
