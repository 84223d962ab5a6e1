@testable import Weaviate
@testable import WeaviateAdmin
import Findings
import JSON
import Testing

private typealias Replica = SimulatedCluster.Replica

@Suite struct WholenessTests {
  @Test(arguments: 1...48) func reportAndVerifyAgree(seed: Int) {
    var state = UInt64(seed)
    func random(_ limit: Int) -> Int {
      state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
      return Int(state >> 33) % limit
    }
    var cluster = FakeCluster(3 + random(3))
    var replicas = cluster.nodes.map { _ in Replica(withoutVector: seed % 3) }
    let kinds: [Int] = [seed % 12, random(24)]
    for kind in kinds {
      let node: Int = 1 + random(replicas.count - 1)
      switch kind {
      case 0: cluster.nodes[node].ready = 503
      case 1: cluster.nodes[node].leader = cluster.nodes[node].name
      case 2: cluster.nodes[node].schema = [:]
      case 3: cluster.nodes[node].sees = [cluster.nodes[node].name]
      case 4: cluster.nodes[node].shardStatus = "READONLY"
      case 5: replicas[node].objects = 5
      case 6: replicas[node].unindexed = 1 + random(2)
      case 7: replicas[1].surplus = 4
      default: replicas[node].filteredSurplus = random(9)
      }
    }
    let nodes = SimulatedCluster(replicas, cluster)
    let isWell: Bool = kinds.allSatisfy { $0 > 7 }
    #expect(nodes.report.allSatisfy { $0.severity < .error } == isWell)
    #expect(((try? nodes.verify())?.isWhole == true) == isWell)
  }

  @Test func equalListsOutrankUnequalCounts() throws {
    let nodes = SimulatedCluster([8, 10, 0].map { Replica(surplus: $0) })
    #expect(try nodes.verify().isWhole && nodes.report.allSatisfy { $0.severity < .error })
  }

  @Test func whatOnlyVerifyReadsHasItsOwnWayOn() {
    let nodes = SimulatedCluster([Replica(), Replica(version: 2), Replica()])
    let error = #expect(throws: RepairError.self) { try nodes.verify() }
    #expect(error.debugDescription.contains("fill --read"))
  }

  @Test(arguments: [(SavedResponse.APIRequest.shardingState("A"), false), (.schema, true)])
  func onlyANeededEndpointRefusesAKey(request: SavedResponse.APIRequest, isRefused: Bool) {
    var cluster = FakeCluster()
    cluster.overrides = [("weaviate-1", request, 403, #"{"message":"rbac: invalid domain: A"}"#)]
    #expect(cluster.ids.contains("unauthorized") == isRefused)
  }

  // MARK: Losses

  private var finished: RepairJournal {
    var journal = RepairJournal()
    (journal.stage, journal.aside) = (.finished, ["weaviate-2"])
    journal.inventory.schemas["weaviate-1"] = [.object(["class": .string("Article")])]
    return journal
  }

  @Test func aKnownLossIsInTheLastLine() throws {
    let line = try SimulatedCluster([Replica()]).verify(lost: ["Docs"]).line
    #expect(line.hasPrefix("warning") && line.contains("data of Docs is lost"))
  }

  @Test(arguments: [(["a"], true), (["a", "b"], false)])
  func onlyAShardThatHadObjectsIsLost(listed: [String], isWhole: Bool) throws {
    var journal = finished
    journal.inventory.shards = listed.map {
      ShardCopy(service: "weaviate-1", folder: "article", shard: $0, bytes: 9)
    }
    let nodes = SimulatedCluster([Replica(objects: 60, files: ["article/a"])])
    #expect(try nodes.verify(journal).isWhole == isWhole)
  }

  @Test func aCollectionInNoSchemaReachesTheReportThroughTheJournal() throws {
    let nodes = SimulatedCluster([Replica(files: Replica().files + ["stray/a"])])
    let verdict = try nodes.verify()
    let journal = nodes.read("weaviate-weaviate-1-repair.json").flatMap { RepairJournal($0) }
    #expect(verdict.losses.count == 1 && journal?.losses == verdict.losses)
  }

  @Test func leftDataOfAnOlderJournalIsServedAndNotLost() throws {
    var journal = finished
    journal.left = ["Orders"]
    journal.notedLosses = [
      "old objects of Orders were left in the volumes, and may not be in the cluster"
    ]
    let verdict = try SimulatedCluster([Replica()]).verify(journal)
    #expect(verdict.losses.isEmpty && verdict.line.contains("serve-old --yes weaviate-2"))
  }

  @Test(arguments: [[], ["Docs"]]) func leftoversAreListedButNotRemovedAfterALoss(lost: [String])
    throws
  {
    let nodes = SimulatedCluster([Replica()])
    nodes.write("A=1", to: ".env.before")
    _ = try nodes.verify(lost: lost)
    #expect(
      nodes.printed.contains(".env.before") && nodes.printed.contains("rm -r") == lost.isEmpty)
  }

  // MARK: Users

  private func access(created: String) -> AccessList {
    let text = """
      {"users":[{"userId":"bob","dbUserType":"db_user","createdAt":"\(created)","roles":["r"]}],
      "roles":[{"name":"r","permissions":[{"action":"read_data"}]}]}
      """
    return AccessList(JSONValue(text.utf8) ?? .null)
  }

  @Test(arguments: [("1", false), ("2", true)])
  func aUserKeepsTheKeyThatAKeptNodeHas(created: String, isNamed: Bool) {
    let inventory = Inventory(access: ["a": access(created: "1"), "b": access(created: created)])
    #expect((inventory.keyWarning(aside: ["b"]) != nil) == isNamed)
  }

  @Test(arguments: [("read_data", true), ("delete_data", false)])
  func aUserGetsNoRoleThatAllowsSomethingElse(action: String, isAssigned: Bool) throws {
    var journal = finished
    journal.inventory.access["weaviate-2"] = access(created: "1")
    let roles = #"[{"name":"r","permissions":[{"action":"\#(action)"}]}]"#
    let nodes = SimulatedCluster([Replica()], bodies: ["/v1/authz/roles": roles])
    #expect(try nodes.verify(journal).line.contains("bob needs a new API key"))
    #expect(nodes.printed.contains("bob/assign") == isAssigned)
  }
}

@Suite struct IndexTestTests {
  private func readings(_ nodes: SimulatedCluster) -> [IndexReading] {
    IndexTest(base: "http://localhost:1", bearer: nil, transport: nodes, seconds: 600).run() ?? []
  }

