import Basics

/// Each collection with its shards and the nodes that hold them, combined from all responses.
package struct Placement: Sendable {
  package struct Shard: Sendable {
    package var name: String
    /// The nodes on which it was seen, sorted.
    package var nodes: [String]
    /// The nodes that it was assigned to (1.31 and later); empty where unknown.
    package var assigned: [String]
    /// Whether a node that should hold it could not be queried.
    var mayBeElsewhere: Bool
  }

  package struct Collection: Sendable {
    package var name: String
    package var factor: Int
    package var isAsync: Bool
    package var hasTenants: Bool
    /// The nodes whose own schema holds it, sorted.
    package var schemaOn: [String]
    package var shards: [Shard]
    /// Objects by node, as listed if `areCountsExact`; else the server's count, which may be too high.
    package var counts: [String: Int]
    /// Whether the counts are those of each node's own replicas, so that they can be compared.
    var areCountsOwn: Bool
    /// Where its shards were listed.
    var source: String
    /// The number of shards that its settings ask for.
    var desiredShards: Int?
    /// By node, its count a moment later.
    var recounts: [String: Int] = [:]
    /// Nil where no ids were compared, as in responses that somebody has saved by hand.
    package var comparison: ReplicaComparison?
    /// Nil if the server has no such setting.
    package var deletionStrategy: String?
    /// The state of each tenant; empty if the tenants were not listed.
    var tenantStates: [String: String] = [:]
    /// Whether a node has GraphQL disabled, so that it cannot count.
    var isCountingDisabled: Bool = false
    /// Whether the server is still restoring one of its replicas, whose listings a peer then answers.
    var isRecovering: Bool = false

    /// Whether only listings can show that its replicas differ.
    var isComparedWithoutCounts: Bool { isCountingDisabled || !tenantStates.isEmpty }

    /// What the comparison of its replicas has left out, as a clause; nil if nothing.
    package var comparisonGap: String? {
      guard factor > 1, comparison != nil || isComparedWithoutCounts else { return nil }
      let items: String = hasTenants ? "tenants" : "objects"
      guard let comparison else { return "its \(items) were not compared" }
      guard !isRecovering else { return "a replica is still being restored from its peers" }
      guard comparison.isWhole else { return "some of its \(items) were not compared" }
      return comparison.recentDifferences > 0 ? "its latest writes were not compared" : nil
    }

    package var areCountsExact: Bool { comparison?.isWhole ?? false }

    /// Whether the nodes hold different objects or versions; the counts decide only where no ids are known.
    package var objectsDiffer: Bool { comparison?.differs ?? countsDiffer }

    /// How a sample differs in properties or vectors, as a clause; nil if it does not.
    package var contentDifference: String? {
      guard let comparison, comparison.unequalInSample > 0 else { return nil }
      return "\(comparison.unequalInSample) of \(comparison.sampled.counting("sampled object")) of "
        + "\(name) \(comparison.unequalInSample == 1 ? "has" : "have") different properties or vectors"
    }

    /// Whether the counts differ, and the comparison has not come far enough to say why.
    package var isUndecided: Bool {
      comparison?.hasReachedEnd == false && !objectsDiffer && countsDiffer
    }

    /// Whether the counts differ by more than writes in flight explain.
    ///
    /// Nodes count at different moments. Between two counts each, equal replicas pass through a
    /// common number. A single reading may be off by one object in a hundred, up to one batch.
    var countsDiffer: Bool {
      guard let least = counts.values.min(), let most = counts.values.max(), least < most else {
        return false
      }
      let pairs: [(Int, Int)] = counts.compactMap { node, first in
        recounts[node].map { (first, $0) }
      }
      guard pairs.count == counts.count else {
        return least <= 0 || most - least > min(100, 1 + most / 100)
      }
      return pairs.contains { low in pairs.contains { max(low.0, low.1) < min($0.0, $0.1) } }
    }

    /// The nodes that hold at least one of its shards, sorted.
    package var shardsOn: [String] { Set(shards.flatMap(\.nodes)).sorted() }
  }

  package let collections: [Collection]

  package init(_ cluster: ClusterView) {
    func byNode(_ count: (NodeView) -> Int?) -> [String: Int] {
      Dictionary(cluster.views.compactMap { view in count(view).map { (view.displayName, $0) } }) {
        $1
      }
    }
    let schemas = cluster.views.flatMap { $0.localSchema ?? $0.schema ?? [] }.distinct(by: \.name)
    let known = cluster.views.map { (node: $0.displayName, names: $0.localCollections ?? []) }
    let countsLocally = cluster.views.allSatisfy(\.countsLocally)
    let held = Self.held(cluster)
    collections = schemas.sorted { $0.name < $1.name }.map { schema in
      let schemaOn = Set(known.filter { $0.names.contains(schema.name) }.map(\.node))
      let own: [String: Int] = byNode { $0.ownCounts[schema.name] }
      let shards = held.byCollection[schema.name] ?? [:]
      var collection = Collection(
        name: schema.name, factor: schema.factor, isAsync: schema.isAsync,
        hasTenants: schema.hasTenants, schemaOn: schemaOn.sorted(),
        shards: shards.keys.sorted().map { shard in
          let nodes = shards[shard] ?? []
          let assigned = cluster.views.compactMap { $0.assigned[schema.name]?[shard] }.first ?? []
          let unobserved =
            assigned.isEmpty ? held.unobserved : held.unobserved.intersection(assigned)
          return Shard(
            name: shard, nodes: nodes.sorted(), assigned: assigned,
            mayBeElsewhere: !unobserved.subtracting(nodes).isEmpty)
        }, counts: own.isEmpty ? byNode { $0.counts[schema.name] } : own,
        areCountsOwn: !own.isEmpty || countsLocally, source: held.source,
        desiredShards: schema.desiredShards, recounts: byNode { $0.recounts[schema.name] },
        comparison: cluster.comparison(of: schema.name))
      collection.deletionStrategy = schema.deletionStrategy
      collection.tenantStates =
        cluster.views.lazy.compactMap { $0.tenantStates[schema.name] }.first ?? [:]
      collection.isCountingDisabled = cluster.views.contains { view in
        let failure = view.failures[.count(schema.name)] ?? view.failures[.ownCount(schema.name)]
        return failure?.isOfDisabledAPI ?? false
      }
      collection.isRecovering = !cluster.shards(of: schema.name, in: "RECOVERING").isEmpty
      if let comparison = collection.comparison, comparison.isWhole, !schema.hasTenants {
        let listed: [String: Int] = byNode { view in
          comparison.replicas.first { $0.service == view.service }?.listed
        }
        collection.counts.merge(listed) { _, exact in exact }
        collection.areCountsOwn = true
      }
      return collection
    }
  }

  /// The listed shards, and the nodes whose shards are unknown.
  private static func held(
    _ cluster: ClusterView
  ) -> (byCollection: [String: [String: Set<String>]], unobserved: Set<String>, source: String) {
    var byCollection: [String: [String: Set<String>]] = [:]
    var listed: Set<String> = []
    var named = Set(cluster.expectedNames)
    for view in cluster.listing {
      for node in view.nodes ?? [] {
        named.insert(node.name)
        if node.shards != nil || node.status == "HEALTHY" { listed.insert(node.name) }
        for shard in node.shards ?? [] {
          byCollection[shard.collection, default: [:]][shard.name, default: []].insert(node.name)
        }
      }
    }
    let source = cluster.listing.first?.source(.nodesVerbose) ?? "api"
    return (byCollection, named.subtracting(listed), source)
  }
}
