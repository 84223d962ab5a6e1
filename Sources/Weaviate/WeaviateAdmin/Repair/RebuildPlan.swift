import Basics
import Findings
import JSON
import Weaviate

/// A vector index that is not known to be complete, as the test through one node shows it.
struct OpenIndex: Equatable {
  var node: RepairNode
  var reading: IndexReading

  var sentence: String { "\(node.service): \(reading.sentence)" }

  func isSame(as other: OpenIndex) -> Bool {
    node.service == other.node.service && reading.name == other.reading.name
  }
}

/// What is done about each gap, and on which nodes.
///
/// A node's test covers its own replicas, and any replica of the shards that it lacks. So only a node
/// whose own test shows a gap can hold it, but not every such node does. Those that were killed go
/// first then, and the others follow only if the gap is still there.
struct RebuildPlan {
  /// The shards of one index on one node.
  struct Rebuild {
    var index: OpenIndex
    var shards: [String]
  }

  private(set) var likely: [Rebuild] = []
  private(set) var reserve: [Rebuild] = []
  /// The gaps without a rebuild, whose replica other nodes can fill again.
  var refills: [OpenIndex] = []
  var beyondRepair: [OpenIndex] = []

  /// The gaps that something is done about.
  var targets: [OpenIndex] { (likely + reserve).map(\.index) + refills }

  /// Adds the rebuilds of one index; `gaps` has it once for each node whose test shows the gap.
  mutating func add(_ gaps: [OpenIndex], _ placement: ShardPlacement, killed: Set<String>) {
    let all: [String] = gaps.first?.reading.tenant.map { [$0] } ?? placement.holders.keys.sorted()
    let rebuilds: [Rebuild] = gaps.map { gap in
      Rebuild(index: gap, shards: all.filter { placement.serves($0, on: gap.node.name) })
    }.filter { !$0.shards.isEmpty }
    let isAnyKilled: Bool = rebuilds.contains { killed.contains($0.index.node.service) }
    for rebuild in rebuilds {
      let isCertain: Bool = rebuild.shards.count == all.count
      if isCertain || !isAnyKilled || killed.contains(rebuild.index.node.service) {
        likely.append(rebuild)
      } else {
        reserve.append(rebuild)
      }
    }
  }

  /// What the user agrees to.
  var phrase: String {
    func place(_ indexes: [OpenIndex]) -> String {
      let names: [String] = indexes.map(\.reading.collection).distinct()
      return "\(names.listed(max: 10)) on \(indexes.map(\.node.service).distinct().listed(max: 10))"
    }
    let parts: [(indexes: [OpenIndex], action: String)] = [
      (likely.map(\.index), "recreate nodes twice to rebuild the vector indexes of"),
      (reserve.map(\.index), "if a gap stays, do the same for"),
      (refills, "move aside and refill the replica of"),
    ]
    let phrases: [String] = parts.filter { !$0.indexes.isEmpty }.map {
      "\($0.action) \(place($0.indexes))"
    }
    guard !phrases.isEmpty else { return "finish the rebuild of vector indexes" }
    let readings: [IndexReading] = (likely.map(\.index) + refills).map(\.reading)
    let objects: Int = readings.map(\.expected).reduce(0, +)
    let bytes: Int = readings.map { $0.expected * $0.dimensions * MemoryLayout<Float>.size }.reduce(
      0, +)
    return phrases.joined(separator: "; ")
      + ". That indexes up to \(Phrase.count(objects, "object")), whose queue needs about "
      + "\(Phrase.number(bytes >> 20 + 1)) MB; search there finds nothing meanwhile. Gaps that show only then are rebuilt too. "
      + "A replica that stays short is moved aside and filled again, which needs its size once more"
  }
}

/// Testing the indexes, and deciding what to do before anything changes.
extension ClusterRepair {
  /// The oldest release on which the rebuild has healed a gap.
  private static let firstRebuildingRelease: [Int] = [1, 27]

