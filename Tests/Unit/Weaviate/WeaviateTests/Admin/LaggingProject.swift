import JSON
import Synchronization
import TestSupport

@testable import Weaviate
@testable import WeaviateAdmin

/// A compose project around a `LaggingCluster`, whose nodes stop and start, with the client `app`.
///
/// After each change, and between requests, the client searches and reads if it runs, and async
/// replication makes a round. So both win every race with a repair.
final class LaggingProject: Sendable {
  struct Node {
    /// The minute at which it stopped; nil while it runs.
    var end: Int?
    /// The same for the last stop of a container that runs again.
    var lastEnd: Int?
    /// Whether its container has ASYNC_REPLICATION_DISABLED.
    var hasSwitch: Bool = false
    /// Whether it has run with the switch since its hashtree files were last removed.
    var hasOutdatedHashtree: Bool = false
  }

  struct State {
    var nodes: [Node]
    /// The tag of the nodes' image.
    var tag: String
    var isClientRunning: Bool = true
    var canElect: Bool = true
    var hasTmpfs: Bool = false
    /// Whether the compose file has a variable that the containers lack.
    var isEdited: Bool = false
    /// RUNTIME_OVERRIDES_ENABLED in the compose file and the containers.
    var hasOverrides: Bool = false
    /// The calls that changed something, in short.
    var events: [String] = []
    fileprivate var requestCount: Int = 0

    var stopped: Set<Int> { Set(nodes.indices.filter { nodes[$0].end != nil }) }
    var hasQuorum: Bool { canElect && stopped.count < 2 }
  }

  let cluster: LaggingCluster
  let state: Mutex<State>

  var events: [String] { state.withLock { $0.events } }
  var isClientRunning: Bool { state.withLock { $0.isClientRunning } }
  var hasSwitch: Bool { state.withLock { $0.nodes.contains(where: \.hasSwitch) } }

  /// `ends` has the minute at which each stopped node ended, by its number from 1.
  init(_ collection: ReplicatedCollection, ends: [Int: Int]) {
    cluster = LaggingCluster(collection)
    if collection.release == .v39 { cluster.change { $0.isAsync = true } }
    state = Mutex(
      State(nodes: (1...3).map { Node(end: ends[$0]) }, tag: collection.release.rawValue))
    cluster.host.engine.withLock { $0 = { [unowned self] words in output(of: words) } }
    cluster.fault.withLock { $0 = { [unowned self] request in response(to: request) } }
  }

  /// `cluster up --no-recreate`, or plain `cluster up`.
  func up(isWhole: Bool = false, isConfirmed: Bool = true) throws {
    try cluster.repair(isConfirmed: isConfirmed)
      .upProject(only: isWhole ? nil : ClusterRepair.PartialStart())
  }

  // MARK: The client, and async replication

  private func note(_ event: String) {
    state.withLock { $0.events.append(event) }
    cluster.host.countChange()
    letOthersWork()
  }

  private func letOthersWork() {
    let now: State = state.withLock { $0 }
    guard now.hasQuorum else { return }
    let running: [Int] = now.nodes.indices.filter { !now.stopped.contains($0) }
    cluster.change { collection in
      let ids: [Int] = Set(collection.replicas.flatMap(\.keys)).sorted()
      for node in running where now.isClientRunning {
        collection.search(through: node, without: now.stopped)
        for id in ids { collection.read(id, through: node, without: now.stopped) }
      }
      guard collection.isAsync,
        now.hasOverrides || running.contains(where: { !now.nodes[$0].hasSwitch })
      else {
        return
      }
      for id in ids {
        collection.repair(id, on: collection.holders(of: id).filter(running.contains))
      }
    }
  }

  // MARK: The nodes

  private func response(to request: HTTPRequest) -> HTTPResponse? {
    guard let address = WebAddress(request.url) else { return nil }
    let node: Int = Int(address.port) % 10 - 1
    let now: State = state.withLock { state in
      state.requestCount += 1
      return state
    }
    guard now.nodes.indices.contains(node), !now.stopped.contains(node), !cluster.host.isInterrupted
    else { return HTTPResponse(status: 0) }
    if now.requestCount % 40 == 0 { letOthersWork() }
    let isLocal: Bool =
      ["/live", "/meta"].contains(where: address.target.hasSuffix) || !request.headers.isEmpty
    guard now.hasQuorum || isLocal else { return HTTPResponse(status: 503) }
    guard ["/v1/schema", "/v1/schema/Article"].contains(address.target) else { return nil }
    if request.method == .put { update(JSONValue((request.body ?? "").utf8)?["replicationConfig"]) }
    var shown: ReplicatedCollection = cluster.collection
    if shown.release == .v39 { shown.isAsync = !now.nodes[node].hasSwitch }
    return shown.respond(to: HTTPRequest(.get, request.url), path: address.target, on: node)
  }

  /// From 1.38, `asyncEnabled` is no setting.
  private func update(_ replication: JSONValue?) {
    cluster.change { collection in
      collection.earlierStrategies.append(collection.strategy)
      collection.strategy = replication?["deletionStrategy"]?.string ?? ""
      collection.isAsync = collection.release == .v39 || replication?["asyncEnabled"]?.bool == true
    }
    note("set \(cluster.collection.strategy)")
  }

  // MARK: The engine

