import Synchronization
import Testing

@testable import Weaviate
@testable import WeaviateAdmin

/// Only the user says which replicas are right.
struct TrustTests {
  private typealias Collection = ReplicatedCollection

  private func refusal(_ repair: ClusterRepair) -> String {
    #expect(throws: RepairError.self) { try repair.fill() }.debugDescription
  }

  // MARK: Without an answer

  @Test func `A removed property is not brought back`() throws {
    let before: Collection = Collection().missingRemoval(100..<103)
    let cluster = LaggingCluster(before)
    #expect(refusal(try cluster.repair()).contains("disagree about 3 objects"))
    #expect(cluster.collection.replicas == before.replicas)
    #expect(cluster.host.printed.contains("held by weaviate-1, weaviate-2; without extra, written"))
    #expect(cluster.host.printed.contains("held by weaviate-3; version 2 of extra, written"))
  }

  @Test(arguments: [2, 3], [0, 2])
  func `A stale copy is lag only while it is not the newest`(factor: Int, latest: Int) throws {
    var before: Collection = Collection(factor: factor).lagging(.write, 101..<102)
    before.addReference(from: [101], latest: latest)
    let cluster = LaggingCluster(before, away: 2)
    try? cluster.repair().fill()
    #expect(
      latest == 2 ? cluster.collection.replicas == before.replicas : cluster.collection.isCorrect)
    #expect(cluster.collection.isAsync == (latest == 0))
  }

  @Test(arguments: [true, false])
  func `The command has names only if a stop is known`(isKnown: Bool) throws {
    let cluster = LaggingCluster(Collection().missingRemoval(100..<101), away: isKnown ? 2 : nil)
    let text: String = refusal(try cluster.repair())
    #expect(text.contains("--trust \(isKnown ? "weaviate-1,weaviate-2" : "SERVICES")`"))
    #expect(text.contains("A write at ONE may exist only on another node"))
    let stop = "weaviate-3 was down 2026-01-01 10:10:00 to 10:20:00 UTC"
    #expect(cluster.host.printed.contains(stop) == isKnown)
  }

  @Test(arguments: ConflictChoice.allCases)
  func `A choice about deletes decides no other conflict`(choice: ConflictChoice) throws {
    let before: Collection = Collection().missingRemoval(100..<101)
    let cluster = LaggingCluster(before)
    #expect(!refusal(try cluster.repair(choice)).contains("--conflicts"))
    #expect(cluster.collection.replicas == before.replicas)
  }

  // MARK: With one

  @Test func `An object that all replicas hold is written by a PUT alone`() throws {
    let cluster = LaggingCluster(Collection().missingRemoval(100..<103))
    try cluster.repair(trusting: [0, 1]).fill()
    #expect(cluster.collection.isCorrect)
    #expect(!cluster.urls.contains { $0.contains("/batch/") })
  }

  @Test func `A refused batch of references revives no deleted object`() throws {
    var before: Collection = Collection().lagging(.delete, 100..<103)
    before.addReference(from: 100..<103, latest: 2)
    let cluster = LaggingCluster(before)
    try cluster.repair(trusting: [0, 1]).fill()
    #expect(cluster.collection.isCorrect)
  }

  @Test(arguments: ReplicatedCollection.Change.allCases)
  func `A change at ONE stays open while the trusted nodes disagree`(
    change: ReplicatedCollection.Change
  ) throws {
    var before: Collection = Collection().lagging(.write, 0..<0)
    before.apply(change, to: [100], onlyOn: 0)
    let cluster = LaggingCluster(before)
    #expect(refusal(try cluster.repair(trusting: [0, 1])).contains("disagree about 1 object;"))
    #expect(cluster.collection.replicas == before.replicas)
    try cluster.repair(trusting: [0]).fill()
    #expect(cluster.collection.isCorrect)
  }

  @Test func `A trusted node that never had the object decides nothing`() throws {
    var before: Collection = Collection().rewriting(100..<105)
    before.replicas[1] = [:]
    let cluster = LaggingCluster(before)
    #expect(refusal(try cluster.repair(trusting: [1])).contains("disagree about 5 objects"))
    #expect(cluster.collection.replicas == before.replicas)
  }

  @Test func `A node in the index outranks the option`() throws {
    var before: Collection = Collection().missingRemoval(100..<102)
    before.apply(.write, to: [100], onlyOn: 2)
    let cluster = LaggingCluster(before)
    try? cluster.repair().fill()
    let path = "weaviate-conflicts-1/index.tsv"
    let index: String = try #require(cluster.host.read(path))
    cluster.host.write(index.replacing("?", with: "weaviate-3", maxReplacements: 1), to: path)
    try cluster.repair(trusting: [0, 1]).fill()
    #expect(cluster.collection.isCorrect)
  }

  @Test func `An object that refers to an open conflict is not written`() throws {
    var before: Collection = Collection().missingRemoval(100..<101)
    before.addReference(from: [100], to: 110, latest: 0)
    before.addReference(from: [100], to: 111, latest: 2)
    before.apply(.write, to: [110], onlyOn: 0)
    let cluster = LaggingCluster(before)
    #expect(refusal(try cluster.repair(trusting: [0, 1])).contains("disagree about 2 objects"))
    #expect(cluster.collection.replicas == before.replicas)
  }

  @Test func `A PUT that fails after its read has spread a stale copy is sent again`() throws {
    var before: Collection = Collection().missingRemoval(100..<101)
    before.addReference(from: [100], latest: 2)
    let cluster = LaggingCluster(before)
    cluster.fault.withLock { fault in
      fault = { [unowned cluster] request in
        guard request.method == .put, request.url.contains("/objects/") else { return nil }
        cluster.change { $0.repair(100) }
        return Collection.failure(500, "the vectorizer is down")
      }
    }
    #expect(refusal(try cluster.repair(trusting: [0])).contains("could not be written as saved"))
    #expect(throws: RepairError.self) { try cluster.repair().verify(orphans: false, lost: []) }
    cluster.fault.withLock { $0 = { _ in nil } }
    try cluster.repair().fill()
    #expect(cluster.collection.isCorrect)
  }
}
