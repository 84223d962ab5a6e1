import Basics
import Findings
import JSON
import Synchronization
import Weaviate

/// A vector index, as the test through one node shows it.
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
  /// The indexes in doubt on nodes that hold no shard of them.
  private(set) var heldElsewhere: [OpenIndex] = []

  /// The gaps that something is done about.
  var targets: [OpenIndex] { (likely + reserve).map(\.index) + refills }

  /// Adds the rebuilds of one index; `gaps` has it once for each node whose test shows the gap.
  mutating func add(_ gaps: [OpenIndex], _ placement: ShardPlacement, killed: Set<String>) {
    let all: [String] = gaps.first?.reading.tenant.map { [$0] } ?? placement.holders.keys.sorted()
    let rebuilds: [Rebuild] = gaps.map { gap in
      Rebuild(index: gap, shards: all.filter { placement.serves($0, on: gap.node.name) })
    }.filter { !$0.shards.isEmpty }
    if !placement.holders.isEmpty {
      heldElsewhere += gaps.filter { index in
        !index.reading.isGap && !rebuilds.contains { $0.index == index }
      }
    }
    let isAnyKilled: Bool = rebuilds.contains { killed.contains($0.index.node.service) }
    for rebuild in rebuilds {
      // Without a gap, no later test could tell whether the other nodes have to follow.
      let isCertain: Bool = rebuild.shards.count == all.count || !rebuild.index.reading.isGap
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
      (reserve.map(\.index), "if an index stays incomplete, do the same for"),
      (refills, "move aside and refill the replica of"),
    ]
    let phrases: [String] = parts.filter { !$0.indexes.isEmpty }.map {
      "\($0.action) \(place($0.indexes))"
    }
    guard !phrases.isEmpty else { return "finish the rebuild of vector indexes" }
    let readings: [IndexReading] = (likely.map(\.index) + refills).map(\.reading)
    let objects: Int = readings.map { $0.expected + $0.untested }.reduce(0, +)
    let bytes: Int = readings.map {
      ($0.expected + $0.untested) * $0.dimensions * MemoryLayout<Float>.size
    }.reduce(
      0, +)
    return phrases.joined(separator: "; ")
      + ". That indexes up to \(Phrase.count(objects, "object")), whose queue needs about "
      + "\(Phrase.number(bytes >> 20 + 1)) MB; search there finds nothing meanwhile. Indexes "
      + "that turn out to be incomplete later are rebuilt too. A replica that stays incomplete "
      + "is moved aside and copied again, which doubles its disk usage"
  }
}

