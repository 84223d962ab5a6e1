import Synchronization
import Testing

@testable import Weaviate
@testable import WeaviateAdmin

/// `cluster up` on three nodes of which at most one runs; the third has missed batch deletes.
struct LostQuorumTests {
  private typealias Collection = ReplicatedCollection

  private func project(
    ends: [Int: Int] = [2: 30, 3: 10], _ empty: Collection = Collection(release: .v39)
  ) -> LaggingProject {
    LaggingProject(empty.lagging(.batchDelete, 100..<105), ends: ends)
  }

  private func refusal(of project: LaggingProject) -> String {
    let error = #expect(throws: RepairError.self) { try project.up() }
    #expect(project.events == [])
    guard case .refused(.startUnprotected, let reason, let next) = error else {
      Issue.record("\(error.debugDescription)")
      return ""
    }
    #expect(next.contains("stop all clients, run `docker compose start weaviate-2 && "))
    return "\(reason). \(next)"
  }

  private func expectRepaired(_ project: LaggingProject) throws {
    try project.cluster.repair(.delete).fill()
    #expect(project.cluster.collection.isCorrect)
    #expect(project.cluster.collection.strategy == Collection.timeBased)
    #expect(project.isClientRunning && !project.hasSwitch)
  }

  // MARK: The steps

  @Test(arguments: [[2: 30, 3: 10], [1: 30, 2: 30, 3: 10]])
  func `Async replication is off until the collection is protected`(ends: [Int: Int]) throws {
    let project: LaggingProject = project(ends: ends)
    try project.up()
    let steps: [String] = [
      "stop app", "up 1 2 3 with the switch", "start 1 2 3 with the switch",
      "set NoAutomatedResolution", "stop 1 2 3", "up 1 2 3", "start 1 2 3", "start app",
    ]
    #expect(project.events == steps)
    try expectRepaired(project)
  }

  @Test func `Before 1.38, the stopped nodes lose their hashtree files`() throws {
    let project: LaggingProject = project(Collection(release: .v36, isAsync: true))
    try project.up()
    #expect(project.events.count { $0.hasPrefix("remove hashtree") } == 3)
    #expect(project.cluster.collection.misuses == [])
  }

  @Test func `Without async replication, only the clients wait`() throws {
    let project: LaggingProject = project(Collection(release: .v36))
    try project.up()
    #expect(project.events == ["stop app", "start 2 3", "set NoAutomatedResolution", "start app"])
  }

  @Test func `From 1.38, the switch of one node says nothing about the others`() throws {
    let project: LaggingProject = project()
    project.state.withLock { $0.nodes[0].hasSwitch = true }
    #expect(try project.cluster.repair().exposureOfStart() == .replication)
  }

  @Test func `Nodes that stopped together have missed nothing`() throws {
    let project: LaggingProject = project(ends: [1: 30, 2: 30, 3: 30])
    try project.up()
    #expect(project.events == ["start 1 2 3"])
  }

  @Test func `No client is stopped for a collection that decides nothing by itself`() throws {
    let project: LaggingProject = project(Collection(release: .v39, strategy: Collection.manual))
    try project.up()
    #expect(project.events == ["start 2 3"])
  }

  @Test func `The plan names the new containers, and changes nothing`() {
    let project: LaggingProject = project()
    #expect(throws: RepairError.self) { try project.up(isConfirmed: false) }
    #expect(project.cluster.host.printed.contains("All nodes get new containers twice"))
    #expect(project.events == [])
    #expect(project.cluster.host.entries(of: ".") == [])
  }

  @Test(arguments: [true, false])
  func `A restart and new addresses take the same steps`(isRestart: Bool) throws {
    let project: LaggingProject = project()
    let repair: ClusterRepair = try project.cluster.repair()
    try isRestart ? repair.rollingRestart() : repair.readdress(isCertain: true)
    #expect(project.events.prefix(2) == ["stop app", "up 1 2 3 with the switch"])
    try expectRepaired(project)
  }

  // MARK: Refusals

