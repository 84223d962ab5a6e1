import Foundation
import TestSupport
import Testing

@testable import TriageCLI

/// What a report says about where a single node keeps its data, and what has become of it.
struct NodeDataReportTests {
  private struct Node {
    /// The data path of the container, and that of the compose file if it differs.
    var path = "/store"
    var writtenPath: String?
    var workingDirectory = "/"
    /// The host folder that the container has at `/store`, and that of the compose file.
    var folders: (present: String, written: String)? = ("one", "one")
    var hasObjects = true
    var isReplacement = false
    var addedSetting = ""
    var files: [String: String] = [:]
    /// Members of the site in its workspace; empty for Compose on this machine.
    var site = ""

    private var compose: String {
      """
      services:
        db:
          image: semitechnologies/weaviate:1.32.5
          stop_grace_period: 60s
          working_dir: \(workingDirectory)
          volumes: [\(folders.map { "'./\($0.written):/store'" } ?? "")]
          environment:
            CLUSTER_HOSTNAME: db
            PERSISTENCE_DATA_PATH: \(writtenPath ?? path)
            \(addedSetting)

      """
    }

    private var inspection: String {
      let mount = folders.map {
        #"{"Type":"bind","Source":"/srv/\#($0.present)","Destination":"/store","RW":true}"#
      }
      return """
        [{"Id":"db","Name":"/shop-db-1","Created":"\(MadeStack.time(0))","Mounts":[\(mount ?? "")],
        "Config":{"Image":"semitechnologies/weaviate:1.32.5","WorkingDir":"\(workingDirectory)",
        "Env":["CLUSTER_HOSTNAME=db","PERSISTENCE_DATA_PATH=\(path)"],
        "Labels":{\(isReplacement ? #""com.docker.compose.replace":"db-1","# : "")
        "com.docker.compose.service":"db","com.docker.compose.project":"shop"}},
        "State":{"Status":"running","Running":true,"StartedAt":"\(MadeStack.time(0))"}}]
        """
    }

