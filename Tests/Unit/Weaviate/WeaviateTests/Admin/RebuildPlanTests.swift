@testable import Weaviate
@testable import WeaviateAdmin
import JSON
import Testing

private let gap = IndexReading(collection: "A", result: .failed, expected: 9, missing: 2)

struct RebuildPlanTests {
  private func plan(seenBy: [String], holders: [String: Set<String>], killed: Set<String>)
    -> [[String]]
  {
    let gaps: [OpenIndex] = seenBy.map { name in
      var node = RepairNode(service: name, config: .null)
      node.environment["CLUSTER_HOSTNAME"] = name
      return OpenIndex(node: node, reading: gap)
    }
    var plan = RebuildPlan()
    plan.add(gaps, ShardPlacement(holders: holders), killed: killed)
    return [plan.likely, plan.reserve].map { $0.map(\.index.node.service) }
  }

  @Test(
    arguments: [(["b"], [["b"], ["a"]]), ([], [["a", "b"], []])] as [([String], [[String]])])
  func aKilledNodeGoesFirstWhereAllSeeTheGap(killed: [String], rounds: [[String]]) {
    let holders: [String: Set<String>] = ["x": ["a"], "y": ["b"]]
    #expect(plan(seenBy: ["a", "b", "c"], holders: holders, killed: Set(killed)) == rounds)
  }

  @Test func aNodeWithAllShardsHasTheGapThatItSees() {
    let rounds = plan(seenBy: ["a", "b"], holders: ["x": ["a", "b", "c"]], killed: ["b"])
    #expect(rounds == [["a", "b"], []])
  }

  @Test(arguments: [(2, true), (1, false)])
  func onlyAGapThatHasNotGrownIsBeyondRepair(earlier: Int, expected: Bool) {
    var journal = RepairJournal()
    journal.unmended = ["A": earlier]
    #expect(RepairJournal(journal.text)?.isBeyondRepair(gap, in: []) == expected)
  }

  @Test func aFlatIndexWithoutAReplicaIsRefusedBeforeAnyChange() throws {
    let nodes = SimulatedCluster([.init(unindexed: 2)], settings: #""vectorIndexType":"flat""#)
    var options = ClusterRepair.Options()
    options.isConfirmed = true
    let repair = try ClusterRepair(options, host: nodes, transport: nodes)
    let error = #expect(throws: RepairError.self) {
      try repair.rebuildIndexes(through: repair.nodes, named: [])
    }
    #expect(error.debugDescription.contains("nothing was changed: neither a rebuild"))
  }

  @Test(arguments: [(#","entrypoint":["/bin/sh"]"#, false), ("", true)])
  func aScriptInTheImageIsAClient(entrypoint: String, isServer: Bool) throws {
    let text = #"{"services":{"s":{"image":"a/weaviate:1","depends_on":{"n":{}}\#(entrypoint)}}}"#
    let config = try #require(JSONValue(text.utf8))
    #expect(ProjectClients.services(in: config, nodes: ["n"]).isEmpty == isServer)
  }
}

struct KnownDamageTests {
  private static let timedOut = IndexReading(collection: "A", result: .unknown(.tooSlow))
  private static let hidden = IndexReading(collection: "", result: .unknown(.hidden))
  private static let complete = IndexReading(collection: "A", result: .passed, expected: 9)

  @Test(
    arguments: [([timedOut], true), ([hidden], true), ([complete], false), ([], false)]
      as [([IndexReading], Bool)])
  func damageEndsOnlyByATestOrWithItsCollection(later: [IndexReading], stays: Bool) {
    var damage = KnownDamage()
    damage.noteKill(before: 1)
    damage.note([gap], in: 1)
    damage = KnownDamage(Array(damage.text.utf8))
    damage.note(later, in: 2)
    #expect(damage.gaps == (stays ? [gap] : []) && damage.isSuspected == stays)
  }

  @Test func eachTenantEndsItsOwnDoubt() {
    func tenants(_ a: TestResult, _ b: TestResult) -> [IndexReading] {
      [("a", a), ("b", b)].map { IndexReading(collection: "A", tenant: $0, result: $1) }
    }
    var damage = KnownDamage()
    damage.noteKill(before: 1)
    damage.note(tenants(.passed, .failed), in: 1)
    damage.note(tenants(.passed, .unknown(.inactive)), in: 1)
    #expect(damage.gaps.map(\.tenant) == ["b"])
    damage.noteKill(before: 1)
    damage.note(tenants(.unknown(.inactive), .passed), in: 1)
    #expect(!damage.isOpen)
  }

  @Test func eachRunIsTestedUntilItPasses() {
    var damage = KnownDamage()
    damage.note([Self.timedOut], in: 1)
    #expect(damage.needsTest(in: 1) && !damage.isLeftOpen(by: Self.timedOut))
    damage.note([Self.complete], in: 1)
    #expect(!damage.needsTest(in: 1) && damage.needsTest(in: 2))
  }

  @Test func theRecordOfAnOlderReleaseKeepsItsDamage() {
    let text = #"{"killed":true,"gaps":[{"collection":"A","expected":9,"found":7}]}"#
    let damage = KnownDamage(Array(text.utf8))
    #expect(damage.gaps == [gap] && damage.isSuspected)
  }

  @Test(arguments: [(1, false), (2, true)])
  func aPassedTestHoldsForItsOwnRun(run: Int, isOpen: Bool) {
    var damage = KnownDamage()
    damage.noteKill(before: 1)
    damage.note([Self.complete], in: 1)
    damage.noteKill(before: run)
    #expect(damage.isSuspected == isOpen)
  }
}
