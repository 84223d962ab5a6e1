import Findings

/// Compares the actual placement of each collection's shards with the expected one.
///
/// A shard on fewer nodes than the factor is a finding only if the nodes that lack it were
/// examined: empty collections keep their shards, lazy shards are listed, tenants that are not
/// hot are not, and a node that could not be queried may hold unlisted shards
/// (`weaviate/weaviate adapters/repos/db/nodes.go @v1.32.0`).
enum PlacementChecks {
  static func findings(_ cluster: ClusterView, _ placement: Placement) -> [Finding] {
    // A cluster that was shrunk to one node keeps its factors, and works.
    let isOneNode = cluster.views.count == 1 && !ClusterIntactCheck.findings(cluster).isEmpty
    return (isOneNode ? [] : underReplicated(placement)) + readOnly(cluster) + notLoaded(cluster)
      + unavailable(cluster, placement)
      + failedRequests(cluster) + allReplicated(placement)
  }

  /// Every collection has several replicas, so warnings about a factor of 1 do not apply.
  private static func allReplicated(_ placement: Placement) -> [Finding] {
    guard let first = placement.collections.first,
      placement.collections.allSatisfy({ $0.factor > 1 })
    else { return [] }
    return [
      Finding(
        api: "all-replicated", samples: [(first.source, "\(first.name): factor \(first.factor)")])
    ]
  }

  private static func underReplicated(_ placement: Placement) -> [Finding] {
    var result: [Finding] = []
    for collection in placement.collections where !collection.hasTenants {
      let incomplete = collection.shards.filter {
        $0.nodes.count < collection.factor && !$0.mayBeElsewhere
      }
      guard collection.factor > 1, !incomplete.isEmpty else { continue }
      let holders = Set(incomplete.flatMap(\.nodes)).sorted()
      result.append(
        Finding(
          api: "fewer-replicas-than-factor",
          title: "Shards of a collection with factor \(collection.factor) are on fewer nodes",
          about: Subject(.collection, collection.name),
          samples: [
            (
              collection.source,
              "\(collection.name): \(incomplete.count) of \(collection.shards.count) shards only on "
                + holders.joined(separator: ", ")
            )
          ], values: ["nodes": holders, "shards": incomplete.map(\.name)]))
    }
    return result
  }

  private static func readOnly(_ cluster: ClusterView) -> [Finding] {
    var result: [Finding] = []
    for view in cluster.views {
      for (collection, shards) in view.shardStatuses.sorted(by: { $0.key < $1.key }) {
        let affected = shards.filter { $0.value == "READONLY" }.keys.sorted()
        guard !affected.isEmpty else { continue }
        result.append(
          Finding(
            api: "shards-read-only", about: .service(view.service),
            samples: [
              (
                view.source(.shards(collection)),
                "\(collection): \(affected.count) of \(shards.count) shards READONLY"
              )
            ], values: ["collection": [collection], "shards": affected]))
      }
    }
    guard result.isEmpty else { return result }
    let queried = cluster.views.filter { $0.shardStatuses.values.contains { !$0.isEmpty } }
    let statuses = queried.lazy.flatMap { $0.shardStatuses.values.lazy.flatMap(\.values) }
    guard !queried.isEmpty, !statuses.contains("UNAVAILABLE") else { return [] }
    return [
      Finding(
        api: "shards-writable",
        samples: queried.map { view in
          let collection = view.shardStatuses.keys.sorted().first ?? ""
          return (view.source(.shards(collection)), "\(view.service): READY")
        })
    ]
  }

  /// From 1.40 on, a shard that is out of reach is a status of a successful response.
  ///
  /// Its own status is that of any replica that answers, so only `per_node_status` shows the others.
  private static func unavailable(_ cluster: ClusterView, _ placement: Placement) -> [Finding] {
    placement.collections.compactMap { collection in
      let name: String = collection.name
      func closed(_ view: NodeView) -> [String] {
        (view.shardStatuses[name] ?? [:]).filter { shard, status in
          let replicas: [String: String] = view.replicaStatuses[name]?[shard] ?? [:]
          return status == "UNAVAILABLE" && replicas.values.allSatisfy { $0 == status }
        }.keys.sorted()
      }
      let away: [String: Set<String>] = cluster.shards(of: name, in: "UNAVAILABLE")
      let nodes: [String] = Set(away.values.joined()).sorted()
      let blocked: NodeView? = cluster.views.first { !closed($0).isEmpty }
      guard let view = blocked ?? cluster.views.first(where: { $0.shardStatuses[name] != nil }),
        blocked != nil || !nodes.isEmpty
      else { return nil }
      let shards: [String] = blocked.map(closed) ?? away.keys.sorted()
      let place: String = nodes.isEmpty ? "" : " on \(nodes.joined(separator: ", "))"
      let total: Int = view.shardStatuses[name]?.count ?? 0
      return Finding(
        api: blocked == nil ? "replicas-unavailable" : "shards-unavailable",
        about: Subject(.collection, name),
        samples: [
          (
            view.source(.shards(name)),
            "\(name): \(shards.count) of \(total) shards UNAVAILABLE\(place)"
          )
        ], values: ["collection": [name], "shards": shards, "nodes": nodes])
    }
  }

  private static func notLoaded(_ cluster: ClusterView) -> [Finding] {
    var result: [Finding] = []
    for view in cluster.listing {
      for node in view.nodes ?? [] where view.node == nil || node.name == view.node {
        let affected = (node.shards ?? []).filter { $0.isLoaded == false }
        guard !affected.isEmpty else { continue }
        result.append(
          Finding(
            api: "shards-not-loaded", about: cluster.subject(node.name),
            samples: [
              (view.source(.nodesVerbose), "\(node.name): \(affected.count) shards not loaded")
            ], values: ["shards": affected.map(\.name)]))
      }
    }
    return result
  }

  private static let shardErrors: [(text: String, id: String)] = [
    ("resolve node name", "shard-owner-unknown"), ("local index", "shard-owner-lacks-collection"),
    ("non-existing index", "collection-unknown-here"),
  ]

  /// Failed shard requests that name a missing node or collection.
  ///
  /// An example is `cannot get shards status for a non-existing index for Article`.
  private static func failedRequests(_ cluster: ClusterView) -> [Finding] {
    var result: [Finding] = []
    for view in cluster.views {
      for (request, failure) in view.failures.sorted(by: { $0.value.source < $1.value.source }) {
        guard case .shards(let collection) = request else { continue }
        guard let id = shardErrors.first(where: { failure.message.contains($0.text) })?.id
        else { continue }
        result.append(
          Finding(
            api: id, about: .service(view.service),
            samples: [(failure.source, failure.message)], values: ["collection": [collection]]))
      }
    }
    return result
  }
}
