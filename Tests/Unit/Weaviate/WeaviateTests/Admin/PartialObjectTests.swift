import Synchronization
import Testing

@testable import Weaviate
@testable import WeaviateAdmin

/// The objects that a client's search leaves on a replica without their other properties and vectors.
struct PartialObjectTests {
  /// The third node has missed some writes, and then a client has searched through the others.
  private func searched(
    _ empty: ReplicatedCollection = ReplicatedCollection(), references: [Int] = []
  ) -> ReplicatedCollection {
    var collection: ReplicatedCollection = empty.lagging(.write, 0..<0)
    collection.apply(.write, to: 120..<140, without: 2, references: references)
    for node in 0..<2 { collection.search(through: node, without: [1 - node]) }
    return collection
  }

  @Test(arguments: ReplicatedCollection.Release.allCases, [2, 3])
  func `The trusted nodes complete them although ids and times agree`(
    release: ReplicatedCollection.Release, factor: Int
  ) throws {
    let before: ReplicatedCollection = searched(
      ReplicatedCollection(release: release, factor: factor, hasCentroid: factor == 2))
    #expect(before.isCorrect == !release.leavesPartialObjects)
    let cluster = LaggingCluster(before)
    #expect(cluster.reportedDifference == nil)
    try cluster.repair(trusting: [0, 1]).fill()
    #expect(cluster.collection.isCorrect && cluster.collection.misuses == [])
    #expect(cluster.host.printed.contains("must pause") == release.leavesPartialObjects)
  }

  @Test func `Objects of a tenant are completed`() throws {
    let cluster = LaggingCluster(
      searched(ReplicatedCollection(hasTenants: true), references: [100]))
    try cluster.repair(trusting: [0, 1]).readRepair()
    #expect(cluster.collection.isCorrect)
  }

  @Test func `Nothing is completed without an answer`() {
    let before: ReplicatedCollection = searched()
    let cluster = LaggingCluster(before)
    #expect(throws: RepairError.self) { try cluster.repair().fill() }
    #expect(cluster.collection.replicas == before.replicas)
  }

  @Test(arguments: [true, false])
  func `Those that a search leaves during the fill are found at its end`(trusts: Bool) throws {
    var before: ReplicatedCollection = ReplicatedCollection().lagging(.write, 0..<0)
    before.replicas[2] = [:]
    let cluster = LaggingCluster(before)
    cluster.fault.withLock { fault in
      fault = { [unowned cluster] request in
        if request.body?.contains("Level:ALL") == true {
          cluster.change { $0.search(through: 0, without: [1]) }
        }
        return nil
      }
    }
    let repair: ClusterRepair = try cluster.repair(trusting: trusts ? [0] : [])
    #expect(((try? repair.readRepair(emptied: ["Article": ["weaviate-3"]])) != nil) == trusts)
    #expect(cluster.collection.isCorrect == trusts)
  }

  @Test func `Nothing is written without confirmation`() {
    let before: ReplicatedCollection = searched()
    let cluster = LaggingCluster(before)
    #expect(throws: RepairError.self) { try cluster.repair(isConfirmed: false).fill() }
    #expect(cluster.collection.replicas == before.replicas)
    #expect(cluster.host.entries(of: ".") == [])
  }

  @Test(arguments: Array(stride(from: 0, to: 400, by: 31)))
  func `A run that fails at any request loses nothing`(requests: Int) throws {
    let cluster = LaggingCluster(searched(references: [100, 150]))
    cluster.objectRequestsLeft.withLock { $0 = requests }
    try? cluster.repair(trusting: [0, 1]).readRepair()
    cluster.objectRequestsLeft.withLock { $0 = .max }
    try cluster.repair(trusting: [0, 1]).readRepair()
    #expect(cluster.collection.isCorrect)
  }

  @Test(arguments: [ReplicatedCollection.Change.write, .delete])
  func `A change after the copies were saved stays`(change: ReplicatedCollection.Change) throws {
    let cluster = LaggingCluster(searched())
    // The writer lists the aliases when it starts.
    cluster.fault.withLock { fault in
      fault = { [unowned cluster] request in
        if request.url.hasSuffix("/v1/aliases") { cluster.change { $0.apply(change, to: [125]) } }
        return nil
      }
    }
    #expect(throws: RepairError.self) { try cluster.repair(trusting: [0, 1]).readRepair() }
    #expect(cluster.collection.isCorrect)
  }

  @Test func `An object with a blobHash is not written, and fails the command`() {
    let before: ReplicatedCollection = searched(ReplicatedCollection(hasHashes: true))
    let cluster = LaggingCluster(before)
    #expect(throws: RepairError.self) { try cluster.repair(trusting: [0, 1]).readRepair() }
    #expect(cluster.collection.replicas == before.replicas)
  }

  @Test(arguments: [true, false])
  func `A replica is given up only if the others have all its content`(isCompleted: Bool) throws {
    let cluster = LaggingCluster(searched())
    if isCompleted { try cluster.repair(trusting: [0, 1]).readRepair() }
    let plan: ClusterRepair = try cluster.repair(isConfirmed: false)
    let error = #expect(throws: RepairError.self) {
      try plan.repairCollection("Article", on: plan.nodes[0])
    }
    #expect(error.debugDescription.contains("vectors of 20 of 40 objects") == !isCompleted)
    let schema: CollectionSchema = try plan.collections(on: plan.nodes[0])[0]
    #expect(try plan.othersHold(schema, of: plan.nodes[0]) == isCompleted)
  }

  @Test func `No replica is given up while the content cannot be read`() throws {
    let cluster = LaggingCluster(ReplicatedCollection().lagging(.write, 0..<0))
    cluster.fault.withLock { fault in
      fault = { $0.url.hasSuffix("after=&include=vector") ? HTTPResponse(status: 500) : nil }
    }
    let repair: ClusterRepair = try cluster.repair()
    let error = #expect(throws: RepairError.self) {
      try repair.repairCollection("Article", on: repair.nodes[0])
    }
    #expect(error.debugDescription.contains("cannot be compared"))
  }
}
