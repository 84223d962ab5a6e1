import Weaviate
@testable import WeaviateAdmin
import Testing

/// When a probe may write at all.
struct ProbePlanTests {
  private func plan(
    _ cluster: FakeCluster, _ collection: String = "Article",
    _ change: (inout ProbeSettings) -> Void = { _ in }
  ) -> ProbePlan {
    var settings = ProbeSettings()
    change(&settings)
    let endpoints = cluster.nodes.map {
      NodeEndpoint(service: $0.service, node: $0.name, base: "http://\($0.service)")
    }
    return ProbePlan(collection, in: cluster.view, endpoints: endpoints, settings)
  }

  private func refusedReason(_ plan: ProbePlan) -> String? {
    if case .refused(let expected) = plan { expected } else { nil }
  }

  private static func split() -> FakeCluster {
    FakeCluster { nodes in
      for index in nodes.indices {
        nodes[index].leader = nodes[index].name
        nodes[index].members = [nodes[index].name]
      }
    }
  }

  @Test func `A healthy cluster is probed through a ready node, watching all`() {
    guard
      case .ready(let record, let through, let nodes, let factor) = plan(
        FakeCluster { $0[0].ready = 503 })
    else {
      Issue.record("refused")
      return
    }
    #expect(record.property == "title")
    #expect(through.service == "weaviate-2")
    #expect(nodes == ["node1", "node2", "node3"])
    #expect(factor == 3)
  }

  private func watched(_ cluster: FakeCluster) -> [String]? {
    if case .ready(_, _, let nodes, _) = plan(cluster) { nodes } else { nil }
  }

  @Test func `A stopped node that only RAFT remembers is watched too`() {
    let cluster = FakeCluster(2) { nodes in
      for index in nodes.indices { nodes[index].members = ["node1", "node2", "node3"] }
    }
    #expect(watched(cluster) == ["node1", "node2", "node3"])
  }

  @Test(arguments: [([2], "node3"), ([0, 2], ProbeRecord.unknownHolder)])
  func `Without replication only the holder is named`(holders: [Int], name: String) {
    let cluster = FakeCluster { nodes in
      for index in nodes.indices {
        nodes[index].schema = ["Article": 1]
        nodes[index].shards = ["Article": holders.contains(index) ? ["shard\(index)"] : []]
      }
    }
    #expect(watched(cluster) == [name])
  }

  @Test func `A split cluster is refused with the reason, and forced on demand`() {
    #expect(refusedReason(plan(Self.split()))?.contains("3 separate RAFT clusters") == true)
    #expect(refusedReason(plan(Self.split()) { $0.isForced = true }) == nil)
  }

  @Test func `Merged histories and lost leaders are refused`() {
    let merged = FakeCluster { $0[2].schema = ["Other": 3, "Article": 3] }
    #expect(refusedReason(plan(merged))?.contains("different collections") == true)
    let lost = FakeCluster { nodes in for index in nodes.indices { nodes[index].leader = "" } }
    #expect(refusedReason(plan(lost))?.contains("no RAFT leader") == true)
  }

  @Test(arguments: ["article", "ARTICLE", "Missing", "", "A/b", "Article?x=1"])
  func `What is not there exactly so is never written to`(name: String) {
    #expect(refusedReason(plan(FakeCluster(), name)) != nil)
    #expect(refusedReason(plan(FakeCluster(), name) { $0.isForced = true }) != nil)
  }

  @Test func `Without a schema nothing is written, forced or not`() {
    var blind = FakeCluster(1)
    blind.overrides = [("weaviate-1", .schemaLocal, 500, "{}")]
    #expect(refusedReason(plan(blind) { $0.isForced = true })?.contains("cannot be read") == true)
  }

  @Test func `A vectoriser that would call out is named`() {
    var calling = FakeCluster(1)
    let schema =
      #"{"classes":[{"class":"Article","vectorConfig":{"v":{"vectorizer":{"text2vec-openai":{}}}}}]}"#
    calling.overrides = [("weaviate-1", .schemaLocal, 200, schema)]
    #expect(refusedReason(plan(calling))?.contains("text2vec-openai") == true)
    #expect(refusedReason(plan(calling) { $0.allowsVectorizer = true }) == nil)
    let quiet =
      #"{"classes":[{"class":"Article","vectorConfig":{"v":{"vectorizer":{"none":{}}}}}]}"#
    calling.overrides = [("weaviate-1", .schemaLocal, 200, quiet)]
    #expect(refusedReason(plan(calling)) == nil)
  }

  @Test(
    arguments: [
      (nil, "name an active one"), ("gone", "never creates one"), ("cold", "activates none"),
      ("hot", nil),
    ] as [(String?, String?)])
  func `Only a tenant that is there and active is written to`(tenant: String?, expected: String?) {
    var tenants = FakeCluster(1) { $0[0].tenantsOf = ["Article"] }
    tenants.overrides = [
      (
        "weaviate-1", .tenants("Article"), 200,
        #"[{"name":"hot","activityStatus":"HOT"},{"name":"cold","activityStatus":"COLD"}]"#
      )
    ]
    let refused = refusedReason(plan(tenants) { $0.tenant = tenant })
    #expect((refused == nil) == (expected == nil))
    #expect(expected.map { refused?.contains($0) == true } ?? true)
  }

  @Test func `A tenant for a collection without tenants is refused`() {
    #expect(
      refusedReason(plan(FakeCluster()) { $0.tenant = "x" })?.contains("has no tenants") == true)
  }
}
