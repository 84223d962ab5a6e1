import TestSupport

/// One collection on three nodes, which resolves deletes as real servers of four releases did.
struct ReplicatedCollection {
  enum Release: String, CaseIterable {
    case v27 = "1.27.27"
    case v32 = "1.32.5"
    case v36 = "1.36.21"
    case v39 = "1.39.0"

    /// Whether a node applies the strategy of its start, whatever its schema shows.
    var ignoresNewStrategy: Bool { self == .v27 }
    /// Whether a page at ALL through a node without the shard repairs without vectors.
    var erasesVectorsInPages: Bool { self == .v36 }
    /// Whether a replica keeps its old time when it gets the content that it has.
    var skipsUnchangedWrites: Bool { self != .v39 }
    /// Whether a node that is asked about a shard which it lacks makes an empty one.
    var createsAskedShard: Bool { self == .v27 || self == .v32 }
    /// Whether a search above ONE repairs a replica with only the selected properties.
    var leavesPartialObjects: Bool { self != .v39 }
  }

  struct Content: Equatable {
    var value: Int
    /// The first number of each of its vectors; nil without vectors.
    var vector: Int?
    var references: [Int] = []
    /// A `blobHash`; each write hashes it again.
    var hash: Int?
    /// A property that no search selects.
    var extra: Int?
    var text: String?
  }

  enum Entry: Equatable {
    case object(time: Int, Content)
    /// A REST batch delete has no time.
    case deleted(time: Int?)

    var content: Content? { if case .object(_, let content) = self { content } else { nil } }

    var time: Int {
      switch self {
      case .object(let time, _): time
      case .deleted(let time): time ?? 0
      }
    }
  }

  enum Change: CaseIterable { case write, delete, batchDelete }

  static let manual: String = "NoAutomatedResolution"
  static let timeBased: String = "TimeBasedResolution"
  static let strategies: [String] = [timeBased, manual, "DeleteOnConflict"]

  /// An object of the collection `Item`, which always exists.
  static let item: Int = 999

  var release: Release = .v32
  var factor: Int = 3
  var strategy: String = timeBased
  var isAsync: Bool = false
  var hasGraphQL: Bool = true
  var hasNamedVectors: Bool = false
  var hasHashes: Bool = false
  /// Whether `ref2vec-centroid` computes the vectors; an object then refers to `item` by default.
  var hasCentroid: Bool = false
  /// With tenants, `a` has the objects, and `b` has none.
  var hasTenants: Bool = false
  var isSecondTenantActive: Bool = false
  var maxResults: Int = 10_000
  var random = SeededGenerator(seed: 1)
  var replicas: [[Int: Entry]] = [[:], [:], [:]]
  /// The content of each object that clients expect to exist.
  var acknowledged: [Int: Content] = [:]
  var clock: Int = 0
  /// The strategy before each change; the nodes started with the first.
  var earlierStrategies: [String] = []
  /// The requests that a repair must never send, even where they happen to do no harm.
  var misuses: [String] = []

  /// Whether each replica holds exactly the acknowledged properties and vectors of its shards.
  var isCorrect: Bool {
    replicas.indices.allSatisfy { node in
      let own: [Int: Content] = acknowledged.filter { holders(of: $0.key).contains(node) }
      return replicas[node].compactMapValues(\.content) == own
    }
  }

  var appliedStrategy: String {
    release.ignoresNewStrategy ? earlierStrategies.first ?? strategy : strategy
  }

  var shardNames: [String] { hasTenants ? ["a"] : ["a", "b", "c"] }

  func shard(of id: Int) -> Int { id % shardNames.count }

  func holders(of id: Int) -> [Int] { (0..<factor).map { (shard(of: id) + $0) % 3 } }

  func shards(on node: Int) -> [String] {
    shardNames.indices.filter { holders(of: $0).contains(node) }.map { shardNames[$0] }
  }

  /// Applies a client's request to all replicas but those of an absent node; ids have three digits.
  mutating func apply(
    _ change: Change, to ids: some Sequence<Int>, without absent: Int? = nil,
    references: [Int] = []
  ) {
    for id in ids {
      clock += 1
      let targets: [Int] = hasCentroid && references.isEmpty ? [Self.item] : references
      let content = Content(
        value: clock, vector: vector(given: clock, references: targets), references: targets,
        hash: hasHashes ? clock : nil, extra: clock)
      let entry: Entry =
        change == .write
        ? .object(time: clock, content) : .deleted(time: change == .delete ? clock : nil)
      acknowledged[id] = entry.content
      for node in holders(of: id) where node != absent { replicas[node][id] = entry }
    }
  }

  /// A request at ONE that reaches only this node.
  mutating func apply(_ change: Change, to ids: some Sequence<Int>, onlyOn node: Int) {
    let before: [[Int: Entry]] = replicas
    apply(change, to: ids)
    for other in replicas.indices where other != node { replicas[other] = before[other] }
  }

  /// Each replica merges a PATCH into its own copy, and all get the same time.
  mutating func patch(
    _ ids: some Sequence<Int>, without absent: Int? = nil, _ edit: (inout Content) -> Void
  ) {
    for id in ids where acknowledged[id] != nil {
      clock += 1
      merge(id, at: holders(of: id).map { $0 == absent ? nil : clock }, edit)
    }
  }

