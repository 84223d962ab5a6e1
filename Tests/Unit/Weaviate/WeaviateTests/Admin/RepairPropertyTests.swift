import Synchronization
import TestSupport
import Testing

@testable import WeaviateAdmin

/// Random histories on every release, strategy and layout.
struct RepairPropertyTests {
  /// What clients did, with the node that was down, and the nodes that took every write.
  private struct History {
    var collection: ReplicatedCollection
    var lagging: Int
    var whole: [Int]

    var cluster: LaggingCluster { LaggingCluster(collection, away: lagging) }
  }

  /// After its return, the lagging node takes PATCHes and batches of references; writes at ONE reach
  /// only another node; restarts erase times; and a node may lose its volume.
  ///
  /// Any 48 seeds in a row have each release with each strategy and factor, emptied or not.
  private func randomLag(seed: Int) -> History {
    var random = SeededGenerator(seed: UInt64(seed) + 1000)
    var (collection, lagging) = randomHistory(seed: seed)
    var whole: [Int] = (0..<3).filter { $0 != lagging }
    func ids(_ count: Int) -> [Int] {
      (0..<count).map { _ in .random(in: 100..<150, using: &random) }
    }
    let isEmptied: Bool = seed / 24 % 2 == 1
    collection.patch(ids(8)) { $0.value += 1000 }
    // No write keeps the centroid of an object that has got references since.
    for id in ids(collection.hasCentroid ? 0 : 10) {
      // Nor can a tenant get a reference to a missing object.
      let target: Int = collection.hasTenants ? ReplicatedCollection.item : ids(1)[0]
      collection.addReference(from: [id], to: target, latest: .random(in: 0..<3, using: &random))
    }
    if collection.factor == 3, !isEmptied, Bool.random(using: &random) {
      whole.removeLast()
      for change in ReplicatedCollection.Change.allCases {
        collection.apply(change, to: ids(3), onlyOn: whole[0])
      }
    }
    for node in 0..<3 where Bool.random(using: &random) { collection.restart(node) }
    // The last replica with an acknowledged change must not be the one that loses its volume.
    if isEmptied { collection.replicas[collection.factor == 3 ? whole[0] : lagging] = [:] }
    return History(collection: collection, lagging: lagging, whole: whole)
  }

  /// One node misses a random mix of inserts, updates, removals of a property, and deletes.
  private func randomHistory(seed: Int) -> (collection: ReplicatedCollection, lagging: Int) {
    var random = SeededGenerator(seed: UInt64(seed))
    var collection = ReplicatedCollection(
      release: ReplicatedCollection.Release.allCases[seed % 4], factor: 3 - seed / 12 % 2,
      strategy: ReplicatedCollection.strategies[seed % 3], hasGraphQL: seed % 5 != 0,
      hasNamedVectors: Bool.random(using: &random), hasCentroid: Bool.random(using: &random),
      hasTenants: seed % 7 == 0,
      random: SeededGenerator(seed: UInt64(seed)))
    collection.apply(.write, to: 100..<130)
    let lagging: Int = collection.holders(of: 0)[Int.random(in: 0..<2, using: &random)]
    for absent in [nil, lagging] {
      for _ in 0..<40 {
        let change = ReplicatedCollection.Change.allCases.randomElement(using: &random) ?? .write
        collection.apply(change, to: [Int.random(in: 100..<150, using: &random)], without: absent)
      }
      let patched: [Int] = (0..<8).map { _ in Int.random(in: 100..<150, using: &random) }
      collection.patch(patched, without: absent) { $0.extra = nil }
    }
    return (collection, lagging)
  }

  /// The lagging node is still down, and with it no, one or both other nodes; the client runs.
  ///
  /// Any 144 seeds in a row have each of these with each release, strategy and factor, with async
  /// replication and without.
  private func randomOutage(seed: Int) -> LaggingProject {
    var (collection, lagging) = randomHistory(seed: seed)
    collection.isAsync = seed / 72 % 2 == 1
    var ends: [Int: Int] = [lagging + 1: 10]
    for other in 0..<seed / 24 % 3 { ends[(lagging + 1 + other) % 3 + 1] = 30 }
    return LaggingProject(collection, ends: ends)
  }

  /// The steps of the repair for nodes that are down; the user first leaves the question open.
  private func repair(_ project: LaggingProject, seed: Int) throws {
    func fill() throws {
      let repair: ClusterRepair = try project.cluster.repair()
      try seed % 11 < 7 ? repair.readRepair() : repair.fill()
    }
    try project.up(isWhole: seed % 13 < 6)
    project.cluster.type()
    try? fill()
    let lagging: Int = randomHistory(seed: seed).lagging
    project.cluster.type(
      (0..<3).filter { $0 != lagging }.map { "weaviate-\($0 + 1)" }.joined(separator: ","))
    try fill()
  }

