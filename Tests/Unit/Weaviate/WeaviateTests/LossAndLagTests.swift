import Findings
import Testing
@testable import Weaviate

/// Shards that no node has, and nodes that are behind their leader.
struct LossAndLagTests {
  private struct Node {
    var name: String
    var leader: String
    var applied = 9
    var shards: [String] = []
    var knowsCollection = true
  }

  /// Nodes with the collection Notes of three shards, each of which has all nodes' lists.
  private func cluster(_ nodes: [Node], factor: Int, objects: Int = 0) -> ClusterView {
    let statistics = nodes.map { node in
      """
      {"name":"\(node.name)","leaderId":"\(node.leader)",\
      "raft":{"state":"Follower","appliedIndex":"\(node.applied)"}}
      """
    }
    let listed = nodes.map { node in
      let shards = node.shards.map { #"{"name":"\#($0)","class":"Notes"}"# }.joined(separator: ",")
      return #"{"name":"\#(node.name)","status":"HEALTHY","shards":[\#(shards)]}"#
    }
    let notes = """
      {"class":"Notes","replicationConfig":{"factor":\(factor)},"shardingConfig":{"desiredCount":3}}
      """
    let responses = nodes.flatMap { node -> [SavedResponse] in
      let bodies: [(SavedResponse.APIRequest, String)] = [
        (.statistics, #"{"statistics":[\#(statistics.joined(separator: ","))]}"#),
        (.nodesVerbose, #"{"nodes":[\#(listed.joined(separator: ","))]}"#),
        (.schemaLocal, #"{"classes":[\#(node.knowsCollection ? notes : "")]}"#),
        (.count("Notes"), #"{"data":{"Aggregate":{"Notes":[{"meta":{"count":\#(objects)}}]}}}"#),
      ]
      return bodies.map {
        SavedResponse(
          service: node.name, request: $0, status: 200, body: Array($1.utf8), source: "api")
      }
    }
    return ClusterView(
      expected: nodes.map { ExpectedNode(service: $0.name, node: $0.name) }, responses: responses)
  }

  @Test(arguments: [(4, "node-lags"), (9, "schema-differs-under-one-leader")])
  func `Other collections are a merge only with as many entries applied`(applied: Int, id: String) {
    let nodes = [
      Node(name: "a", leader: "a"),
      Node(name: "b", leader: "a", applied: applied, knowsCollection: false),
    ]
    #expect(SchemaChecks.findings(cluster(nodes, factor: 1)).map(\.id) == ["weaviate/api/\(id)"])
  }

  @Test(arguments: [(["x", "y"], 2, true), (["x", "y", "z"], 2, false), (["x"], 1, false)])
  func `A replicated shard that no node of a split has is a loss`(
    shards: [String], factor: Int, isLost: Bool
  ) {
    let nodes = [
      Node(name: "a", leader: "a", shards: shards),
      Node(name: "b", leader: "b", knowsCollection: false),
    ]
    let view = cluster(nodes, factor: factor)
    let losses = LossChecks.neverStored(view, Placement(view)).flatMap { $0.values["loss"] ?? [] }
    #expect(
      losses.map { $0.contains("Notes (1 of 3 shards)") } == (isLost ? [true] : []))
  }

  @Test(arguments: [(50, 1, true), (150, 1, false), (50, 2, false)] as [(Int64, Int, Bool)])
  func `An empty start loses the single shards of older collections`(
    made: Int64, factor: Int, isLost: Bool
  ) {
    #expect(hasEmptiedShards(made: made, factor: factor) == isLost)
  }

  @Test(
    arguments: [
      (["bootstrapped": 102], false), (["bootstrapped": 40], true),
      (["bootstrapped": 102, "previous-log-missing": 103], true),
    ] as [([String: Int64], Bool)])
  func `A founder whose clock is ahead has lost nothing`(raft: [String: Int64], isLost: Bool) {
    #expect(hasEmptiedShards(made: 50, factor: 1, raft: raft) == isLost)
  }

  @Test(arguments: [(["b"], true), (["a", "b"], false)])
  func `A collection that only an emptied node had loaded may be lost`(
    loadedBy: [String], isLost: Bool
  ) {
    var found = loadedBy.map { service in
      var loaded = Finding(
        id: "weaviate/shard/loaded", kind: .log, severity: .info, title: "",
        subject: .service(service))
      loaded.mentions = Mentions()
      for shard in ["old_drafts_q", "notes_z"] { loaded.mentions?.add(shard, at: 50) }
      return loaded
    }
    found.append(
      Finding(
        id: "weaviate/raft/no-state-on-disk", kind: .log, severity: .info, title: "",
        subject: .service("b"), last: Timestamp(nanoseconds: 100)))
    let view = cluster([Node(name: "a", leader: "a"), Node(name: "b", leader: "a")], factor: 2)
    let parts = LossChecks.emptied(view, Placement(view), FindingSet(found), unmounted: [])
      .flatMap { $0.values["doubtful-parts"] ?? [] }
    #expect(parts.map { $0.prefix { $0 != " " } } == (isLost ? ["old_drafts"] : []))
  }

  @Test(arguments: [(1, false), (3, true)])
  func `Warnings about a factor of 1 end only where no collection has it`(
    factor: Int, isReplicated: Bool
  ) {
    let view = cluster(
      [Node(name: "a", leader: "a"), Node(name: "b", leader: "a")], factor: factor)
    let ids = PlacementChecks.findings(view, Placement(view)).map(\.id)
    #expect(ids.contains("weaviate/api/all-replicated") == isReplicated)
  }

  @Test(arguments: [(500, "b", true), (500, "a", false), (3, "b", false), (0, "b", false)])
  func `Emptied shards are lost only if they had objects, and no mount can have them`(
    objects: Int, unmounted: String, isLost: Bool
  ) throws {
    let found = emptiedShards(made: 50, factor: 1, objects: objects, unmounted: [unmounted])
    let keys = Set(try #require(found.first).values.keys)
    #expect(keys == (isLost ? ["loss", "parts"] : ["possible-loss", "doubtful-parts"]))
  }

  private func hasEmptiedShards(made: Int64, factor: Int, raft: [String: Int64] = [:]) -> Bool {
    !emptiedShards(made: made, factor: factor, raft: raft).isEmpty
  }

  /// The node b starts without state at second 100; `raft` has the seconds of its other findings.
  private func emptiedShards(
    made: Int64, factor: Int, raft: [String: Int64] = [:], objects: Int = 0,
    unmounted: Set<String> = []
  ) -> [Finding] {
    let nodes = [
      Node(name: "a", leader: "a", shards: ["x", "y"]), Node(name: "b", leader: "a", shards: ["z"]),
    ]
    let logged = (raft + [("no-state-on-disk", 100)]).map { name, second in
      Finding(
        id: "weaviate/raft/" + name, kind: .log, severity: .info, title: "",
        subject: .service("b"), last: Timestamp(nanoseconds: second * 1_000_000_000))
    }
    var created = Finding(
      id: "weaviate/shard/created", kind: .log, severity: .info, title: "", subject: .service("a"))
    created.mentions = Mentions()
    created.mentions?.add("notes_x", at: made * 1_000_000_000)
    let view = cluster(nodes, factor: factor, objects: objects)
    return LossChecks.emptied(
      view, Placement(view), FindingSet(logged + [created]), unmounted: unmounted)
  }
}
