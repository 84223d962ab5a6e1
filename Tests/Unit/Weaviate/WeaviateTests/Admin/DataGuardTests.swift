import Testing

@testable import Weaviate
@testable import WeaviateAdmin

/// An engine with one node, whose container is described by its files and answers.
private struct OneNode: RepairHost, NodeTransport {
  var isRunning = true
  var variables: [String] = ["PERSISTENCE_DATA_PATH=/data"]
  var workingDirectory = ""
  /// The volume that the container has at `/data`, and the one that the compose file has there.
  var volumes: (present: String, written: String)?
  var tmpfs: String?
  /// The paths in its own file system, on its tmpfs, on its volume, and in a new container.
  var layer: [String] = []
  var inMemory: [String] = []
  var onVolume: [String] = []
  var inNewContainer: [String] = []
  /// The content of its folder `raft`; nil if that cannot be read.
  var raft: String? = ""
  /// The bodies of its answers, by path below `/v1/`.
  var answers: [String: String] = ["schema": #"{"classes":[]}"#, ".well-known/ready": ""]

  /// The text of the refusal; nil if the step is allowed.
  func refusal(of step: ContainerStep = .recreation) throws -> String? {
    let repair = try ClusterRepair(ClusterRepair.Options(), host: self, transport: self)
    do { try repair.requireDataSurvives(step, of: repair.nodes) } catch RepairError.refused(
      _, let reason, _)
    {
      return reason
    }
    return nil
  }

  private var config: String {
    let settings: [String] = variables.map { #""\#($0.replacing("=", with: #"":""#))""# }
    let mount = volumes.map { #"{"type":"volume","source":"\#($0.written)","target":"/data"}"# }
    return """
      {"services":{"w":{"image":"a/weaviate:1","ports":[{"target":8080,"published":"1"}],
      "working_dir":"\(workingDirectory)","volumes":[\(mount ?? "")],
      "environment":{\(settings.joined(separator: ","))}}}}
      """
  }

  private var inspection: String {
    let mount = volumes.map { #"{"Type":"volume","Name":"\#($0.present)","Destination":"/data"}"# }
    return """
      [{"Id":"c1","State":{"Running":\(isRunning)},"Mounts":[\(mount ?? "")],
      "HostConfig":{"Tmpfs":{\(tmpfs.map { #""\#($0)":"""# } ?? "")}},
      "Config":{"WorkingDir":"\(workingDirectory)","Env":\(variables)}}]
      """
  }

  func docker(_ call: EngineCall) throws -> String {
    let words: [String] = call.arguments.filter { $0 != "compose" }
    func lines(_ paths: [String]) -> String { paths.joined(separator: "\n") }
    if words.contains("df") { return "Filesystem\n/dev/sda 100 10 90 10% /\n" }
    if words.contains("--help") { return "--pull" }
    if words[0] == "cp" || words.contains("tar") {
      guard let raft else { throw RepairError.unexpected("no such file") }
      return raft
    }
    return switch words[0] {
    case "config": config
    case "ps": "c1"
    case "container": inspection
    case "diff": lines(layer.map { "A \($0)" })
    case "exec": lines(inMemory)
    case "run": lines(words.contains("--volumes-from") ? onVolume : inNewContainer)
    default: ""
    }
  }

  func send(_ requests: [HTTPRequest]) -> [HTTPResponse] {
    requests.map { request in
      let body: String? = answers.first { request.url.hasSuffix("/v1/\($0.key)") }?.value
      return HTTPResponse(status: body == nil ? 404 : 200, body: Array((body ?? "").utf8))
    }
  }

  func size(of path: String) -> Int? { nil }
  var freeKilobytes: Int? { nil }
  func isTaken(_ port: PublishedPort) -> Bool { false }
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
  var now: Double { 0 }
  func pause(_ seconds: Double) {}
  var isInterrupted: Bool { false }
  func ask(_ question: String) -> String? { nil }
  func log(_ line: String) {}
}

struct DataGuardTests {
  /// What a node writes at its first start.
  private static func firstFiles(in path: String = "/data") -> [String] {
    ["schema.db", "modules.db", "raft", "raft/raft.db", "raft/db_users/users.json"].map {
      "\(path)/\($0)"
    }
  }

  private static let shard = "notes/a1/lsm/objects"
  private static let backup = "/backups/monday/node1/backup.json"

  @Test(arguments: [true, false])
  func `A node that holds nothing is recreated`(isRunning: Bool) throws {
    #expect(try OneNode(isRunning: isRunning, layer: Self.firstFiles()).refusal() == nil)
  }

  @Test(arguments: [("/srv", true), ("/", false)])
  func `A relative data path starts at the working folder`(folder: String, isRefused: Bool) throws {
    var node = OneNode(variables: ["PERSISTENCE_DATA_PATH=./data"], workingDirectory: folder)
    node.volumes = ("v", "v")
    node.answers["schema"] = #"{"classes":[{"class":"Notes"}]}"#
    #expect(try (node.refusal() != nil) == isRefused)
  }

  @Test(arguments: [("/opt/x/\(shard)", true), ("/opt/x/cache/objects", false)])
  func `Data is found where no setting puts it`(path: String, isRefused: Bool) throws {
    #expect(try (OneNode(volumes: ("v", "v"), layer: [path]).refusal() != nil) == isRefused)
  }

  @Test(arguments: [shard, "notes"])
  func `A stopped node keeps a collection without objects`(path: String) throws {
    let node = OneNode(isRunning: false, layer: Self.firstFiles() + ["/data/\(path)"])
    #expect(try node.refusal()?.contains("the collection notes") == true)
  }

  @Test(arguments: [
    (#"{"Data":{"Users":{"anna":{}}}}"#, true), (#"{"Data":{"Users":{}}}"#, false),
    ("\0p, role:editor, data/*, R, data\n", true), ("\0p, role:viewer, *, R, *\n", false),
    (#"{"Class":{"class":"Notes"}}"#, true), (nil, true),
  ])
  func `The RAFT files of a stopped node are searched`(raft: String?, isRefused: Bool) throws {
    let node = OneNode(isRunning: false, layer: Self.firstFiles(), raft: raft)
    #expect(try (node.refusal() != nil) == isRefused)
  }

  @Test(arguments: [
    (#"[{"name":"admin"}]"#, "[]", false), (#"[{"name":"editor"}]"#, "[]", true),
    (#"[{"name":"admin"}]"#, #"[{"userId":"anna","dbUserType":"db_user"}]"#, true),
    // A key that may not read roles gets an empty list.
    ("[]", "[]", true),
  ])
  func `Users and roles count as data`(roles: String, users: String, isRefused: Bool) throws {
    var node = OneNode(layer: Self.firstFiles())
    node.variables.append("AUTHORIZATION_RBAC_ENABLED=true")
    node.answers.merge(["authz/roles": roles, "users/db": users]) { $1 }
    #expect(try (node.refusal() != nil) == isRefused)
  }

  @Test(arguments: [true, false])
  func `A backup has to be in the new container`(isCopied: Bool) throws {
    let node = OneNode(
      volumes: ("v", "v"), layer: [Self.backup], inNewContainer: isCopied ? [Self.backup] : [])
    #expect(try node.refusal()?.contains("/backups/monday") == (isCopied ? nil : true))
  }

  @Test(arguments: [(backup, true), ("/backups/notes.txt", false)])
  func `A stop does not empty a tmpfs with a backup`(path: String, isRefused: Bool) throws {
    let node = OneNode(volumes: ("v", "v"), tmpfs: "/backups", inMemory: [path])
    #expect(try (node.refusal(of: .stop) != nil) == isRefused)
  }

  @Test func `A stop keeps a backup in the container`() throws {
    #expect(try OneNode(volumes: ("v", "v"), layer: [Self.backup]).refusal(of: .stop) == nil)
  }

  @Test(arguments: [("new", true), ("old", false)])
  func `A schema is not left behind on its volume`(written: String, isRefused: Bool) throws {
    let files: [String] = Self.firstFiles() + ["/data/notes"]
    let node = OneNode(isRunning: false, volumes: ("old", written), onVolume: files)
    #expect(try (node.refusal() != nil) == isRefused)
  }

  @Test func `An empty node may get another volume`() throws {
    #expect(try OneNode(volumes: ("old", "new"), onVolume: Self.firstFiles()).refusal() == nil)
  }
}