/// Testing the indexes, and deciding what to do before anything changes.
extension ClusterRepair {
  /// Plans for gaps and for doubts that no test ends; with `named`, for all of these collections.
  func rebuildPlan(for open: [OpenIndex], through wanted: [RepairNode], named: [String]) throws
    -> RebuildPlan
  {
    let schema: [CollectionSchema] = try collections(on: nodes[0])
    if let unknown = named.first(where: { name in !schema.contains { $0.name == name } }) {
      throw refusal(ofUnknown: unknown, in: schema)
    }
    let chosen = open.filter { named.isEmpty || named.contains($0.reading.collection) }
    let unproven: [OpenIndex] = try named.isEmpty ? doubts(among: chosen) : chosen
    let gaps: [OpenIndex] =
      chosen.filter(\.reading.isGap)
      + unproven.filter { wanted.contains($0.node) && Self.canRebuildUnproven($0.reading, schema) }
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
      if seen.allSatisfy({ $0.reading.isGap && earlier.isBeyondRepair($0.reading, in: schema) }) {
        plan.beyondRepair += seen
      } else if reading.hasRebuild, rebuildsGaps(node) {
        plan.add(seen, try placement(of: collection, on: node), killed: killed)
      } else if collection.canBeRefilled, reading.isGap {
        plan.refills += seen.filter(\.reading.isGap)
      } else {
        plan.beyondRepair += seen
      }
    }
    return plan
  }

  /// The indexes in doubt for which a rebuild is the step, also those of an interrupted rebuild.
  private func doubts(among tested: [OpenIndex]) throws -> [OpenIndex] {
    let begun: [String] = try journal().rebuilding
    let interrupted: [OpenIndex] = try tested.filter { index in
      try index.reading.result.reason != nil && begun.contains(index.reading.collection)
        && hasTemporarySettings(index.node)
    }
    let suspected = suspects(among: tested).filter { decidingStep(for: $0.reading) == .rebuild }
    return suspected + interrupted.filter { !suspected.contains($0) }
  }

  /// Whether a reading without a gap is about one index that the server can rebuild now.
  private static func canRebuildUnproven(_ reading: IndexReading, _ schema: [CollectionSchema])
    -> Bool
  {
    guard let collection = schema.first(where: { $0.name == reading.collection }),
      collection.hasTenants == (reading.tenant != nil)
    else { return false }
    // Where vectors share their codes, the rebuild of one damages the other.
    return reading.hasRebuild
      && ![.failed, .unknown(.inactive), .unknown(.sharedCodes)].contains(reading.result)
  }

  func decidingStep(for reading: IndexReading) -> DecidingStep? {
    let wasCutShort: Bool = options.timeout != nil && reading.result == .unknown(.tooSlow)
    return DecidingStep(reading, isFullTest: !wasCutShort)
  }

  func advice(_ step: DecidingStep) -> String {
    step.advice(verify: command("verify"), rebuild: command("rebuild-index --yes"))
  }

  private func wasKilled(_ node: RepairNode) throws -> Bool {
    try showsKill(node) || damage(of: node).isSuspected
  }

  private func showsKill(_ node: RepairNode) throws -> Bool {
    let lines: [String] = try logs(of: [node], "--tail", "20000")
    return try StartLog(Array(lines.joined(separator: "\n").utf8))
      .showsKill(restarts: inspection(of: node)?["RestartCount"]?.integer ?? 0)
  }

  /// The indexes that have not passed their test.
  func openIndexes(of names: [String] = [], through wanted: [RepairNode]) throws -> [OpenIndex] {
    try testedIndexes(of: names, through: wanted).filter { $0.reading.result != .passed }
  }

  /// Tests the indexes of some collections through these nodes; all of them for no names.
  func testedIndexes(of names: [String] = [], through wanted: [RepairNode]) throws -> [OpenIndex] {
    try wanted.flatMap { node -> [OpenIndex] in
      let reader: NodeReader = try reader(of: node, seconds: options.timeout ?? .infinity)
      let history = names.isEmpty ? damage(of: node).history(resuming: nil) : nil
      let readings: [IndexReading] = IndexTest(reader, after: history).run(collections: names)
      guard !host.isInterrupted else { throw RepairError.interrupted }
      if names.isEmpty { try remember(readings, of: node) }
      return readings.map { OpenIndex(node: node, reading: $0) }
    }
  }

  private func remember(_ readings: [IndexReading], of node: RepairNode) throws {
    let run: Int = try runStart(of: node)
    // No report may have seen the kill, and it matters only where a test is unknown.
    let isUndecided: Bool = readings.contains { $0.result.reason != nil }
    // The next report would find it in the engine's events, and contradict this command.
    if isUndecided, isComposed, !memory.hasDiagnosed.exchange(true, ordering: .relaxed) {
      host.diagnose(project)
    }
    let isAfterKill: Bool = try isUndecided && showsKill(node)
    damage(of: node) { known in
      if isAfterKill { known.noteKill(before: run) }
      known.note(readings, in: run)
    }
  }

  /// Ends the doubt about indexes that were rebuilt, also where no test can pass them.
  func noteRebuild(of indexes: [OpenIndex]) throws {
    for node in nodes where indexes.contains(where: { $0.node == node }) {
      let own: [IndexReading] = indexes.filter { $0.node == node }.map(\.reading)
      let run: Int = try runStart(of: node)
      damage(of: node) { $0.noteRebuild(of: own, in: run) }
    }
  }

  private func runStart(of node: RepairNode) throws -> Int {
    let started: String = try inspection(of: node)?["State"]?["StartedAt"]?.string ?? ""
    return Int((Timestamp(rfc3339: started)?.nanoseconds ?? 0) / 1_000_000_000)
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
    let plan = try rebuildPlan(for: testedIndexes(through: nodes), through: wanted, named: named)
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
