import Basics
import JSON
import Weaviate

/// Rebuilding vector indexes that have gaps; no object is written.
extension ClusterRepair {
  /// The compose file with the temporary settings, so that the user's files are never edited.
  static let rebuildFile: String = ".logtriage-rebuild.json"
  static let rebuildSettings: [String] = ["ASYNC_INDEXING", "DEBUG_ENDPOINTS_ENABLED"]

  private struct Rebuild: Equatable {
    var node: RepairNode
    var collection: String
    var shard: String
    var vector: String?
  }

  /// Rebuilds the indexes with a gap; in the `named` collections also where a gap is not proven.
  package func rebuildIndexes(through wanted: [RepairNode], named: [String]) throws {
    try wait(for: nodes)
    let schema = try collections(on: nodes[0])
    if let unknown = named.first(where: { name in !schema.contains { $0.name == name } }) {
      throw refusal(ofUnknown: unknown, in: schema)
    }
    let begun: [String] = try journal().rebuilding
    let rebuilds = try plannedRebuilds(through: wanted, named: named, begun: begun, schema)
    let names: [String] = Set(rebuilds.map(\.collection) + begun).sorted()
    guard !names.isEmpty else { return host.log("no vector index has a proven gap") }
    let lacking = try nodes.filter { node in
      try rebuilds.contains { $0.node == node } && !runsWithRebuildSettings(node)
    }
    try requireRecreatable(nodes.filter { try lacking.contains($0) || hasTemporarySettings($0) })
    try confirm(
      "rebuild the vector indexes of \(names.listed(max: 10)), where search finds nothing meanwhile"
        + (lacking.isEmpty ? "" : ", and to recreate \(lacking.list) before and after that"))
    try record { $0.rebuilding = names }
    if !lacking.isEmpty { try withRebuildSettings(for: lacking).recreate(lacking) }
    for one in rebuilds {
      try requestRebuild(of: one.collection, shard: one.shard, vector: one.vector, on: one.node)
    }
    // After a failure the settings stay: without them, a node does not work off its queue.
    try waitForIndexes(of: names, on: begun.isEmpty ? wanted : nodes)
    try recreate(nodes.filter(hasTemporarySettings))
    host.remove(Self.rebuildFile)
    try record { $0.rebuilding = [] }
    let open = try wanted.flatMap { try incompleteIndexes(of: names, on: $0) }
    if let gap = open.first(where: \.isGap) {
      throw refusal(
        toRepair: gap.collection, readingFrom: wanted, "after the rebuild, \(gap.sentence)")
    }
    for reading in open { host.log("note: \(reading.sentence)") }
    host.log("the indexes are rebuilt, and the nodes have their own settings")
  }

  func requestRebuild(of collection: String, shard: String, vector: String?, on node: RepairNode)
    throws
  {
    let query = "collection=\(collection)&shard=\(shard)" + (vector.map { "&vector=\($0)" } ?? "")
    try exec(node, ["wget", "-qO-", "http://localhost:6060/debug/index/rebuild/vector?\(query)"])
  }

  private func plannedRebuilds(
    through wanted: [RepairNode], named: [String], begun: [String], _ schema: [CollectionSchema]
  ) throws -> [Rebuild] {
    var rebuilds: [Rebuild] = []
    for node in wanted {
      for index in try incompleteIndexes(of: named, on: node) {
        host.log("\(node.service): \(index.sentence)")
        guard index.isGap || (named + begun).contains(index.collection) && index.missing > 0,
          try indexTest(of: node).queueLength(of: index) ?? 0 == 0,
          let collection = schema.first(where: { $0.name == index.collection })
        else { continue }
        guard try canRebuildIndexes(on: node) else {
          throw refusal(
            toRepair: collection.name, readingFrom: [node],
            "before 1.32 a node cannot rebuild the vector index of \(collection.name)")
        }
        let placement = try placement(of: collection, on: node)
        for shard in index.tenant.map({ [$0] }) ?? placement.holders.keys.sorted() {
          // A node searches its own replica, and any replica of a shard that it lacks.
          let holders = nodes.filter { placement.serves(shard, on: $0.name) }
          rebuilds += (holders.contains(node) ? [node] : holders).map {
            Rebuild(node: $0, collection: collection.name, shard: shard, vector: index.vector)
          }.filter { !rebuilds.contains($0) }
        }
      }
    }
    return rebuilds
  }

  // MARK: Testing

  private func indexTest(of node: RepairNode) throws -> IndexTest {
    try IndexTest(
      base: base(of: node), bearer: acceptedKey(of: node), transport: transport,
      seconds: min(120, options.timeout))
  }

  private func incompleteIndexes(of names: [String], on node: RepairNode) throws -> [IndexReading] {
    guard let readings = try indexTest(of: node).run(collections: names) else {
      throw RepairError.unexpected("\(node.service) does not send its schema")
    }
    return readings.filter { !$0.isComplete }
  }

  /// Waits until the test passes, or an index without a queue has not grown for two minutes.
  ///
  /// An empty queue alone proves nothing: searches can still find nothing then.
  private func waitForIndexes(of names: [String], on wanted: [RepairNode]) throws {
    var (last, since) = ([IndexReading](), host.now)
    let problem = try poll {
      let open = try wanted.flatMap { try incompleteIndexes(of: names, on: $0) }
      let tests: [IndexTest] = try wanted.map(indexTest)
      let queues: [Int] = open.flatMap { index in tests.compactMap { $0.queueLength(of: index) } }
      if open != last || queues.contains(where: { $0 > 0 }) {
        (last, since) = (open, host.now)
      }
      return host.now - since < 120 ? open.first?.sentence : nil
    }
    guard let problem else { return }
    throw RepairError.failed(
      "the rebuild continues with temporary settings: \(problem)", next: "Run this command again"
    )
  }

  // MARK: Temporary settings

  private func runsWithRebuildSettings(_ node: RepairNode) throws -> Bool {
    let running = RepairNode(container: node.service, inspection: try inspection(of: node) ?? .null)
    return Self.rebuildSettings.allSatisfy(running.isOn)
  }

  private func hasTemporarySettings(_ node: RepairNode) throws -> Bool {
    try !Self.rebuildSettings.allSatisfy(node.isOn) && runsWithRebuildSettings(node)
  }

  private func requireRecreatable(_ wanted: [RepairNode]) throws {
    guard !wanted.isEmpty else { return }
    try requireProject(because: "\(wanted.list) needs other settings to rebuild a vector index")
    try requireNames(wanted.filter { config["services"]?[$0.service]?["hostname"] == nil })
    try requireRestartable(wanted)
    try requireOnVolume(wanted)
  }

  /// This repair with one more compose file, which gives some nodes the settings.
  private func withRebuildSettings(for wanted: [RepairNode]) throws -> ClusterRepair {
    var (settings, services) = ([String: JSONValue](), [String: JSONValue]())
    for name in Self.rebuildSettings { settings[name] = .string("true") }
    for node in wanted { services[node.service] = .object(["environment": .object(settings)]) }
    try host.write(JSONValue.object(["services": .object(services)]).line, to: Self.rebuildFile)
    let implied: [String] = try options.compose.contains("-f") ? [] : composeFiles()
    var changed = self
    changed.options.compose += (implied + [Self.rebuildFile]).flatMap { ["-f", $0] }
    return changed
  }

  private func recreate(_ wanted: [RepairNode]) throws {
    for node in wanted {
      host.log("recreating \(node.service)")
      try up([node], alone: true)
      try rejoin([node])
    }
    try wait(for: nodes)
  }
}