    /// The files of a bundle whose compose file was saved after the container was made.
    var stack: MadeStack {
      var stack = MadeStack()
      let classes: String = hasObjects ? #"{"class":"Notes"}"# : ""
      stack.files = [
        "compose.yaml": compose, "inspect.json": inspection, "api/db/ready.json": "",
        "api/db/schema-local.json": #"{"classes":[\#(classes)]}"#,
        "workspace.json": workspace,
      ].merging(files) { $1 }
      if site.contains(#""hasFiles":false"#) {
        (stack.files["compose.yaml"], stack.files["engine-info.json"]) = (nil, "{}")
      }
      stack.log("db", at: 1, #"{"hasState":false,"level":"info","msg":"raft init"}"#)
      stack.log("db", at: 1, #"{"level":"info","msg":"schema manager loaded","n":0}"#)
      stack.log("db", at: 2, #"{"level":"info","msg":"Serving weaviate at http://[::]:8080"}"#)
      stack.log("db", at: 90, #"{"level":"info","msg":"compacting"}"#)
      return stack
    }

    private var workspace: String {
      let known = """
        "site":{\(site),"isPodman":false,"isMac":false,"deniedFiles":[],"mountedSettings":[],
        "sharedNetworks":[]},
        """
      return #"{"schema":"logtriage.workspace/1","# + (site.isEmpty ? "" : known) + Self.members
    }

    private static let members = """
      "folder":"/srv","isAccepted":true,"isLive":false,
      "isWhole":true,"missingNetworks":{},"missingVolumes":{},"nameHolders":{},"portHolders":{},
      "profiles":[],"services":{"db":{"hasNewerImage":false,"hasOtherSettings":true,
      "lacksImage":false,"sources":[],"files":[{"path":"compose.yaml","role":"settings",
      "saved":{"nanoseconds":1767261660000000000}}]}}}
      """
  }

  @Test(arguments: [("/srv", true), ("/", false)])
  func `A relative data path starts at the working folder`(folder: String, isRisk: Bool) throws {
    let text = try Node(path: "./store", workingDirectory: folder).stack.report()
    #expect(text.contains("not on a volume") == isRisk, "\(text)")
  }

  @Test(arguments: [true, false])
  func `No command is printed that leaves the data behind`(editsPath: Bool) throws {
    let node = editsPath ? Node(writtenPath: "/store/new") : Node(folders: ("one", "two"))
    let text = try node.stack.report()
    #expect(text.contains("would start without the data"), "\(text)")
    #expect(!text.contains(" up "), "\(text)")
  }

  @Test func `A new path on no volume is not said to have the data`() throws {
    let text = try Node(writtenPath: "/data").stack.report()
    #expect(text.contains("without the data that db has in /store"), "\(text)")
    #expect(!text.contains("loses the data in /data") && !text.contains(" up "), "\(text)")
  }

  @Test func `Another edit is deployed by the command that guards the data`() throws {
    let text = try Node(addedSetting: "LOG_LEVEL: debug").stack.report()
    #expect(text.contains("logtriage cluster up"), "\(text)")
    #expect(!text.contains("without the data"))
  }

  /// The commands of the first remedy, after a client has asked the node for too many results.
  private static func commands(raisingLimitOf node: Node) throws -> [String] {
    var stack = node.stack
    for second in 60...90 {
      stack.log("app", at: second, "ERROR query maximum results exceeded")
    }
    let remedy = (try stack.json()["remedies"] as? [[String: Any]])?.first
    return (remedy?["steps"] as? [[String: Any]] ?? []).compactMap { $0["command"] as? String }
  }

  @Test func `A new setting reaches a single node only through the guard`() throws {
    let commands: [String] = try Self.commands(raisingLimitOf: Node())
    #expect(commands.count == 1 && commands[0].hasPrefix("logtriage cluster up"), "\(commands)")
  }

  @Test(arguments: [
    #""deployer":"compose","isRemote":true,"hasFiles":true"#,
    #""deployer":"podmanCompose","isRemote":false,"hasFiles":true"#,
    #""deployer":"portainer","isRemote":false,"hasFiles":false"#,
  ])
  func `Without a local Compose project the container is checked by name`(site: String) throws {
    let commands: [String] = try Self.commands(raisingLimitOf: Node(site: site))
    #expect(commands.first == "logtriage cluster up --check --containers shop-db-1", "\(commands)")
  }

  @Test func `Steps that copy the data path first look for files outside it`() throws {
    let commands: [String] = try Self.commands(raisingLimitOf: Node(folders: nil))
    #expect(commands.first?.hasSuffix("--check-others") == true, "\(commands)")
    #expect(commands.contains { $0.contains("docker cp") })
  }

  @Test(arguments: [(false, "HEALTHY"), (true, "FAULTY")])
  func `An empty node has lost nothing for certain`(isReplacement: Bool, verdict: String) throws {
    let text = try Node(folders: nil, hasObjects: false, isReplacement: isReplacement).stack
      .report()
    #expect(text.hasPrefix(verdict), "\(text)")
    #expect(!text.contains("is lost"), "\(text)")
  }

  @Test(arguments: [true, false])
  func `Data is lost if a client misses it, and no mount can have it`(hasMount: Bool) throws {
    let node = Node(
      path: "/data", folders: hasMount ? ("one", "one") : nil, hasObjects: false,
      isReplacement: true)
    var stack = node.stack
    for second in 60...90 {
      stack.log(
        "app", at: second,
        "ERROR no graphql provider present, this is most likely because no schema is present")
    }
    let text = try stack.report()
    #expect(text.contains("is lost") != hasMount, "\(text)")
  }

  @Test(arguments: [true, false])
  func `Files on the volume lead back to the old data path`(hasFiles: Bool) throws {
    var node = Node(path: "/data", hasObjects: false, isReplacement: true)
    if hasFiles { node.files["api/db/other-data.json"] = #"{"folders":["/store"]}"# }
    let json = try node.stack.report("--json")
    #expect(json.contains("Set PERSISTENCE_DATA_PATH back") == hasFiles, "\(json)")
    #expect(json.contains("--from-container") != hasFiles)
  }

  @Test(arguments: [(#""cold""#, "HEALTHY"), ("", "FAULTY")])
  func `A strategy that only waits for inactive tenants is no fault`(
    tenants: String, verdict: String
  ) throws {
    let journal = """
      {"format":1,"stage":"none","shards":[],"deletionStrategies":{"Notes":"DeleteOnConflict"},
      "uncheckedTenants":{"Notes":[\(tenants)]}}
      """
    let text = try Node(files: ["api/db/repair.json": journal]).stack.report()
    #expect(text.hasPrefix(verdict) && text.contains("deletionStrategy of Notes"), "\(text)")
  }

  @Test func `A move without any volume adds one, and has a command for each step`() throws {
    let journal = #"{"format":1,"stage":"recovered","shards":[],"schemas":{"db":[]}}"#
    let node = Node(folders: nil, files: ["api/db/repair.json": journal])
    let remedy = (try node.stack.json()["remedies"] as? [[String: Any]])?.first
    let commands = (remedy?["steps"] as? [[String: Any]])?.compactMap { $0["command"] as? String }
    let verbs = commands?.map { $0.split(separator: " ").prefix(3).joined(separator: " ") }
    #expect(verbs == ["save", "load", "up", "verify"].map { "logtriage cluster \($0)" })
    #expect((remedy?["patch"] as? String)?.contains("db-data:/store") == true)
  }
}