  /// The gaps that these nodes show; in the `named` collections also differences that prove none.
  func rebuildPlan(for open: [OpenIndex], through wanted: [RepairNode], named: [String]) throws
    -> RebuildPlan
  {
    let schema: [CollectionSchema] = try collections(on: nodes[0])
    if let unknown = named.first(where: { name in !schema.contains { $0.name == name } }) {
      throw refusal(ofUnknown: unknown, in: schema)
    }
    let gaps: [OpenIndex] = open.filter { index in
      guard !named.isEmpty else { return index.reading.isGap }
      return named.contains(index.reading.collection)
        && [.failed, .unknown(.unsupported)].contains(index.reading.result)
    }
    // Whoever names a collection wants another try.
    let earlier: RepairJournal = named.isEmpty ? try journal() : RepairJournal()
    let killed = Set(try nodes.filter { try !gaps.isEmpty && wasKilled($0) }.services)
    var plan = RebuildPlan()
    for name in gaps.filter({ wanted.contains($0.node) }).map(\.reading.name).distinct() {
      let seen: [OpenIndex] = gaps.filter { $0.reading.name == name }
      let (node, reading) = (seen[0].node, seen[0].reading)
      guard let collection = schema.first(where: { $0.name == reading.collection }) else {
        continue
      }
      if seen.allSatisfy({ earlier.isBeyondRepair($0.reading, in: schema) }) {
        plan.beyondRepair += seen
      } else if try reading.hasRebuild && runs(node, atLeast: Self.firstRebuildingRelease) {
        plan.add(seen, try placement(of: collection, on: node), killed: killed)
      } else if collection.canBeRefilled {
        plan.refills += seen
      } else {
        plan.beyondRepair += seen
      }
    }
    return plan
  }

  private func wasKilled(_ node: RepairNode) throws -> Bool {
    let lines: [String] = try logs(of: [node], "--tail", "20000")
    return try StartLog(Array(lines.joined(separator: "\n").utf8)).showsUncleanEnd
      || inspection(of: node)?["RestartCount"]?.integer ?? 0 > 0
      || damage(of: node).isSuspected
  }

  /// Tests the indexes of some collections through these nodes; all of them for no names.
  func openIndexes(of names: [String] = [], through wanted: [RepairNode]) throws -> [OpenIndex] {
    try wanted.flatMap { node -> [OpenIndex] in
      var reader = try NodeReader(
        base: base(of: node), bearer: acceptedKey(of: node), transport: transport,
        seconds: options.timeout ?? .infinity)
      reader.isInterrupted = { [host] in host.isInterrupted }
      let readings: [IndexReading] = IndexTest(reader).run(collections: names)
      guard !host.isInterrupted else { throw RepairError.interrupted }
      if names.isEmpty {
        let started: String = try inspection(of: node)?["State"]?["StartedAt"]?.string ?? ""
        let run = Int((Timestamp(rfc3339: started)?.nanoseconds ?? 0) / 1_000_000_000)
        damage(of: node) { $0.note(readings, in: run) }
      }
      return readings.filter { $0.result != .passed }.map { OpenIndex(node: node, reading: $0) }
    }
  }

  /// The damage that is known of a node, after a change.
  @discardableResult
  func damage(of node: RepairNode, _ change: (inout KnownDamage) -> Void = { _ in }) -> KnownDamage
  {
    host.damage(of: node.service, in: isComposed ? project : nil, change)
  }

  /// The indexes whose unknown result leaves a kill or a gap open.
  func suspects(among open: [OpenIndex]) -> [OpenIndex] {
    nodes.flatMap { node -> [OpenIndex] in
      let known: KnownDamage = damage(of: node)
      return open.filter { $0.node == node && known.isLeftOpen(by: $0.reading) }
    }
  }

  /// What the user has to know before indexes are rebuilt; it changes nothing.
  package func forecastOfRebuild(through wanted: [RepairNode], named: [String]) throws -> [String] {
    let plan = try rebuildPlan(for: openIndexes(through: nodes), through: wanted, named: named)
    return plan.targets.isEmpty ? [] : ["The repair will \(plan.phrase)."]
  }

  /// The refusal for gaps that no step can end.
  func refusal(ofGaps gaps: [OpenIndex]) -> RepairError {
    let sentences: [String] = gaps.map(\.reading.sentence).distinct()
    return refusal(
      toRepair: gaps[0].reading.collection, readingFrom: [gaps[0].node],
      "neither a rebuild nor another replica can help: \(sentences.prefix(5).joined(separator: "; "))"
    )
  }
}
