import Synchronization
import TestSupport
import Testing

@testable import WeaviateAdmin

/// Random histories on every release, strategy and layout.
struct RepairPropertyTests {
  /// One node misses a random mix of inserts, updates, deletes, and rewrites of deleted ids.
  ///
  /// Any 48 seeds in a row have each release with each strategy and factor, emptied or not.
  private func randomLag(seed: Int) -> ReplicatedCollection {
    var (collection, lagging) = randomHistory(seed: seed)
    // The last replica with an acknowledged change must not be the one that loses its volume.
    let emptied: Int = collection.factor == 3 ? (lagging + 1) % 3 : lagging
    if seed / 24 % 2 == 1 { collection.replicas[emptied] = [:] }
    return collection
  }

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
    project.cluster.answerTruthfully()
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
    let before: ReplicatedCollection = randomLag(seed: seed)
    let cluster = LaggingCluster(before)
    #expect(cluster.reportedDifference != nil)
    let plan: ClusterRepair = try cluster.repair(.delete, isConfirmed: false)
    #expect(throws: RepairError.self) { try plan.readRepair() }
    #expect(throws: RepairError.self) { try plan.fill() }
    #expect(throws: RepairError.self) { try plan.verify(orphans: false, lost: []) }
    _ = plan.forecastOfFill()
    #expect(cluster.collection.replicas == before.replicas)
    #expect(cluster.collection.earlierStrategies == [])
    #expect(!cluster.urls.contains { $0.contains("_digest") || $0.contains("=ALL") })
  }

  @Test(arguments: 1...Sweep.count(240, few: 48))
  func `The repair leaves exactly what was acknowledged on every replica`(seed: Int) throws {
    let before: ReplicatedCollection = randomLag(seed: seed)
    let cluster = LaggingCluster(before)
    cluster.answerTruthfully()
    let repair: ClusterRepair = try cluster.repair()
    try seed % 11 < 7 ? repair.readRepair() : repair.fill()
    expectRepaired(cluster, from: before)
    #expect(cluster.reportedDifference == nil)
  }

  @Test(arguments: Sweep.of(1...144, few: 13))
  func `A repair that fails at any request can be run again`(seed: Int) throws {
    let before: ReplicatedCollection = randomLag(seed: seed)
    let cluster = LaggingCluster(before)
    cluster.answerTruthfully()
    cluster.objectRequestsLeft.withLock { $0 = seed * 5 % 71 }
    try? cluster.repair().readRepair()
    cluster.objectRequestsLeft.withLock { $0 = .max }
    try cluster.repair().readRepair()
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
