import Findings
import Synchronization
import TestSupport
import Testing

@testable import Weaviate
@testable import WeaviateAdmin

struct LaggingReplicaTests {
  private func lag(
    _ change: ReplicatedCollection.Change, _ ids: Range<Int>,
    in empty: ReplicatedCollection = ReplicatedCollection()
  ) -> ReplicatedCollection {
    empty.lagging(change, ids)
  }

  // MARK: Repairs

  @Test func `A check that fails lets nothing be revived or verified`() throws {
    let before: ReplicatedCollection = lag(.batchDelete, 100..<103)
    let cluster = LaggingCluster(before)
    cluster.fault.withLock { fault in
      fault = { $0.url.contains(":3/v1/objects") ? HTTPResponse(status: 500) : nil }
    }
    try cluster.repair().fill()
    #expect(throws: RepairError.self) { try cluster.repair().verify(orphans: false, lost: []) }
    #expect(cluster.collection.replicas == before.replicas)
  }

  @Test(arguments: ReplicatedCollection.Release.allCases)
  func `No server gets async replication without the check`(release: ReplicatedCollection.Release)
    throws
  {
    let cluster = LaggingCluster(lag(.batchDelete, 100..<103, in: .init(release: release)))
    cluster.fault.withLock { fault in
      fault = { $0.url.contains(":3/v1/objects") ? HTTPResponse(status: 500) : nil }
    }
    try cluster.repair().fill()
    #expect(!cluster.collection.isAsync)
  }

  @Test(arguments: [2, 3]) func `Pages are read only if every node has all shards`(factor: Int)
    throws
  {
    var collection: ReplicatedCollection = lag(
      .write, 0..<0, in: .init(release: .v36, factor: factor))
    collection.replicas[2] = [:]
    let cluster = LaggingCluster(collection)
    try cluster.repair().readRepair(emptied: ["Article": ["weaviate-3"]])
    #expect(cluster.collection.isCorrect)
    #expect(cluster.host.printed.contains("read 30 objects through") == (factor == 3))
  }

  @Test func `An emptied replica is filled although a page fails`() throws {
    var collection: ReplicatedCollection = lag(.write, 0..<0)
    collection.replicas[2] = [:]
    let cluster = LaggingCluster(collection)
    let refusal = ReplicatedCollection.failure(200, "inconsistent consistency levels")
    cluster.fault.withLock { $0 = { $0.body?.contains("Level:ALL") == true ? refusal : nil } }
    try cluster.repair().readRepair(emptied: ["Article": ["weaviate-3"]])
    #expect(cluster.collection.isCorrect)
  }

  @Test(arguments: [true, false])
  func `Without GraphQL, a listing shows whether other nodes hold a copy`(isOpen: Bool) throws {
    let cluster = LaggingCluster(lag(.write, 0..<0, in: .init(hasGraphQL: false)))
    cluster.fault.withLock { fault in
      fault = { !isOpen && $0.url.contains(":2/v1/objects") ? HTTPResponse(status: 500) : nil }
    }
    let repair: ClusterRepair = try cluster.repair()
    let collection: CollectionSchema = try repair.collections(on: repair.nodes[0])[0]
    let others: [RepairNode] = repair.nodes.dropLast()
    #expect(((try? repair.requireCopy(of: collection, on: others)) != nil) == isOpen)
  }

  @Test func `Missed writes need no choice, and no page above the server's maximum`() throws {
    let cluster = LaggingCluster(lag(.write, 120..<140, in: .init(maxResults: 200)))
    try cluster.repair().readRepair()
    #expect(cluster.collection.isCorrect)
  }

  @Test func `A failed read is no vanished object`() throws {
    let cluster = LaggingCluster(lag(.write, 0..<0))
    var journal = RepairJournal()
    journal.stage = .recovered
    journal.vanished.samples = ["Article": ["100"]]
    cluster.objectRequestsLeft.withLock { $0 = 0 }
    #expect(throws: RepairError.self) { try cluster.repair().requireSamples(of: journal) }
    #expect(cluster.host.entries(of: ".").isEmpty)
  }

  // MARK: Reports

  @Test func `Outdated versions are a fault`() {
    let cluster = LaggingCluster(lag(.write, 100..<104))
    #expect(cluster.reportedDifference == "weaviate-3 has 4 in an older version")
  }

  @Test func `An update that may still be on its way is neither a fault nor agreement`() {
    let cluster = LaggingCluster(lag(.write, 100..<104, in: .init(clock: 1 << 50)))
    #expect(cluster.report().collections.map(\.agreement) == [.unknown])
  }

  @Test(arguments: Sweep.of(1...20, few: 3))
  func `With fewer replicas than nodes, only the lagging node is named`(seed: Int) {
    let empty = ReplicatedCollection(factor: 2, random: SeededGenerator(seed: UInt64(seed)))
    let cluster = LaggingCluster(lag(.write, 130..<190, in: empty))
    #expect(cluster.reportedDifference == "weaviate-3 lacks 40 objects")
  }

  @Test(arguments: [true, false]) func `Only a loaded tenant is compared`(isLoaded: Bool) {
    let cluster = LaggingCluster(
      lag(.write, 130..<135, in: .init(hasTenants: true)), isLoaded: isLoaded)
    #expect(cluster.report().collections.map(\.agreement) == [isLoaded ? .no : .unknown])
    #expect(cluster.urls.contains { $0.contains("tenant=") } == isLoaded)
  }

  @Test(arguments: [true, false]) func `Equal replicas agree`(hasGraphQL: Bool) {
    let cluster = LaggingCluster(lag(.write, 0..<0, in: .init(hasGraphQL: hasGraphQL)))
    #expect(cluster.report().collections.map(\.agreement) == [.yes])
  }
}
