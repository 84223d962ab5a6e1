import Synchronization
import Testing

@testable import WeaviateAdmin

struct RestoreTests {
  private let folder = "weaviate-conflicts-1"

  /// A cluster in which the repair has deleted 100 to 102, which refer to each other and to 140.
  private func afterDeletion(_ empty: ReplicatedCollection = ReplicatedCollection()) throws
    -> LaggingCluster
  {
    let cluster = LaggingCluster(empty.rewriting(100..<103, references: [101, 140]))
    try cluster.repair(.delete).readRepair()
    try #require(cluster.collection.listingIsEmpty)
    return cluster
  }

  @Test(arguments: ReplicatedCollection.Release.allCases)
  func `Objects return with their vectors and references`(release: ReplicatedCollection.Release)
    throws
  {
    let cluster = try afterDeletion(ReplicatedCollection(release: release, hasNamedVectors: true))
    for _ in 0..<2 { try cluster.repair().restoreObjects(from: folder) }
    #expect(cluster.collection.isCorrect)
  }

  @Test(arguments: ReplicatedCollection.Release.allCases, [true, false])
  func `A centroid returns, or else the command warns`(
    release: ReplicatedCollection.Release, hasAllTargets: Bool
  ) throws {
    let empty = ReplicatedCollection(release: release, hasCentroid: true)
    let targets: [Int] = hasAllTargets ? [] : [ReplicatedCollection.item, 140]
    let cluster = LaggingCluster(empty.rewriting(100..<103, references: targets))
    try cluster.repair(.delete).readRepair()
    try cluster.repair().restoreObjects(from: folder)
    #expect(cluster.host.printed.contains("refuses references to missing") == !hasAllTargets)
    #expect(cluster.collection.isCorrect == hasAllTargets)
  }

  @Test func `An object returns although its deletion times differ`() throws {
    let cluster = try afterDeletion(ReplicatedCollection(strategy: ReplicatedCollection.manual))
    cluster.change { $0.replicas[0][100] = .deleted(time: 5) }
    try cluster.repair().restoreObjects(from: folder)
    #expect(cluster.collection.isCorrect)
  }

  @Test func `Nothing is restored without confirmation`() throws {
    let cluster = try afterDeletion()
    #expect(throws: RepairError.self) {
      try cluster.repair(isConfirmed: false).restoreObjects(from: folder)
    }
    #expect(cluster.collection.listingIsEmpty)
  }

  @Test func `A later write stays`() throws {
    let cluster = try afterDeletion()
    cluster.change { $0.apply(.write, to: [100]) }
    try cluster.repair().restoreObjects(from: folder)
    #expect(cluster.collection.isCorrect)
    #expect(cluster.host.printed.contains("restored 2 objects, and skipped 1 that exist"))
  }

  @Test func `A kept object that a client has deleted since stays deleted`() throws {
    let empty = ReplicatedCollection(strategy: ReplicatedCollection.manual)
    let lag: ReplicatedCollection = empty.lagging(.batchDelete, 100..<101).rewriting(104..<105)
    let cluster = LaggingCluster(lag)
    try cluster.repair(trusting: [0, 1]).readRepair()
    cluster.change { $0.apply(.delete, to: [104]) }
    try cluster.repair().restoreObjects(from: folder)
    #expect(cluster.collection.replicas.allSatisfy { $0[100]?.content != nil })
    #expect(cluster.collection.replicas.allSatisfy { $0[104]?.content == nil })
  }

  @Test func `An object of a tenant loses only its references to missing objects`() throws {
    let cluster = try afterDeletion(ReplicatedCollection(hasTenants: true))
    try cluster.repair().restoreObjects(from: folder)
    #expect(cluster.host.printed.contains("refuses references to missing objects in 3 objects"))
    #expect(cluster.collection.replicas.allSatisfy { $0[100]?.content?.references == [101] })
  }

  @Test(arguments: [nil, ReplicatedCollection.Change.write, .delete])
  func `An overwritten version returns, unless the object has changed since`(
    change: ReplicatedCollection.Change?
  ) throws {
    let cluster = LaggingCluster(ReplicatedCollection().missingRemoval(100..<103))
    try cluster.repair(trusting: [2]).readRepair()
    try #require(cluster.collection.replicas[0][100]?.content?.extra != nil)
    if let change { cluster.change { $0.apply(change, to: [101]) } }
    try cluster.repair().restoreObjects(from: folder)
    #expect(cluster.collection.isCorrect)
  }

  @Test(arguments: [true, false])
  func `The versions of trusted nodes return after the server has decided`(trusts: Bool) throws {
    var before: ReplicatedCollection = ReplicatedCollection().missingRemoval(100..<103)
    before.addReference(from: 100..<103, latest: 2)
    let cluster = LaggingCluster(before)
    try? cluster.repair().readRepair()
    cluster.change { for id in 100..<103 { $0.repair(id) } }
    try cluster.repair().readRepair()
    #expect(cluster.host.printed.contains("--restore \(folder) --trust SERVICES"))
    try cluster.repair(trusting: trusts ? [0] : []).restoreObjects(from: folder)
    #expect(cluster.collection.isCorrect == trusts)
  }

  @Test func `A blobHash is announced and left out, instead of being hashed again`() throws {
    let cluster = try afterDeletion(ReplicatedCollection(hasHashes: true))
    try cluster.repair().restoreObjects(from: folder)
    #expect(cluster.host.printed.contains("and lack the blobHash in file"))
    #expect(
      cluster.collection.replicas[0].values.compactMap(\.content).map(\.hash) == [nil, nil, nil])
  }

  @Test(arguments: ["old-conflicts-1", "old-conflicts-1/minority-1.jsonl"])
  func `The saved conflicts of an earlier release are restored`(path: String) throws {
    let cluster = LaggingCluster(ReplicatedCollection())
    let beacon: String = "Article/\(ReplicatedCollection.uuid(140))"
    cluster.host.write(
      """
      {"class":"Article","creationTimeUnix":1799076178583,"id":"\(ReplicatedCollection.uuid(100))",\
      "lastUpdateTimeUnix":1799076178583,"properties":{"see":[{"beacon":"weaviate://localhost/\(beacon)",\
      "href":"/v1/objects/\(beacon)"}],"text":"a\u{85}b","value":7},"vector":[8],"vectorWeights":null}

      """, to: "old-conflicts-1/minority-1.jsonl")
    try cluster.repair().restoreObjects(from: path)
    let saved = ReplicatedCollection.Content(
      value: 7, vector: 8, references: [140], text: "a\u{85}b")
    #expect(cluster.collection.replicas.allSatisfy { $0[100]?.content == saved })
  }

  @Test(arguments: [nil, "{", #"{"class":"Gone","id":"10000000-0000-4000-8000-000000000000"}"#])
  func `A missing or damaged file writes nothing`(text: String?) {
    let cluster = LaggingCluster(ReplicatedCollection())
    if let text { cluster.host.write(text, to: "saved.jsonl") }
    #expect(throws: RepairError.self) { try cluster.repair().restoreObjects(from: "saved.jsonl") }
    #expect(!cluster.urls.contains { $0.contains("/batch/") })
  }
}

extension ReplicatedCollection {
  fileprivate var listingIsEmpty: Bool {
    replicas.allSatisfy { $0.compactMapValues(\.content).isEmpty }
  }
}
