import Synchronization
import Testing

@testable import Weaviate
@testable import WeaviateAdmin

/// Clients stay stopped whenever their reads could decide a conflict, and no longer.
struct HeldClientTests {
  private typealias Collection = ReplicatedCollection

  /// The third node is down, and has missed batch deletes.
  private func project(_ empty: Collection) -> LaggingProject {
    LaggingProject(empty.lagging(.batchDelete, 100..<105), ends: [3: 10])
  }

  @Test(arguments: ReplicatedCollection.Release.allCases, [true, false])
  func `A node starts beside clients only if the manual strategy is in force`(
    release: ReplicatedCollection.Release, isWhole: Bool
  ) throws {
    let project: LaggingProject = project(Collection(release: release))
    try project.up(isWhole: isWhole)
    #expect(project.isClientRunning == (release != .v27))
    #expect(project.events.contains("stop app") == (release == .v27))
    #expect(project.cluster.collection.isConflict(100))
  }

  @Test func `An old node with async replication starts as without a quorum`() throws {
    let project: LaggingProject = project(Collection(release: .v27, isAsync: true))
    try project.up()
    #expect(project.events.contains("up 1 2 3 with the switch"))
    #expect(project.cluster.collection.isConflict(100))
  }

  @Test(arguments: ReplicatedCollection.Release.allCases)
  func `Only the clients of old nodes wait for an answer`(release: ReplicatedCollection.Release)
    throws
  {
    let project: LaggingProject = project(Collection(release: release))
    try project.up()
    #expect(throws: RepairError.self) { try project.cluster.repair().readRepair() }
    #expect(project.isClientRunning == (release != .v27))
    try project.cluster.repair(.delete).readRepair()
    #expect(project.isClientRunning)
    #expect(project.cluster.collection.isCorrect)
  }

  @Test(arguments: [true, false])
  func `Clients wait for an answer if a read would spread a stale copy`(isNewest: Bool) throws {
    var collection: Collection = Collection().missingRemoval(100..<103)
    if isNewest { collection.addReference(from: 100..<103, latest: 2) }
    let project = LaggingProject(collection, ends: [:])
    #expect(throws: RepairError.self) { try project.cluster.repair().readRepair() }
    #expect(project.isClientRunning == !isNewest)
    try project.cluster.repair(trusting: [0, 1]).readRepair()
    #expect(project.isClientRunning && project.cluster.collection.isCorrect)
  }

  @Test func `A failure says what the clients wait for, and not how to start them`() throws {
    let project: LaggingProject = project(Collection(release: .v27))
    try project.up()
    project.cluster.host.lines.withLock { $0 = [] }
    try project.cluster.repair().logStoppedClients()
    let printed: String = project.cluster.host.printed
    #expect(printed.contains("(app) stay stopped until conflicts in Article are resolved"))
    #expect(!printed.contains("docker"))
  }

  @Test func `Clients stay stopped if the strategy cannot be changed`() throws {
    let project = LaggingProject(Collection().lagging(.batchDelete, 100..<105), ends: [:])
    project.cluster.fault.withLock { $0 = { $0.method == .put ? HTTPResponse(status: 500) : nil } }
    #expect(throws: RepairError.self) { try project.cluster.repair(.delete).readRepair() }
    #expect(project.events == ["stop app"])
  }

  @Test func `No node starts if the schema cannot be read`() throws {
    let project: LaggingProject = project(Collection())
    project.cluster.fault.withLock { fault in
      fault = { [other = fault] in
        $0.url.hasSuffix("/v1/schema") ? HTTPResponse(status: 401) : other($0)
      }
    }
    #expect(throws: RepairError.self) { try project.up() }
    #expect(project.events == [])
  }

  @Test func `The clients of an earlier release's repair wait for its conflicts too`() throws {
    let lagging: Collection = Collection(release: .v27).lagging(.batchDelete, 100..<105)
    let project = LaggingProject(lagging, ends: [:])
    project.state.withLock { $0.isClientRunning = false }
    project.cluster.change {
      ($0.strategy, $0.earlierStrategies) = (Collection.manual, [Collection.timeBased])
    }
    let repair: ClusterRepair = try project.cluster.repair(.delete)
    project.cluster.host.write(
      #"{"clients":{"app":"app"},"deletionStrategies":{"Article":"TimeBasedResolution"},"#
        + #""format":1,"revision":5,"schemas":{},"shards":[],"stage":"none"}"#,
      to: repair.journalPath)
    try repair.resumeClients()
    #expect(!project.isClientRunning)
    try repair.readRepair()
    #expect(project.isClientRunning && project.cluster.collection.isCorrect)
  }
}
