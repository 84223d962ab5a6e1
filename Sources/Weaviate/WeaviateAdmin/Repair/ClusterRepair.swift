import Basics
import JSON
import Synchronization
package import Weaviate

/// The operations that the remedies for Weaviate are made of.
///
/// Each one examines first and requires confirmation before its first change. It can be run again,
/// and it throws if it does not reach its goal.
package struct ClusterRepair: Sendable {
  /// Which stack is repaired, and how.
  package struct Options: Sendable {
    /// The arguments between `docker compose` and its verb.
    package var compose: [String] = []
    /// The services that are nodes; empty for all with an image of Weaviate.
    package var services: [String] = []
    /// The containers that are nodes, where there is no compose project.
    package var containers: [String] = []
    package var isConfirmed = false
    /// Whether a split is repaired without a snapshot.
    package var waivesSnapshot: Bool = false
    /// Whether the engine is on another machine, whose ports are not those of this one.
    package var isRemote = false
    /// What decides conflicts between replicas; if it is empty, the user is asked.
    package var answer = ConflictAnswer()
    /// The timeout of each wait, in seconds; without one, a wait lasts while its work advances.
    package var timeout: Double?
    /// The API keys to try for a node, in order.
    package var keys: @Sendable (RepairNode) -> [String] = { _ in [] }

    package init() {}
  }

  /// What one command has found out so far.
  final class Memory: Sendable {
    let isConfirmed = Atomic<Bool>(false)
    let hasDiagnosed = Atomic<Bool>(false)
    let hasNamedHold = Atomic<Bool>(false)
    /// The base URL of each service.
    let routes = Mutex<[String: String]>([:])
    /// The keys of each service, in the order in which they are tried.
    let keys = Mutex<[String: [String]]>([:])
    let marks = Mutex<RepairMark.Reading?>(nil)
    /// By step, the services whose data is known to survive it.
    let safeServices = Mutex<[ContainerStep: Set<String>]>([:])
    let startOrder = Mutex(StartOrder())
    /// The replication factor of each collection.
    let factors = Mutex<[String: Int]>([:])
  }

  let memory = Memory()
  package let host: any RepairHost
  let transport: any NodeTransport
  var options: Options
  package private(set) var nodes: [RepairNode] = []
  /// The name of the compose project.
  package private(set) var project = "weaviate"
  /// The project as `docker compose config` prints it.
  private(set) var config: JSONValue = .null
  /// The option that keeps `compose run` from pulling; old releases of compose have none.
  private(set) var noPull: [String] = ["--pull", "never"]

  /// Reads the nodes from the engine.
  package init(_ options: Options, host: any RepairHost, transport: any NodeTransport) throws {
    (self.options, self.host, self.transport) = (options, host, transport)
    // A report takes its files from the containers, which may have temporary settings.
    if let index = options.compose.dropFirst().firstIndex(where: Self.isTemporaryFile) {
      self.options.compose.removeSubrange(index - 1...index)
    }
    guard isComposed else {
      let list = try docker(["container", "inspect"] + options.containers)
      nodes = zip(options.containers, JSONValue(list.utf8)?.elements ?? []).map {
        RepairNode(container: $0, inspection: $1)
      }.sorted { $0.service < $1.service }
      guard nodes.count == options.containers.count else {
        throw RepairError.failed(
          "the engine does not describe these containers",
          next: "Name them as `docker ps --all` does")
      }
      return
    }
    config = JSONValue(try compose(["config", "--format", "json"]).utf8) ?? .null
    if let help = try? compose(["run", "--help"]), !help.contains("--pull") { noPull = [] }
    let services = (config["services"]?.members ?? [:]).sorted { $0.key < $1.key }
    project = config["name"]?.string ?? project
    nodes = services.map { RepairNode(service: $0.key, config: $0.value) }
    nodes =
      options.services.isEmpty
      ? nodes.filter { RepairNode.isServer(config["services"]?[$0.service] ?? .null) }
      : try nodes(options.services)
    nodes = nodes.map(withWorkingDirectory)
    guard !nodes.isEmpty else {
      throw refusal(
        .noNodes, "no service of the project has an image of Weaviate",
        next: "Name the nodes with --services, or their profile with --profile")
    }
  }

  /// A node of the compose file with the working folder of its image, if its data path starts there.
  func withWorkingDirectory(_ written: RepairNode) -> RepairNode {
    guard written.workingDirectory == nil,
      written.environment["PERSISTENCE_DATA_PATH"]?.hasPrefix("/") != true
    else { return written }
    let image: String = written.image.isEmpty ? "\(project)-\(written.service)" : written.image
    let inspection = (try? docker(["image", "inspect", image])).flatMap { JSONValue($0.utf8) }
    var node: RepairNode = written
    node.workingDirectory = inspection?.elements.first?["Config"]?["WorkingDir"]?.string
    return node
  }

  /// The nodes with these service names; all nodes for no names.
  package func nodes(_ services: [String]) throws -> [RepairNode] {
    services.isEmpty ? nodes : try services.map(node)
  }

  package func node(_ service: String) throws -> RepairNode {
    guard let node = nodes.first(where: { $0.service == service }) else {
      throw refusal(
        .unknownNode, "\(service) is not one of the nodes", next: "Name one of \(nodes.list)")
    }
    return node
  }

  /// Shows that the user has confirmed a plan; only `confirm` can make one.
  struct Consent {
    fileprivate init() {}
  }

  /// Prints the plan; without confirmation the command ends here.
  @discardableResult
  func confirm(_ plan: String) throws -> Consent {
    guard options.isConfirmed else { throw RepairError.notConfirmed(plan) }
    memory.isConfirmed.store(true, ordering: .relaxed)
    host.logPlan("going to \(plan)")
    return Consent()
  }

  /// Whether the command may have changed something.
  var hasConfirmedPlan: Bool { memory.isConfirmed.load(ordering: .relaxed) }

  /// Runs some work and then a cleanup, also after a failure or a signal.
  func run(_ work: () throws -> Void, finally cleanup: () throws -> Void) throws {
    do {
      try work()
    } catch {
      do { try cleanup() } catch RepairError.failed(let reason, _) {
        host.log("cleanup failed: \(reason)")
      }
      throw error
    }
    try cleanup()
  }

  /// Gives an existing file a name with the time in it, so that it is not overwritten.
  func keepOlder(_ path: String) throws {
    guard host.size(of: path) ?? 0 > 0 else { return }
    var time = Int(host.now)
    while host.size(of: "\(path).\(time)") != nil { time += 1 }
    try host.rename(path, to: "\(path).\(time)")
    host.log("the earlier \(path) is now \(path).\(time)")
  }

  /// A `logtriage cluster` command for this stack, for a message; `start` is its verb and flags.
  func command(_ start: String, _ words: [String] = []) -> String {
    var stack: [String] = options.compose
    for (name, list) in [("--services", options.services), ("--containers", options.containers)]
    where !list.isEmpty {
      stack += [name, list.joined(separator: ",")]
    }
    let rest: String = Self.shellLine(stack + words)
    return "logtriage cluster \(start)" + (rest.isEmpty ? "" : " \(rest)")
  }

  /// Words as a line for a shell.
  static func shellLine(_ words: [String]) -> String {
    words.map { word -> String in
      let isPlain: Bool = word.utf8.allSatisfy { $0.isAlphanumeric(or: "_-./:,") }
      return isPlain && !word.isEmpty ? word : "'\(word.replacing("'", with: #"'\''"#))'"
    }.joined(separator: " ")
  }
}

extension [RepairNode] {
  var services: [String] { map(\.service) }
  /// The services, for a message.
  var list: String { services.joined(separator: ", ") }
}