  /// Each replica stamps its own copy with its own clock, even if the others have deleted the object.
  mutating func addReference(from ids: some Sequence<Int>, to target: Int = item, latest: Int) {
    for id in ids {
      clock += 2
      merge(id, at: holders(of: id).map { $0 == latest ? clock : clock - 1 }) {
        $0.references.append(target)
      }
    }
  }

  private mutating func merge(_ id: Int, at times: [Int?], _ edit: (inout Content) -> Void) {
    func edited(_ content: Content) -> Content {
      var result: Content = content
      edit(&result)
      return result
    }
    acknowledged[id] = acknowledged[id].map(edited)
    for (node, time) in zip(holders(of: id), times) {
      guard let time, let content = replicas[node][id]?.content else { continue }
      store(.object(time: time, edited(content)), as: id, on: node)
    }
  }

  /// Replaying the write-ahead log erases the times of deletes.
  mutating func restart(_ node: Int) {
    replicas[node] = replicas[node].mapValues { $0.content == nil ? .deleted(time: nil) : $0 }
  }

  /// The vector of an object that is written whole; a centroid ignores the given one.
  func vector(given: Int?, references: [Int]) -> Int? {
    guard hasCentroid else { return given }
    return references.isEmpty ? nil : references.reduce(0, +)
  }

  mutating func store(_ entry: Entry?, as id: Int, on node: Int) {
    let isUnchanged: Bool = entry?.content != nil && entry?.content == replicas[node][id]?.content
    if !isUnchanged || !release.skipsUnchangedWrites { replicas[node][id] = entry }
  }

  func isConflict(_ id: Int) -> Bool {
    let entries: [Entry] = replicas.compactMap { $0[id] }
    return entries.contains { $0.content == nil } && entries.contains { $0.content != nil }
  }

  /// Does what a read above ONE does to all replicas, or some; false on an unresolved conflict.
  @discardableResult
  mutating func repair(_ id: Int, on asked: [Int]? = nil, erasingVectors: Bool = false) -> Bool {
    let nodes: [Int] = asked ?? holders(of: id)
    let entries: [Entry] = nodes.compactMap { replicas[$0][id] }
    guard let newest = entries.max(by: { $0.time < $1.time }) else { return true }
    var winner: Entry = newest
    // Deletes with different times are a conflict too.
    if entries.contains(where: { $0.content == nil }), entries.contains(where: { $0 != newest }) {
      if appliedStrategy == Self.manual { return false }
      if appliedStrategy != Self.timeBased { winner = .deleted(time: clock) }
      // That strategy hides different times, and leaves them as they are.
      if entries.allSatisfy({ $0.content == nil }) { return true }
    }
    if erasingVectors, var content = winner.content {
      content.vector = nil
      winner = .object(time: winner.time, content)
    }
    for node in nodes where replicas[node][id]?.time != newest.time || winner.content == nil {
      store(winner, as: id, on: node)
    }
    return true
  }

  /// A client reads an id at QUORUM through a node; false if it gets 500.
  @discardableResult
  mutating func read(_ id: Int, through node: Int, without absent: Set<Int> = []) -> Bool {
    guard let nodes = quorum(of: id, through: node, without: absent) else { return false }
    return repair(id, on: nodes)
  }

  /// A client's filtered search at QUORUM finds all objects of a node, and selects only `value`.
  mutating func search(through node: Int, without absent: Set<Int> = []) {
    for id in Set(replicas.flatMap(\.keys)).sorted() {
      guard let nodes = quorum(of: id, through: node, without: absent),
        case .object(let time, let found) = replicas[nodes[0]][id]
      else { continue }
      let before: Entry? = replicas[nodes[1]][id]
      repair(id, on: nodes)
      let after: Entry? = replicas[nodes[1]][id]
      if release.leavesPartialObjects, after != before, after?.content != nil {
        replicas[nodes[1]][id] = .object(time: time, Content(value: found.value))
      }
    }
  }

  /// The node's own replica if it has one, and a random other; nil if fewer than two run.
  private mutating func quorum(of id: Int, through node: Int, without absent: Set<Int>) -> [Int]? {
    let running: [Int] = holders(of: id).filter { !absent.contains($0) }.shuffled(using: &random)
    let ordered: [Int] = running.filter { $0 == node } + running.filter { $0 != node }
    return absent.contains(node) || ordered.count < 2 ? nil : Array(ordered.prefix(2))
  }

  /// One round of async replication, if it is on.
  mutating func propagate() {
    for id in Set(replicas.flatMap(\.keys)) where isAsync { repair(id) }
  }

  /// The objects that a node sees; it asks a random replica for a shard that it does not hold.
  mutating func listing(on node: Int) -> [Int: Entry] {
    var objects: [Int: Entry] = [:]
    for shard in shardNames.indices {
      let nodes: [Int] = holders(of: shard)
      let asked: Int = nodes.contains(node) ? node : nodes.randomElement(using: &random) ?? node
      for (id, entry) in replicas[asked] where self.shard(of: id) == shard && entry.content != nil {
        objects[id] = entry
      }
    }
    return objects
  }
}