  @Test func aGapIsCountedAmongTheObjectsWithAVector() {
    let nodes = SimulatedCluster([Replica(objects: 1005, withoutVector: 5, unindexed: 37)])
    #expect(
      readings(nodes).map(\.sentence) == [
        "search misses 37 of 1,000 objects of Article; none is lost"
      ])
  }

  @Test(arguments: [3, 8]) func objectsWithoutAVectorAreNoGap(count: Int) {
    #expect(readings(SimulatedCluster([Replica(withoutVector: count)])).map(\.isComplete) == [true])
  }

  @Test(
    arguments: [
      #""vectorIndexType":"flat""#, #""vectorIndexConfig":{"pq":{"enabled":true}}"#,
      #""vectorIndexConfig":{"flatSearchCutoff":5}"#,
    ], [2, 8])
  func anUntriedKindHasAGapOnlyIfItFindsNothing(settings: String, missing: Int) {
    let nodes = SimulatedCluster([Replica(unindexed: missing)], settings: settings)
    let ids: [String] = nodes.report.map(\.id).filter { $0.contains("index") }
    #expect(ids == [missing == 8 ? "weaviate/api/index-gap" : "weaviate/api/index-unproven"])
  }

  @Test func anIndexThatIsSwitchedOffIsNotTested() {
    let settings = #""vectorIndexConfig":{"skip":true}"#
    #expect(readings(SimulatedCluster([Replica(unindexed: 8)], settings: settings)) == [])
  }

  @Test func objectsInTheQueueAreNoGap() {
    let bodies = ["/v1/schema/Article/shards": #"[{"vectorQueueSize":8}]"#]
    #expect(
      readings(SimulatedCluster([Replica(unindexed: 8)], bodies: bodies)).map(\.isGap) == [false])
  }

  @Test func eachNamedVectorOfAnActiveTenantIsTested() {
    let nodes = SimulatedCluster(
      [Replica(unindexed: 2)],
      settings: #""vectorConfig":{"title":{}},"multiTenancyConfig":{"enabled":true}"#,
      bodies: [
        "/v1/schema/Article/tenants": #"[{"name":"t"},{"name":"u","activityStatus":"COLD"}]"#
      ])
    #expect(readings(nodes).filter(\.isGap).map(\.name) == ["Article (tenant t, vector title)"])
  }

  @Test func aSearchThatFailsProvesNothing() {
    let nodes = SimulatedCluster([Replica()], bodies: ["/v1/graphql": #"{"errors":[]}"#])
    #expect(readings(nodes).map { $0.isGap || $0.isComplete } == [false])
  }
}
