import Findings
import Weaviate
import Testing

/// What counts say when each node reported what it holds itself, and when it could not.
struct ObjectTotalsTests {
  private static func cluster(_ version: String, plain: [Int], own: [Int] = []) -> FakeCluster {
    var cluster = FakeCluster { nodes in
      for index in nodes.indices {
        nodes[index].version = version
        nodes[index].counts = ["Article": plain[index]]
      }
    }
    for (index, count) in own.enumerated() {
      let body = #"{"data":{"Aggregate":{"Article":[{"meta":{"count":\#(count)}}]}}}"#
      cluster.extra.append(("weaviate-\(index + 1)", .ownCount("Article"), body))
    }
    return cluster
  }

  @Test func ownCountsShowWhatPlainOnesHide() {
    let ids = Self.cluster("1.39.0", plain: [60, 60, 60], own: [60, 60, 21]).ids
    #expect(ids.contains("counts-differ"))
    #expect(!ids.contains("replicas-alike"))
  }

  @Test func equalPlainCountsProveNothingWhereAllReplicasAreQueried() {
    #expect(
      Self.cluster("1.39.0", plain: [60, 60, 60]).ids.isDisjoint(with: [
        "counts-equal", "replicas-alike",
      ]))
    #expect(Self.cluster("1.32.5", plain: [60, 60, 60]).ids.contains("replicas-alike"))
  }

  @Test func aClusterWithoutAnObjectSaysSo() {
    #expect(Self.cluster("1.32.5", plain: [0, 0, 0]).ids.contains("holds-nothing"))
    #expect(!Self.cluster("1.32.5", plain: [0, 0, 1]).ids.contains("holds-nothing"))
  }

  @Test(arguments: [(0, true), (7, false)])
  func collectionsWithoutFilesAreSeen(written: Int, isSeen: Bool) {
    let shard = #"{"name":"s","class":"Article","objectCount":\#(written),"loaded":true}"#
    let body = #"{"nodes":[{"name":"node1","status":"HEALTHY","shards":[\#(shard)]}]}"#
    var cluster = FakeCluster(1)
    cluster.overrides = [("weaviate-1", .nodesVerbose, 200, body)]
    #expect(cluster.ids.contains("files-without-objects") == isSeen)
  }

  private static let noObject = #"{"data":{"Get":{"Article":[]}}}"#
  private static let oneObject = #"{"data":{"Get":{"Article":[{"_additional":{"id":"1"}}]}}}"#
  private static let failed = #"{"data":{"Get":{"Article":null}},"errors":[{"message":"busy"}]}"#

  @Test(
    arguments: [
      ([noObject, noObject, noObject], "objects-unlisted"),
      ([noObject, oneObject, oneObject], "replica-unreadable"),
      ([noObject, noObject, failed], nil),
      ([oneObject, oneObject, oneObject], "replicas-alike"),
      ([failed, oneObject, oneObject], "replicas-alike"),
    ] as [([String], String?)])
  func aReplicaIsUnreadableOnlyBesideOneWithObjects(bodies: [String], expected: String?) {
    var cluster = Self.cluster("1.39.0", plain: [30, 30, 30], own: [30, 30, 30])
    cluster.extra += zip(1..., bodies).map { ("weaviate-\($0)", .firstObject("Article"), $1) }
    let ids = cluster.ids.intersection(["objects-unlisted", "replica-unreadable", "replicas-alike"])
    #expect(ids.first == expected && ids.count <= 1)
  }

  // MARK: Stored names

  private static func renamed(_ names: [String]) -> [SettingChange] {
    let cluster = FakeCluster { nodes in
      for index in nodes.indices {
        nodes[index].name = names[index]
        nodes[index].members = ["node1", "node2", "node3"]
      }
    }
    return ClusterFindings.all(of: cluster.view)
      .filter { $0.id == "weaviate/api/configuration-of-other-names" }.flatMap(\.fixes)
  }

  @Test func oneRenamedNodeGetsItsOldNameBack() {
    #expect(
      Self.renamed(["node1", "node2", "other"])
        == [.environment("weaviate-3", "CLUSTER_HOSTNAME", "node3")])
  }

  @Test func severalOldNamesAreNotGuessed() {
    #expect(Self.renamed(["node1", "a", "b"]).isEmpty)
  }
}
