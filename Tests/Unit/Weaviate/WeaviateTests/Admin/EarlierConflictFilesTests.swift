import Synchronization
import Testing

@testable import WeaviateAdmin

/// Folders and journals as release a3a795b2d wrote them; only the project's name is changed.
struct EarlierConflictFilesTests {
  private typealias Collection = ReplicatedCollection

  private static let objects: String = """
    {"class":"Article","creationTimeUnix":1,"id":"10000000-0000-4000-8000-000000000000","lastUpdateTimeUnix":1,\
    "properties":{"see":[{"beacon":"weaviate://localhost/Article/10100000-0000-4000-8000-000000000000",\
    "href":"/v1/objects/Article/10100000-0000-4000-8000-000000000000"}],"value":1},"vector":[100],"vectorWeights":null}
    {"class":"Article","creationTimeUnix":2,"id":"10100000-0000-4000-8000-000000000000","lastUpdateTimeUnix":2,\
    "properties":{"value":2},"vector":[101],"vectorWeights":null}
    {"class":"Article","creationTimeUnix":3,"id":"10200000-0000-4000-8000-000000000000","lastUpdateTimeUnix":3,\
    "properties":{"value":3},"vector":[102],"vectorWeights":null}

    """

  /// The user has marked its last row.
  private static let index: String = """
    decision\tcollection\ttenant\tid\theld by\tdeleted on\tlast write\tlast delete\tproposal
    ?\tArticle\t-\t10000000-0000-4000-8000-000000000000\tweaviate-3\tweaviate-1,weaviate-2\t\
    1970-01-01T00:00:00.001Z\tunknown\tdelete
    ?\tArticle\t-\t10100000-0000-4000-8000-000000000000\tweaviate-3\tweaviate-1,weaviate-2\t\
    1970-01-01T00:00:00.002Z\tunknown\tdelete
    delete\tArticle\t-\t10200000-0000-4000-8000-000000000000\tweaviate-3\tweaviate-1,weaviate-2\t\
    1970-01-01T00:00:00.003Z\tunknown\tdelete

    """

  private static func journal(isDisputed: Bool, rewriting folder: String?) -> String {
    """
    {"accepted":[],"access":{},"alreadyOnVolume":[],"apart":false,"arrivedIDs":{},"aside":[],"awaited":[],\
    "awaitsAccess":false,"awaitsProtection":false,"clients":{},"compressed":[],"copiedAgain":{},"deletedIDs":{},\
    "deletedSince":{},"deletionStrategies":{\(isDisputed ? #""Article":"TimeBasedResolution""# : "")},\
    "disputed":[\(isDisputed ? #""Article""# : "")],"doubtfulLosses":[],"ended":null,"format":1,"generation":1,\
    "guessedSettings":[],"keptDeleted":[],"left":[],"losses":[],"pausesReplication":false,"read":[],"rebuilding":[],\
    "renewsClients":false,"restored":[],"revision":1799532210093,\
    "rewrittenFolder":\(folder.map { "\"\($0)\"" } ?? "null"),"schemas":{},"shards":[],"shared":false,\
    "stage":"none","switchedOn":[],"uncheckedTenants":{},"unmended":{},"verifiedLosses":[],"voters":[]}

    """
  }

  private let folder = "weaviate-conflicts-1"
  private let saved: [Int: Collection.Content] = [
    100: .init(value: 1, vector: 100, references: [101]), 101: .init(value: 2, vector: 101),
    102: .init(value: 3, vector: 102),
  ]

  private func keys(_ ids: Int...) -> String {
    ids.map { "Article\t-\t\(Collection.uuid($0))\n" }.joined()
  }

  private func cluster(
    _ replicas: [[Int: Collection.Entry]], folder: String, _ files: [String: String],
    journal: String
  ) throws -> LaggingCluster {
    let cluster = LaggingCluster(
      Collection(release: .v27, strategy: Collection.manual, replicas: replicas, clock: 60))
    cluster.host.write("*\n", to: "\(folder)/.gitignore")
    for (name, text) in files { cluster.host.write(text, to: "\(folder)/\(name)") }
    cluster.host.write(journal, to: try cluster.repair().journalPath)
    return cluster
  }

  /// The third node holds what the others have deleted, and the question is open.
  private func asked(rewriting: Bool = false) throws -> LaggingCluster {
    let deleted: [Int: Collection.Entry] = saved.mapValues { _ in .deleted(time: nil) }
    return try cluster(
      [deleted, deleted, saved.mapValues { .object(time: $0.value, $0) }], folder: folder,
      ["index.tsv": Self.index, "objects-1.jsonl": Self.objects, "open.tsv": keys(100, 101, 102)],
      journal: Self.journal(isDisputed: true, rewriting: rewriting ? folder : nil))
  }

  /// The run has deleted 102, and has written the others without their references.
  private var interrupted: [Int: Collection.Entry] {
    [
      100: .object(time: 50, .init(value: 1, vector: 100)),
      101: .object(time: 50, .init(value: 2, vector: 101)), 102: .deleted(time: nil),
    ]
  }

  private func expectFinished(_ cluster: LaggingCluster) throws {
    let kept: [Int: Collection.Content] = saved.filter { $0.key != 102 }
    #expect(cluster.collection.replicas.allSatisfy { $0.compactMapValues(\.content) == kept })
    #expect(try !cluster.repair().journal().hasUnfinishedCheck)
    #expect(!cluster.host.printed.contains("your decision"))
  }

  @Test func `An open question is answered, and its mark counts`() throws {
    let cluster: LaggingCluster = try asked()
    try cluster.repair(.keep).readRepair()
    try expectFinished(cluster)
    #expect(cluster.collection.strategy == Collection.timeBased)
  }

  @Test func `An interrupted run gets its references, and what it has deleted returns`() throws {
    let files: [String: String] = [
      "index.tsv": Self.index, "objects-1.jsonl": Self.objects, "open.tsv": keys(100, 101),
      "deleted.tsv": keys(102),
    ]
    let cluster: LaggingCluster = try cluster(
      [interrupted, interrupted, interrupted], folder: folder, files,
      journal: Self.journal(isDisputed: true, rewriting: folder))
    try cluster.repair().readRepair()
    try expectFinished(cluster)
    try cluster.repair().restoreObjects(from: folder)
    #expect(cluster.collection.replicas.allSatisfy { $0.compactMapValues(\.content) == saved })
  }

  @Test func `An interrupted run decides no conflict that it had not written`() throws {
    let cluster: LaggingCluster = try asked(rewriting: true)
    #expect(throws: RepairError.self) { try cluster.repair().readRepair() }
    #expect(cluster.collection.isConflict(100) && cluster.collection.isConflict(101))
  }

  @Test func `An interrupted completion of partial objects is finished`() throws {
    let folder = "weaviate-whole-objects-1"
    let cluster: LaggingCluster = try cluster(
      [interrupted, interrupted, interrupted], folder: folder,
      ["objects-1.jsonl": Self.objects.prefix { $0 != "\n" } + "\n"],
      journal: Self.journal(isDisputed: false, rewriting: folder))
    try cluster.repair().fill()
    try expectFinished(cluster)
  }
}