  @Test(arguments: [true, false])
  func `A repair of files starts no node that async replication could reach`(isAsync: Bool) throws {
    let project: LaggingProject = project(Collection(release: .v36, isAsync: isAsync))
    let repair: ClusterRepair = try project.cluster.repair()
    do {
      try repair.whileStopped(repair.nodes[2]) {}
      #expect(!isAsync && project.events == ["stop app", "stop 3", "start 3"])
    } catch RepairError.refused(.startUnprotected, _, let next) {
      #expect(isAsync && project.events == [] && next.contains("ASYNC_REPLICATION_DISABLED=true"))
    }
  }

  @Test func `A release without the switch is refused`() {
    let project: LaggingProject = project(Collection(release: .v27, isAsync: true))
    project.state.withLock { $0.tag = "1.27.10" }
    #expect(refusal(of: project).contains("a/weaviate:1.27.10 cannot switch async replication off"))
  }

  @Test func `A start that needs the switch is refused while runtime overrides are on`() {
    let project: LaggingProject = project()
    project.state.withLock { $0.hasOverrides = true }
    #expect(refusal(of: project).contains("Set RUNTIME_OVERRIDES_ENABLED=false"))
  }

  @Test func `Runtime overrides hinder no start that has a quorum`() throws {
    let project: LaggingProject = project(ends: [3: 10])
    project.state.withLock { $0.hasOverrides = true }
    try project.up()
    try expectRepaired(project)
  }

  @Test(arguments: [true, false])
  func `The user's own switch counts only without runtime overrides`(hasOverrides: Bool) throws {
    let variables: [String: String] = [
      "ASYNC_REPLICATION_DISABLED": "true", "RUNTIME_OVERRIDES_ENABLED": "\(hasOverrides)",
    ]
    let cluster = LaggingCluster(Collection(release: .v39), variables: variables)
    #expect(try cluster.repair().mayReplicate(isEnabled: true) == hasOverrides)
  }

  @Test func `The question names the node that stayed up, although all containers are new`() throws
  {
    let project: LaggingProject = project()
    try project.up()
    let error = #expect(throws: RepairError.self) { try project.cluster.repair().fill() }
    #expect(error.debugDescription.contains("--yes --trust weaviate-1`"))
  }

  @Test func `A node on a tmpfs is not recreated`() {
    let project: LaggingProject = project()
    project.state.withLock { $0.hasTmpfs = true }
    #expect(refusal(of: project).contains("is on a tmpfs"))
  }

  @Test func `An edit of the compose file is applied only by a start that may recreate`() throws {
    let project: LaggingProject = project()
    project.state.withLock { $0.isEdited = true }
    #expect(refusal(of: project).contains("would apply an edit"))
    try project.up(isWhole: true)
    try expectRepaired(project)
  }

  // MARK: Unfinished starts

  @Test func `A start fails without the quorum, and a later command finishes it`() throws {
    let project: LaggingProject = project()
    project.state.withLock { $0.canElect = false }
    #expect(throws: RepairError.self) { try project.up() }
    #expect(!project.isClientRunning && project.hasSwitch)
    project.state.withLock { $0.canElect = true }
    let error = #expect(throws: RepairError.self) {
      try project.cluster.repair().verify(orphans: false, lost: [])
    }
    #expect(error.debugDescription.contains("a start of the nodes is not finished"))
    try expectRepaired(project)
  }

  @Test(arguments: [[:], [3: 10], [2: 30, 3: 10], [1: 30, 2: 30, 3: 30]])
  func `The unfinished start of an earlier release is finished`(ends: [Int: Int]) throws {
    let project: LaggingProject = project(ends: ends, Collection(release: .v32))
    project.state.withLock { $0.isClientRunning = false }
    project.cluster.host.write(
      #"{"awaitsProtection":true,"clients":{"app":"app"},"format":1,"revision":5,"schemas":{},"#
        + #""shards":[],"stage":"none"}"#, to: try project.cluster.repair().journalPath)
    try project.up()
    #expect(project.isClientRunning)
    try expectRepaired(project)
  }
}
