import Findings

/// Checks whether replicas hold the same number of objects.
///
/// Counts are compared only if each is local (`Placement`) and every queried node holds every
/// shard. `objectCount` of `/v1/nodes` is not used, because it lags by minutes.
enum CountChecks {
  static func findings(_ cluster: ClusterView, _ placement: Placement) -> [Finding] {
    let nodes = cluster.serviceCount
    let collections = placement.collections
    return collections.filter { !$0.hasTenants && $0.counts.count > 1 }
      .flatMap { compared($0, nodes: nodes, cluster) }
      + failures(cluster) + ObjectTotalsCheck.findings(cluster, collections)
  }

  /// Whether the counts are those of whole replicas, one on each node.
  static func areReplicas(_ collection: Placement.Collection, nodes: Int) -> Bool {
    collection.factor > 1 && collection.areCountsOwn
      && (collection.factor >= nodes || isEverywhere(collection))
  }

  private static func isEverywhere(_ collection: Placement.Collection) -> Bool {
    let queried = Set(collection.counts.keys)
    return !collection.shards.isEmpty
      && collection.shards.allSatisfy { queried.isSubset(of: Set($0.nodes).union($0.assigned)) }
  }

  private static func compared(
    _ collection: Placement.Collection, nodes: Int, _ cluster: ClusterView
  ) -> [Finding] {
    let distinct = Set(collection.counts.values)
    let areReplicas = areReplicas(collection, nodes: nodes)
    let subject = Subject(.collection, collection.name)
    let text = collection.counts.sorted { $0.key < $1.key }
      .map { "\($0.key) \($0.value)" }.joined(separator: ", ")
    let samples = sources(collection.name, cluster).map { ($0, "\(collection.name): \(text)") }
    if distinct.count == 1 {
      guard areReplicas, !cluster.views.contains(where: { $0.hasObject[collection.name] == false })
      else { return [] }
      return [Finding(api: "counts-equal", about: subject, samples: samples)]
    }
    let listed = cluster.views.compactMap { $0.equalObjects[collection.name] }.first
    if let nodes = listed.map({ miscounting(collection, listed: $0) }), !nodes.isEmpty {
      return nodes.map { node in
        Finding(
          api: "count-wrong", about: .service(cluster.service(of: node) ?? node), samples: samples,
          values: ["counts": [text], "collection": [collection.name]])
      }
    }
    if listed != nil {
      let note = "all replicas of \(collection.name) list the same objects, but count \(text)"
      return [
        Finding(api: "objects-equal", about: subject, samples: samples, values: ["note": [note]])
      ]
    }
    guard collection.countsDiffer else {
      return [Finding(api: "counts-in-flux", about: subject, samples: samples)]
    }
    var result = [
      Finding(
        api: areReplicas ? "counts-differ" : "counts-differ-by-node", about: subject,
        samples: samples,
        values: [
          "counts": [text], "collection": [collection.name], "odd": odd(collection.counts),
          "behind": collection.counts.filter { $0.value == distinct.min() }.keys.sorted(),
        ])
    ]
    let empty = collection.counts.filter { $0.value == 0 }.keys.sorted()
    if collection.factor > 1, !empty.isEmpty {
      result.append(
        Finding(api: "replica-empty", about: subject, samples: samples, values: ["nodes": empty]))
    }
    return result
  }

  /// The nodes whose count is off.
  ///
  /// Beside a writer that can be only one, where the others agree and are nearer to the listing.
  private static func miscounting(_ collection: Placement.Collection, listed: Int) -> [String] {
    if collection.recounts == collection.counts {
      return collection.counts.filter { $0.value != listed }.keys.sorted()
    }
    let distances = collection.counts.mapValues { abs(Double($0) - Double(listed)) }
    guard let node = distances.max(by: { ($0.value, $0.key) < ($1.value, $1.key) })?.key else {
      return []
    }
    var others = collection
    others.counts[node] = nil
    return collection.countsDiffer && !others.countsDiffer ? [node] : []
  }

  /// The nodes with the fewest objects, or the one that counts more than several that agree.
  private static func odd(_ counts: [String: Int]) -> [String] {
    let fewest = counts.filter { $0.value == counts.values.min() }
    let others = counts.filter { fewest[$0.key] == nil }
    let isOutvoted: Bool = others.count == 1 && fewest.count > 1 && counts.values.min() != 0
    return (isOutvoted ? others : fewest).keys.sorted()
  }

  /// Where the counts of a collection were read.
  static func sources(_ collection: String, _ cluster: ClusterView) -> [String] {
    let own = cluster.views.filter { $0.ownCounts[collection] != nil }
    guard own.isEmpty else { return own.map { $0.source(.ownCount(collection)) } }
    return cluster.views.filter { $0.counts[collection] != nil }
      .map { $0.source(.count(collection)) }
  }

  /// Whether a failed count is a fault, as with `this is most likely because no schema is present`.
  ///
  /// It is not if GraphQL is off (422, 410), missing or forbidden.
  private static func isFailure(_ failure: NodeView.Failure) -> Bool {
    failure.status == 200 || failure.status >= 500
      || failure.message.contains("no schema is present")
  }

  private static func failures(_ cluster: ClusterView) -> [Finding] {
    cluster.views.flatMap { view in
      view.failures.sorted { $0.value.source < $1.value.source }.compactMap { entry in
        guard let collection = entry.key.countedCollection, isFailure(entry.value) else {
          return nil
        }
        return Finding(
          api: "count-failed", about: .service(view.service),
          samples: [(entry.value.source, entry.value.message)], values: ["collection": [collection]]
        )
      }
    }
  }
}

extension SavedResponse.APIRequest {
  /// The collection whose objects it counts; nil for other requests.
  var countedCollection: String? {
    switch self {
    case .count(let collection), .ownCount(let collection): collection
    default: nil
    }
  }
}
