import Findings
@testable import Weaviate
import Foundation

/// One node as a test describes it; `FakeCluster` builds its responses.
struct FakeNode {
  var service: String
  var name: String
  var ready = 200
  var version = "1.32.5"
  /// The members that it sees in gossip; nil for all of the cluster.
  var sees: [String]?
  var gossip = "HEALTHY"
  var leader: String?
  var state: String?
  /// The configuration: every name is a voter unless it is in `nonVoters`; nil for all names.
  var members: [String]?
  var nonVoters: Set<String> = []
  var candidates: [String] = []
  /// Factor by collection.
  var schema: [String: Int] = ["Article": 3]
  /// Shards by collection; nil for three of each collection.
  var shards: [String: [String]]?
  var counts: [String: Int] = [:]
  var shardStatus = "READY"
  var isLoaded = true
  var tenantsOf: Set<String> = []

  init(_ number: Int) {
    service = "weaviate-\(number)"
    name = "node\(number)"
  }
}

/// Several fake nodes, the first of which leads unless they say otherwise.
struct FakeCluster {
  var nodes: [FakeNode]
  /// Responses that replace what a node would say, by service and request.
  var overrides: [(service: String, request: SavedResponse.APIRequest, status: Int, body: String)] =
    []
  /// Responses beside what the nodes say.
  var extra: [(service: String, request: SavedResponse.APIRequest, body: String)] = []
  /// Services that are expected and have no responses.
  var unqueried: [ExpectedNode] = []

  init(_ count: Int = 3, _ change: (inout [FakeNode]) -> Void = { _ in }) {
    nodes = (1...count).map(FakeNode.init)
    change(&nodes)
  }

  var view: ClusterView {
    ClusterView(
      expected: nodes.map { ExpectedNode(service: $0.service, node: $0.name, isRunning: true) }
        + unqueried, responses: responses)
  }

  /// The ids of what the checks find, without `weaviate/api/`.
  var ids: Set<String> {
    Set(ClusterFindings.all(of: view).map { String($0.id.dropFirst("weaviate/api/".count)) })
  }

  var responses: [SavedResponse] {
    var result: [SavedResponse] = []
    for node in nodes {
      func add(_ request: SavedResponse.APIRequest, _ body: Any, status: Int = 200) {
        let data = (try? JSONSerialization.data(withJSONObject: body)) ?? Data()
        result.append(
          SavedResponse(
            service: node.service, request: request, status: status, body: Array(data),
            source: "api/\(node.service)/\(request.name).json"))
      }
      let seen = nodes.filter { (node.sees ?? nodes.map(\.name)).contains($0.name) }
      add(.ready, [String](), status: node.ready)
      add(.meta, ["version": node.version])
      add(.nodesVerbose, ["nodes": seen.map(status)])
      add(.statistics, ["statistics": seen.map(statistics)])
      add(.schemaLocal, ["classes": node.schema.map { schema($0, $1, node) }])
      for (collection, count) in node.counts {
        add(.count(collection), ["data": ["Aggregate": [collection: [["meta": ["count": count]]]]]])
      }
      for collection in node.schema.keys.sorted() where !node.tenantsOf.contains(collection) {
        add(
          .shards(collection),
          (node.shards?[collection] ?? ["a", "b", "c"]).map {
            ["name": $0, "status": node.shardStatus]
          })
      }
    }
    for more in extra {
      result.append(
        SavedResponse(
          service: more.service, request: more.request, status: 200, body: Array(more.body.utf8),
          source: "api/\(more.service)/\(more.request.name).json"))
    }
    for other in overrides {
      result.removeAll { $0.service == other.service && $0.request == other.request }
      result.append(
        SavedResponse(
          service: other.service, request: other.request, status: other.status,
          body: Array(other.body.utf8), source: "api/\(other.service)/\(other.request.name).json"))
    }
    return result
  }

  private func status(_ node: FakeNode) -> [String: Any] {
    let shards = node.shards ?? node.schema.mapValues { _ in ["a", "b", "c"] }
    let list = shards.flatMap { collection, names in
      names.map { name -> [String: Any] in
        [
          "name": name, "class": collection, "loaded": node.isLoaded,
          "vectorIndexingStatus": node.isLoaded ? "READY" : "LAZY_LOADING", "objectCount": 0,
        ]
      }
    }
    let isResponding = node.gossip == "HEALTHY" || node.gossip == "UNHEALTHY"
    return [
      "name": node.name, "status": node.gossip, "version": node.version,
      "shards": isResponding ? list : NSNull() as Any,
    ]
  }

  private func statistics(_ node: FakeNode) -> [String: Any] {
    let leader = node.leader ?? nodes[0].name
    let members = node.members ?? nodes.map(\.name)
    return [
      "name": node.name, "status": node.gossip, "leaderId": leader, "leaderAddress": "",
      "ready": node.ready == 200,
      "candidates": Dictionary(node.candidates.map { ($0, "") }) { first, _ in first },
      "raft": [
        "state": node.state ?? (leader == node.name ? "Leader" : "Follower"),
        "appliedIndex": "7", "term": "2",
        "latestConfiguration": members.map { name -> [String: Any] in
          [
            "id": name, "address": "10.0.0.1:8300",
            "suffrage": node.nonVoters.contains(name) ? 1 : 0,
          ]
        },
      ] as [String: Any],
    ]
  }

  private func schema(_ name: String, _ factor: Int, _ node: FakeNode) -> [String: Any] {
    [
      "class": name, "replicationConfig": ["factor": factor, "asyncEnabled": false],
      "multiTenancyConfig": ["enabled": node.tenantsOf.contains(name)], "vectorizer": "none",
      "properties": [["name": "title", "dataType": ["text"]]],
    ]
  }
}