  private func output(of words: [String]) -> String? {
    let nodes: [Int] = (0..<3).filter { words.contains("weaviate-\($0 + 1)") }
    if words.contains("config") { return config }
    if words.first == "container" { return inspection(of: words.last ?? "") }
    if words.contains("ps") {
      guard !words.contains("--filter") else { return "" }
      let now: State = state.withLock { $0 }
      let isRunning: Bool = nodes.first.map { !now.stopped.contains($0) } ?? now.isClientRunning
      return isRunning || words.contains("--all") ? words.last : ""
    }
    if words.contains(where: { $0.contains("hashtree") }) {
      state.withLock { $0.nodes[nodes[0]].hasOutdatedHashtree = $0.nodes[nodes[0]].end == nil }
      note("remove hashtree \(nodes[0] + 1)")
      return ""
    }
    guard let verb = words.first(where: ["up", "start", "stop"].contains) else { return nil }
    let isAll: Bool = nodes.isEmpty && !words.contains("app")
    run(verb, words, on: isAll ? [0, 1, 2] : nodes, hasClient: isAll || words.contains("app"))
    return ""
  }

  private func run(_ verb: String, _ words: [String], on nodes: [Int], hasClient: Bool) {
    let hasSwitch: Bool =
      words.contains(ClusterRepair.temporaryFile)
      && cluster.host.read(ClusterRepair.temporaryFile)?
        .contains(#""ASYNC_REPLICATION_DISABLED":"true""#) == true
    let starts: Bool = verb != "stop" && !words.contains("--no-start")
    let (before, after): (State, State) = state.withLock { state in
      let before: State = state
      if hasClient { state.isClientRunning = starts }
      for index in nodes {
        var node: Node = state.nodes[index]
        if verb == "stop" || verb == "up" && node.hasSwitch != hasSwitch { node.end = 59 }
        if verb == "up" { node.hasSwitch = hasSwitch }
        if starts { (node.end, node.lastEnd) = (nil, node.end ?? node.lastEnd) }
        if starts, node.hasSwitch { node.hasOutdatedHashtree = true }
        state.nodes[index] = node
      }
      return (before, state)
    }
    cluster.change { collection in
      if before.stopped.count == 3, collection.release.ignoresNewStrategy {
        collection.earlierStrategies = []
      }
      let trusting: [Node] = after.nodes.filter { $0.end == nil && !$0.hasSwitch }
      if collection.release != .v39, trusting.contains(where: \.hasOutdatedHashtree) {
        collection.misuses.append("started a node with an outdated hashtree")
      }
    }
    let names: [String] = nodes.map { "\($0 + 1)" } + (hasClient ? ["app"] : [])
    note(([verb] + names + (hasSwitch ? ["with the switch"] : [])).joined(separator: " "))
  }

  private var config: String {
    let now: State = state.withLock { $0 }
    let services: [String] = (1...3).map { number in
      let edit: String = now.isEdited ? #""LOG_LEVEL":"debug","# : ""
      return """
        "weaviate-\(number)":{"image":"a/weaviate:\(now.tag)","ports":[{"target":8080,"published":"\(number)"}],
        "volumes":[{"type":"volume","source":"data\(number)","target":"/data"}],"environment":{\(edit)
        "CLUSTER_JOIN":"weaviate-1:7946","CLUSTER_HOSTNAME":"node\(number)","PERSISTENCE_DATA_PATH":"/data",
        "RUNTIME_OVERRIDES_ENABLED":"\(now.hasOverrides)","DISABLE_GRAPHQL":"\(!cluster.collection.hasGraphQL)"}}
        """
    }
    let client = #""app":{"image":"app","depends_on":{"weaviate-1":{}}}"#
    return #"{"services":{\#((services + [client]).joined(separator: ","))}}"#
  }

  private func inspection(of name: String) -> String {
    let now: State = state.withLock { $0 }
    guard let number = name.last?.wholeNumberValue else {
      return #"[{"State":{"Status":"\#(now.isClientRunning ? "running" : "exited")"}}]"#
    }
    let node: Node = now.nodes[number - 1]
    let temporary: String = node.hasSwitch ? #""ASYNC_REPLICATION_DISABLED=true","# : ""
    let end: String = (node.end ?? node.lastEnd).map { "2026-01-01T10:\($0)" } ?? "0001-01-01T00:00"
    return """
      [{"Id":"\(name)","State":{"Running":\(node.end == nil),"FinishedAt":"\(end):00Z",
      "StartedAt":"2026-01-01T11:00:00Z"},
      "Config":{"Image":"a/weaviate:\(now.tag)","Labels":{"com.docker.compose.project.config_files":"compose.yaml"},
      "Env":[\(temporary)"CLUSTER_JOIN=weaviate-1:7946","CLUSTER_HOSTNAME=node\(number)",
      "RUNTIME_OVERRIDES_ENABLED=\(now.hasOverrides)","PERSISTENCE_DATA_PATH=/data","DISABLE_GRAPHQL=\(!cluster.collection.hasGraphQL)"]},
      "Mounts":[{"Type":"\(now.hasTmpfs ? "tmpfs" : "volume")","Name":"data\(number)","Destination":"/data"}],
      "HostConfig":{"PortBindings":{"8080/tcp":[{"HostPort":"\(number)"}]}},
      "NetworkSettings":{"Ports":{"7947/tcp":[{"HostPort":"\(LaggingCluster.dataPorts + number)"}]}}}]
      """
  }
}
