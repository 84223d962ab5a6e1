import Synchronization
import Testing

@testable import Weaviate
@testable import WeaviateAdmin

struct MissedDeleteTests {
  private typealias Collection = ReplicatedCollection

  private func failure(_ work: () throws -> Void) -> String {
    #expect(throws: RepairError.self, performing: work).debugDescription
  }

  // MARK: Asking the replicas

  @Test func `A real answer tells deleted objects from those that a replica never had`() {
    let body: String = """
      [{"ID":"3ae3","Version":0,"UpdateTime":1799079241280,"Err":"","Deleted":true},
      {"ID":"ac6f","Version":0,"UpdateTime":0,"Err":"","Deleted":true},
      {"ID":"a791","Version":0,"UpdateTime":1799079240432,"Err":"","Deleted":false},
      {"ID":"3140","Version":0,"UpdateTime":0,"Err":"","Deleted":false}]
      """
    let expected: [ReplicaDigest] = [
      .deleted(time: 1_799_079_241_280), .deleted(time: 0), .held(time: 1_799_079_240_432),
      .neverHeld,
    ]
    #expect(
      ReplicaDigest.all(in: Array(body.utf8), for: ["3ae3", "ac6f", "a791", "3140"]) == expected)
  }

  @Test(arguments: ["[]", "{}", #"[{"ID":"a","UpdateTime":0,"Err":"closed","Deleted":false}]"#])
  func `An incomplete answer is none`(body: String) {
    #expect(ReplicaDigest.all(in: Array(body.utf8), for: ["a"]) == nil)
  }

  @Test(arguments: [0, 401, 500])
  func `Replicas that cannot be asked are not repaired`(status: Int) {
    let before: Collection = Collection().lagging(.batchDelete, 100..<103)
    let cluster = LaggingCluster(before)
    cluster.fault.withLock {
      $0 = { $0.url.contains(":7102/") ? HTTPResponse(status: status) : nil }
    }
    #expect(failure { try cluster.repair(.delete).fill() }.contains("port 7947 of weaviate-2"))
    #expect(cluster.collection.replicas == before.replicas)
    #expect(!cluster.collection.isAsync)
  }

  @Test func `Only the data port gets the password of the cluster`() throws {
    let login = ["CLUSTER_BASIC_AUTH_USERNAME": "u", "CLUSTER_BASIC_AUTH_PASSWORD": "p"]
    let cluster = LaggingCluster(Collection().lagging(.write, 130..<132), variables: login)
    try cluster.repair().readRepair()
    let sent: [HTTPRequest] = cluster.requests.withLock { $0 }
    #expect(
      sent.filter { $0.basicCredentials == "u:p" } == sent.filter { $0.url.contains("_digest") })
    let request: HTTPRequest = try #require(sent.first { $0.basicCredentials != nil })
    let bytes: [UInt8] = HTTPExchange.bytes(of: request, to: try #require(WebAddress(request.url)))
    #expect(String(decoding: bytes, as: UTF8.self).contains("Authorization: Basic dTpw"))
  }

  @Test(arguments: ["?consistency_level=ALL", "?consistency_level=QUORUM", ""])
  func `No other code of a repair can read above ONE`(query: String) throws {
    let cluster = LaggingCluster(Collection().lagging(.batchDelete, 100..<101))
    let repair: ClusterRepair = try cluster.repair()
    let path: String = "/v1/objects/Article/\(Collection.uuid(100))\(query)"
    #expect(throws: RepairError.self) { try repair.send(repair.nodes[0], path) }
    #expect(cluster.urls == [])
  }

  // MARK: The question

  @Test func `Without a choice, conflicts are saved once and left as they are`() {
    let before: Collection = Collection().lagging(.batchDelete, 100..<103)
    let cluster = LaggingCluster(before)
    for _ in 0..<2 {
      #expect(failure { try cluster.repair().fill() }.contains("--conflicts delete"))
    }
    #expect(cluster.host.read("weaviate-conflicts-1/objects-1.jsonl")?.lines.count == 3)
    #expect(cluster.host.entries(of: "weaviate-conflicts-2") == [])
    #expect(cluster.collection.replicas == before.replicas)
    #expect(cluster.collection.strategy == Collection.manual)
  }

  @Test func `A group names its tenant, replicas, time and an id`() {
    let empty = Collection(hasTenants: true, clock: 1_799_079_241_000)
    let cluster = LaggingCluster(empty.lagging(.batchDelete, 100..<103))
    try? cluster.repair().readRepair()
    let lines: String = """
        Article, tenant a: 3 objects, such as \(Collection.uuid(100))
          held by weaviate-3, written 2027-01-04 16:14:01 UTC
          deleted on weaviate-1, weaviate-2
      """
    #expect(cluster.host.printed.contains(lines), "\(cluster.host.printed)")
  }

  @Test func `One answer decides all groups, and a mistyped one is asked again`() throws {
    let lag = Collection(factor: 2).lagging(.batchDelete, 101..<102).rewriting(104..<105)
    let cluster = LaggingCluster(lag)
    cluster.type("yes", "", "majority", "weaviate-1,weaviate-9", "weaviate-2, weaviate-1 ")
    try cluster.repair().readRepair()
    #expect(cluster.collection.isCorrect)
  }

  @Test func `A skipped question changes nothing`() {
    let lag: Collection = Collection().lagging(.batchDelete, 101..<102)
    let cluster = LaggingCluster(lag)
    cluster.type("skip", "delete")
    #expect(throws: RepairError.self) { try cluster.repair().readRepair() }
    #expect(cluster.collection.replicas == lag.replicas)
  }

  @Test func `A mark in the index decides about one object`() throws {
    let cluster = LaggingCluster(Collection().lagging(.batchDelete, 100..<102))
    try? cluster.repair().readRepair()
    let path = "weaviate-conflicts-1/index.tsv"
    let index: String = try #require(cluster.host.read(path))
    cluster.host.write(index.replacing("?", with: "keep", maxReplacements: 1), to: path)
    try cluster.repair(.delete).readRepair()
    #expect(cluster.collection.replicas.allSatisfy { $0[100]?.content != nil })
    #expect(cluster.collection.replicas.allSatisfy { $0[101]?.content == nil })
  }

  @Test(arguments: [true, false])
  func `An object may expire while the question is open, but not change`(expires: Bool) throws {
    let cluster = LaggingCluster(Collection().lagging(.batchDelete, 100..<103))
    cluster.host.user.withLock { user in
      user = { [unowned cluster] _ in
        cluster.change { $0.apply(expires ? .delete : .write, to: [101]) }
        return "delete"
      }
    }
    let hasPassed: Bool = (try? cluster.repair().readRepair()) != nil
    #expect(hasPassed == expires)
    #expect(cluster.collection.isCorrect == expires)
    #expect(cluster.collection.replicas[2][101]?.content == cluster.collection.acknowledged[101])
  }

  @Test(arguments: [true, false])
  func `Objects that vanish before an answer are named with their way back`(vanishes: Bool) throws {
    let cluster = LaggingCluster(Collection().lagging(.batchDelete, 100..<103))
    #expect(throws: RepairError.self) { try cluster.repair().readRepair() }
    if vanishes { cluster.change { $0.apply(.delete, to: [101]) } }
    try cluster.repair(.delete).readRepair()
    let advice = "`logtriage cluster fill --yes --restore weaviate-conflicts-1` writes"
    func isNamed() throws -> Bool {
      try cluster.repair().verify(orphans: false, lost: []).line.contains(advice)
    }
    #expect(cluster.host.printed.contains(advice) == vanishes)
    #expect(try isNamed() == vanishes)
    try cluster.repair().restoreObjects(from: "weaviate-conflicts-1")
    #expect(try !isNamed())
  }

  // MARK: Deleting

  @Test(arguments: [Collection.Change.delete, .batchDelete], [true, false])
  func `A resolved delete has one time on all replicas`(
    change: ReplicatedCollection.Change, hasTenants: Bool
  ) throws {
    let empty = Collection(strategy: Collection.manual, hasTenants: hasTenants)
    let before: Collection = empty.lagging(change, 100..<103)
    let cluster = LaggingCluster(before)
    try cluster.repair(trusting: [0, 1]).readRepair()
    #expect(cluster.collection.replicas.allSatisfy { $0 == before.replicas[0] })
  }

  @Test func `An object that the filter misses is deleted by its id`() throws {
    let cluster = LaggingCluster(Collection().lagging(.delete, 100..<101))
    let none = HTTPResponse(status: 200, body: Array(#"{"results":{"successful":0}}"#.utf8))
    cluster.fault.withLock { $0 = { $0.url.contains("/batch/objects") ? none : nil } }
    try cluster.repair(trusting: [0, 1]).readRepair()
    #expect(cluster.collection.isCorrect)
  }

  // MARK: Keeping

  @Test(arguments: ReplicatedCollection.Release.allCases, [true, false])
  func `A kept object has its centroid`(release: ReplicatedCollection.Release, isNamed: Bool) throws
  {
    let empty = Collection(release: release, hasNamedVectors: isNamed, hasCentroid: true)
    let before: Collection = empty.lagging(.delete, 100..<103)
    let cluster = LaggingCluster(before)
    try cluster.repair(.keep).readRepair()
    let saved: Collection.Content = try #require(before.replicas[2][100]?.content)
    #expect(saved.vector != nil)
    #expect(cluster.collection.replicas.allSatisfy { $0[100]?.content == saved })
  }

  @Test(arguments: [true, false])
  func `An object whose holders differ is kept only in the trusted version`(trusts: Bool) {
    var before: Collection = Collection().rewriting(100..<101)
    before.replicas[0][100] = .object(time: before.clock, .init(value: before.clock))
    let cluster = LaggingCluster(before)
    try? cluster.repair(.keep, trusting: trusts ? [1] : []).readRepair()
    #expect(trusts ? cluster.collection.isCorrect : cluster.collection.replicas == before.replicas)
  }

  @Test func `A centroid that is computed anew is announced, and no failure`() throws {
    var before: Collection = Collection(hasCentroid: true).lagging(.delete, 100..<101)
    before.replicas[2][100] = .object(
      time: 1, .init(value: 1, vector: 5, references: [Collection.item]))
    let cluster = LaggingCluster(before)
    try cluster.repair(.keep).readRepair()
    #expect(cluster.host.printed.contains("its centroid is always computed anew"))
    #expect(cluster.collection.replicas.allSatisfy { $0[100]?.content?.vector == Collection.item })
  }

  @Test func `Kept objects of a tenant keep their references to each other`() throws {
    var before: Collection = Collection(hasTenants: true).lagging(.write, 0..<0)
    before.apply(.write, to: 100..<103, references: [110])
    let kept: [Int: Collection.Content] = before.acknowledged
    before.apply(.delete, to: 100..<103, without: 2)
    before.apply(.batchDelete, to: [110], without: 2)
    let cluster = LaggingCluster(before)
    try cluster.repair(.keep).readRepair()
    #expect(cluster.collection.replicas.allSatisfy { $0.compactMapValues(\.content) == kept })
    #expect(!cluster.host.printed.contains("without your decision"))
  }

  @Test func `A write that the server only claims fails the command`() {
    let cluster = LaggingCluster(Collection().lagging(.delete, 100..<101))
    let claim = HTTPResponse(status: 200, body: Array(#"[{"result":{"status":"SUCCESS"}}]"#.utf8))
    cluster.fault.withLock { $0 = { $0.url.hasSuffix("=ALL") ? claim : nil } }
    #expect(failure { try cluster.repair(.keep).readRepair() }.contains("not be written as saved"))
  }

  @Test(arguments: ReplicatedCollection.Release.allCases)
  func `An object with a later delete is kept too`(release: ReplicatedCollection.Release) throws {
    let before: Collection = Collection(release: release).lagging(.delete, 100..<101)
    let cluster = LaggingCluster(before)
    try cluster.repair(.keep).readRepair()
    let saved: Collection.Content? = before.replicas[2][100]?.content
    #expect(cluster.collection.replicas.allSatisfy { $0[100]?.content == saved })
  }

  @Test(arguments: ReplicatedCollection.Release.allCases)
  func `No server gets a temporary automatic strategy`(release: ReplicatedCollection.Release) throws
  {
    let empty = Collection(release: release, strategy: Collection.manual)
    let cluster = LaggingCluster(empty.rewriting(100..<103, references: [101, 140]))
    try cluster.repair(.keep).readRepair()
    #expect(cluster.collection.isCorrect)
    #expect(cluster.collection.earlierStrategies == [])
  }

  @Test func `References that an interrupted run has not written are added by the next`() throws {
    let cluster = LaggingCluster(Collection(release: .v27).rewriting(100..<103, references: [101]))
    cluster.fault.withLock {
      $0 = { $0.method == .put && $0.url.contains("/objects/") ? HTTPResponse(status: 0) : nil }
    }
    #expect(throws: RepairError.self) { try cluster.repair(.keep).readRepair() }
    #expect(throws: RepairError.self) { try cluster.repair().requireNoUnfinishedRewrite() }
    cluster.fault.withLock { $0 = { _ in nil } }
    try cluster.repair().readRepair()
    #expect(cluster.collection.isCorrect)
  }

  @Test(arguments: ConflictChoice.allCases)
  func `An object with a blobHash can be deleted, but not kept`(choice: ConflictChoice) {
    let before = Collection(release: .v39, hasHashes: true).lagging(.batchDelete, 100..<101)
    let cluster = LaggingCluster(before)
    try? cluster.repair(choice).readRepair()
    #expect(cluster.host.printed.contains("would lose a blobHash") == (choice == .keep))
    #expect(
      choice == .keep
        ? cluster.collection.replicas == before.replicas : cluster.collection.isCorrect)
  }

  // MARK: Strategies

  @Test func `No automatic strategy applies before the inactive tenants are checked`() throws {
    let cluster = LaggingCluster(Collection(hasTenants: true).rewriting(100..<103))
    try cluster.repair(.keep).readRepair()
    try cluster.repair().restoreDeletionStrategies()
    #expect(cluster.collection.isCorrect)
    #expect(cluster.collection.earlierStrategies == [Collection.timeBased])
    #expect(cluster.host.printed.contains("the inactive tenants of Article (b) are not checked"))
    cluster.change { $0.isSecondTenantActive = true }
    try cluster.repair().readRepair()
    #expect(cluster.collection.strategy == Collection.timeBased)
  }

  @Test(arguments: [true, false])
  func `Active tenants without conflicts prove nothing about an inactive one`(isActive: Bool) throws
  {
    let cluster = LaggingCluster(Collection(hasTenants: true).lagging(.write, 130..<133))
    cluster.change { $0.isSecondTenantActive = isActive }
    try cluster.repair().readRepair()
    #expect(cluster.collection.strategy == (isActive ? Collection.timeBased : Collection.manual))
    #expect(try !cluster.repair().journal().hasUncheckedCollection)
  }

  @Test func `The check at the end of a start leaves inactive tenants protected`() throws {
    let cluster = LaggingCluster(Collection(hasTenants: true).lagging(.write, 0..<0))
    cluster.fault.withLock { $0 = { $0.url.contains(":3/") ? HTTPResponse(status: 0) : nil } }
    let repair: ClusterRepair = try cluster.repair()
    try repair.protectFromMissedDeletes(starting: repair.nodes)
    cluster.fault.withLock { $0 = { _ in nil } }
    try repair.restoreDeletionStrategies()
    #expect(cluster.collection.strategy == Collection.manual)
    #expect(try repair.journal().uncheckedTenants == ["Article": ["b"]])
  }

  @Test(arguments: [true, false])
  func `A collection is protected before a stopped node starts`(isStopped: Bool) throws {
    let empty = Collection(release: .v39, isAsync: true)
    let cluster = LaggingCluster(empty.lagging(.batchDelete, isStopped ? 100..<105 : 0..<0))
    cluster.fault.withLock { fault in
      fault = { isStopped && $0.url.contains(":3/") ? HTTPResponse(status: 0) : nil }
    }
    let repair: ClusterRepair = try cluster.repair(trusting: [0, 1])
    try repair.protectFromMissedDeletes(starting: repair.nodes)
    #expect((cluster.collection.strategy == Collection.manual) == isStopped)
    cluster.fault.withLock { $0 = { _ in nil } }
    cluster.change { $0.propagate() }
    try repair.fill()
    #expect(cluster.collection.isCorrect)
    #expect(cluster.collection.strategy == Collection.timeBased)
  }

  @Test func `The protection stays while a node cannot be checked`() throws {
    let cluster = LaggingCluster(Collection(isAsync: true).lagging(.batchDelete, 100..<105))
    cluster.fault.withLock { $0 = { $0.url.contains(":3/") ? HTTPResponse(status: 0) : nil } }
    let repair: ClusterRepair = try cluster.repair(trusting: [0, 1])
    try repair.protectFromMissedDeletes(starting: repair.nodes)
    try repair.fill()
    #expect(cluster.collection.strategy == Collection.manual)
  }

  @Test func `The protection stays while a node that is not ready lists the same ids`() throws {
    let cluster = LaggingCluster(Collection().lagging(.write, 100..<101))
    cluster.fault.withLock { fault in
      fault = { $0.url.contains(":3/v1/.well-known") ? HTTPResponse(status: 503) : nil }
    }
    let repair: ClusterRepair = try cluster.repair()
    try repair.protectFromMissedDeletes(starting: repair.nodes)
    try repair.fill()
    #expect(cluster.collection.strategy == Collection.manual)
  }

  @Test(arguments: [Collection.timeBased, "DeleteOnConflict"])
  func `A key that may not change the schema deletes nothing, and leaves no note`(strategy: String)
    throws
  {
    let before = Collection(strategy: strategy).lagging(.delete, 100..<103).rewriting(104..<105)
    let cluster = LaggingCluster(before, variables: ["AUTHORIZATION_RBAC_ENABLED": "true"])
    cluster.fault.withLock { $0 = { $0.method == .put ? HTTPResponse(status: 403) : nil } }
    #expect(failure { try cluster.repair(trusting: [0, 1]).readRepair() }.contains("keyRefused"))
    #expect(cluster.collection.replicas == before.replicas)
    #expect(try cluster.repair().journal().deletionStrategyNote == nil)
  }

  @Test func `The journal of an earlier release is finished`() throws {
    let cluster = LaggingCluster(Collection().lagging(.batchDelete, 100..<103))
    let repair: ClusterRepair = try cluster.repair(trusting: [0, 1])
    cluster.host.write(
      #"{"clients":{},"deletionStrategies":{"Article":"DeleteOnConflict"},"format":1,"#
        + #""revision":5,"schemas":{},"shards":[],"stage":"none"}"#, to: repair.journalPath)
    try repair.readRepair()
    #expect(cluster.collection.isCorrect)
    #expect(cluster.collection.strategy == "DeleteOnConflict")
  }
}
