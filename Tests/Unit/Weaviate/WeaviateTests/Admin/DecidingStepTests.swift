@testable import Weaviate
@testable import WeaviateAdmin
import Synchronization
import Testing

/// Follows the printed steps from each kind of unknown result.
struct DecidingStepTests {
  enum Obstacle: CaseIterable {
    case multiVector, noCutoff, futureFeature, futureType, hfresh, noAnswer
    case graphQLOff, inactiveTenant

    var settings: String {
      switch self {
      case .multiVector: #""vectorIndexConfig":{"multivector":{"enabled":true}}"#
      case .noCutoff: #""vectorIndexConfig":{"flatSearchCutoff":0}"#
      case .futureFeature: #""vectorIndexConfig":{"zq":{"enabled":true}}"#
      case .futureType: #""vectorIndexType":"tree""#
      case .hfresh: #""vectorIndexType":"hfresh""#
      case .inactiveTenant: #""multiTenancyConfig":{"enabled":true}"#
      case .noAnswer, .graphQLOff: #""vectorizer":"none""#
      }
    }

    var node: SimulatedCluster {
      let replica = SimulatedCluster.Replica(
        withoutVector: self == .noAnswer ? 1 : 0,
        hasGraphQL: self != .graphQLOff)
      let bodies: [String: String] = [
        "/v1/objects/Article/10000?consistency_level=ONE&include=vector": "null?",
        "/v1/schema/Article/tenants": #"[{"name":"u","activityStatus":"COLD"}]"#,
      ]
      return SimulatedCluster([replica], settings: settings, bodies: bodies)
    }

    /// The words of the step that the user has to take; nil if a command is enough.
    var manualStep: String? {
      switch self {
      case .futureType, .hfresh: "Import the objects"
      case .graphQLOff: "without DISABLE_GRAPHQL"
      case .inactiveTenant: "Activate"
      case .multiVector, .noCutoff, .futureFeature, .noAnswer: nil
      }
    }
  }

  private func kill(_ node: SimulatedCluster) {
    _ = node.damage(of: "weaviate-1", in: nil) { $0.noteKill(before: 1) }
  }

  /// The node after a change by the user, with all that is remembered of it.
  private func changed(_ old: SimulatedCluster, to new: SimulatedCluster) -> SimulatedCluster {
    let known = old.damages.withLock { $0 }.mapValues { KnownDamage(Array($0.text.utf8)) }
    new.damages.withLock { $0 = known }
    return new
  }

  @Test(arguments: Obstacle.allCases) func afterAKillOneStepDecides(obstacle: Obstacle) throws {
    var node: SimulatedCluster = obstacle.node
    kill(node)
    let next: String = try #require(try node.verify().next)
    try #require(next.contains(obstacle.manualStep ?? "rebuild-index --yes"))
    if obstacle.manualStep == nil {
      try node.rebuild()
      #expect(node.printed.contains("requested a rebuild"))
    } else {
      node = changed(node, to: SimulatedCluster([.init()]))
    }
    #expect(try node.verify().isWhole)
  }

  @Test func oneRebuildEndsTheKillsThatOnlyTheEngineRemembers() throws {
    let nodes = SimulatedCluster([.init(), .init()], settings: Obstacle.multiVector.settings)
    nodes.killsInEvents.withLock { $0 = ["weaviate-1", "weaviate-2"] }
    try nodes.rebuild()
    #expect(nodes.printed.contains("requested a rebuild"))
    #expect(try nodes.verify().isWhole && nodes.verify().isWhole)
  }

  @Test func verifySeesAKillBeforeTheNextReportDoes() throws {
    let node: SimulatedCluster = Obstacle.multiVector.node
    node.killsInEvents.withLock { $0 = ["weaviate-1"] }
    #expect(try node.verify().next?.contains("rebuild-index") == true)
  }

  @Test(arguments: Obstacle.allCases) func withoutAKillNothingIsDone(obstacle: Obstacle) throws {
    let node: SimulatedCluster = obstacle.node
    try node.rebuild()
    #expect(try node.verify().isWhole && !node.printed.contains("requested a rebuild"))
  }

  @Test(arguments: TestResult.Reason.allCases, [true, false])
  func aFullTestDoesNotAdviseItself(reason: TestResult.Reason, hasRebuild: Bool) {
    // A full test loads every shard, is of this release, and reads no file.
    let neverOfAFullTest: Bool = [.notLoaded, .olderRelease, .incomplete, .miscounted, .unreadable]
      .contains(reason)
    let reading = IndexReading(collection: "A", result: .unknown(reason), hasRebuild: hasRebuild)
    #expect((DecidingStep(reading, isFullTest: true) == .verify) == neverOfAFullTest)
  }

  @Test func aNamedCollectionIsRebuiltAlthoughItPasses() throws {
    let node = SimulatedCluster([.init()])
    try node.rebuild(named: ["Article"])
    #expect(node.printed.contains("requested a rebuild"))
  }

  @Test func aTenantThatWasInactiveBeforeTheKillIsInNoDoubt() throws {
    let node: SimulatedCluster = Obstacle.inactiveTenant.node
    _ = try node.verify()
    kill(node)
    #expect(try node.verify().isWhole)
  }

  @Test func mixedCodesNeedTheUpgradeAndThenTheRebuild() throws {
    func node(_ version: String) -> SimulatedCluster {
      let index = #"{"vectorIndexConfig":{"sq":{"enabled":true}}}"#
      let shards = #"[{"name":"a","class":"Article","compressed":true}]"#
      return SimulatedCluster(
        [.init()], settings: #""vectorConfig":{"title":\#(index),"body":\#(index)}"#,
        bodies: [
          "/v1/meta": #"{"version":"\#(version)"}"#,
          "/v1/nodes?output=verbose":
            #"{"nodes":[{"name":"node1","status":"HEALTHY","shards":\#(shards)}]}"#,
        ])
    }
    let old: SimulatedCluster = node("1.32.5")
    #expect(try !old.verify().isWhole)
    #expect(throws: RepairError.self) { try old.rebuild(named: ["Article"]) }
    let upgraded: SimulatedCluster = changed(old, to: node("1.39.0"))
    #expect(try upgraded.verify().next?.contains("rebuild-index") == true)
    try upgraded.rebuild()
    #expect(try upgraded.verify().isWhole)
  }
}