  private func expectRepaired(_ cluster: LaggingCluster, from before: ReplicatedCollection) {
    #expect(cluster.collection.isCorrect)
    #expect(cluster.collection.misuses == [])
    // An inactive tenant postpones the return of an automatic strategy.
    #expect(cluster.collection.strategy == before.strategy || before.hasTenants)
  }

  @Test(arguments: Sweep.of(1...96, few: 11))
  func `Nothing changes without confirmation`(seed: Int) throws {
    let history: History = randomLag(seed: seed)
    let (before, cluster) = (history.collection, history.cluster)
    #expect(cluster.reportedDifference != nil)
    let plan: ClusterRepair = try cluster.repair(.delete, trusting: [0], isConfirmed: false)
    #expect(throws: RepairError.self) { try plan.readRepair() }
    #expect(throws: RepairError.self) { try plan.fill() }
    #expect(throws: RepairError.self) { try plan.verify(orphans: false, lost: []) }
    _ = plan.forecastOfFill()
    #expect(cluster.collection.replicas == before.replicas)
    #expect(cluster.collection.earlierStrategies == [])
    #expect(!cluster.urls.contains { $0.contains("_digest") || $0.contains("=ALL") })
  }

  @Test(arguments: 1...Sweep.count(240, few: 48))
  func `Without an answer, lag is repaired, and each version of a conflict stays and is saved`(
    seed: Int
  ) throws {
    let history: History = randomLag(seed: seed)
    let (before, cluster) = (history.collection, history.cluster)
    let repair: ClusterRepair = try cluster.repair()
    try? seed % 11 < 7 ? repair.readRepair() : repair.fill()
    let saved: String = cluster.host.read("weaviate-conflicts-1/objects-1.jsonl") ?? ""
    for id in 100..<150 {
      let isSaved: Bool = saved.contains(#""id":"\#(ReplicatedCollection.uuid(id))"#)
      for node in before.holders(of: id) {
        let (old, new) = (before.replicas[node][id], cluster.collection.replicas[node][id])
        #expect(isSaved ? new == old : new?.content == before.acknowledged[id], "\(id) on \(node)")
        guard isSaved, let old, old.content != nil else { continue }
        let content = String(before.object(id, old).text(after: #""properties""#))
        #expect(
          saved.lines.contains { $0.contains("weaviate-\(node + 1)") && $0.hasSuffix(content) })
      }
    }
    #expect(cluster.collection.misuses == [])
  }

  @Test(arguments: 1...Sweep.count(240, few: 48))
  func `With the nodes that stayed up, every replica ends as acknowledged`(seed: Int) throws {
    let history: History = randomLag(seed: seed)
    let (before, cluster) = (history.collection, history.cluster)
    let repair: ClusterRepair = try cluster.repair(trusting: history.whole)
    try seed % 11 < 7 ? repair.readRepair() : repair.fill()
    expectRepaired(cluster, from: before)
    #expect(cluster.reportedDifference == nil)
  }

  @Test(arguments: Sweep.of(1...144, few: 13))
  func `A repair that fails at any request can be run again`(seed: Int) throws {
    let history: History = randomLag(seed: seed)
    let (before, cluster) = (history.collection, history.cluster)
    cluster.objectRequestsLeft.withLock { $0 = seed * 37 % 401 }
    try? cluster.repair(trusting: history.whole).readRepair()
    cluster.objectRequestsLeft.withLock { $0 = .max }
    try cluster.repair(trusting: history.whole).readRepair()
    expectRepaired(cluster, from: before)
  }

  @Test(arguments: 1...Sweep.count(288, few: 144))
  func `A client that reads and searches spoils no repair, with a quorum or without`(seed: Int)
    throws
  {
    let project: LaggingProject = randomOutage(seed: seed)
    let before: ReplicatedCollection = project.cluster.collection
    try repair(project, seed: seed)
    expectRepaired(project.cluster, from: before)
    #expect(project.isClientRunning && !project.hasSwitch)
  }

  @Test(arguments: Sweep.of(1...432, few: 37))
  func `Nor does it spoil one that is killed after any change, and run again`(seed: Int) throws {
    let project: LaggingProject = randomOutage(seed: seed)
    let before: ReplicatedCollection = project.cluster.collection
    project.cluster.host.changesLeft.withLock { $0 = 1 + seed * 7 % 31 }
    try? repair(project, seed: seed)
    project.cluster.host.changesLeft.withLock { $0 = .max }
    try repair(project, seed: seed)
    expectRepaired(project.cluster, from: before)
    #expect(project.isClientRunning && !project.hasSwitch)
  }
}
