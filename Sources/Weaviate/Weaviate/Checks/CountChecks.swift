import Findings

/// Checks whether replicas hold the same objects: by their ids, or without those by their counts.
///
/// `objectCount` of `/v1/nodes` is not used, because it lags by minutes.
enum CountChecks {
  static func findings(_ cluster: ClusterView, _ placement: Placement) -> [Finding] {
    let nodes = cluster.serviceCount
    let collections = placement.collections
    let comparable: [Placement.Collection] = collections.filter { collection in
      collection.comparison?.differs == true
        || !collection.hasTenants && collection.counts.count > 1
    }
    return comparable.flatMap { compared($0, nodes: nodes, cluster) }
      + collections.compactMap { unequalContent(of: $0, cluster) }
      + settingsToLeaveOff(in: collections.filter(\.objectsDiffer), cluster)
      + failures(cluster) + ObjectTotalsCheck.findings(cluster, collections)
  }

  private static func unequalContent(of collection: Placement.Collection, _ cluster: ClusterView)
    -> Finding?
  {
    guard let text = collection.contentDifference,
      let view = cluster.views.first(where: { $0.comparisons[collection.name] != nil })
    else { return nil }
    return Finding(
      api: "content-differs", about: Subject(.collection, collection.name),
      samples: [(view.source(.comparison(collection.name)), text)],
      values: ["collection": [collection.name], "sample": [text]])
  }

  /// The settings that would undo missed deletes, and that a differing collection does not have yet.
  private static func settingsToLeaveOff(
    in differing: [Placement.Collection], _ cluster: ClusterView
  ) -> [Finding] {
    let settings: [String?] = [
      differing.allSatisfy(\.isAsync) ? nil : "async replication",
      differing.allSatisfy { $0.deletionStrategy == "TimeBasedResolution" }
        ? nil : "the deletion strategy TimeBasedResolution",
    ]
    let text: String = settings.compactMap(\.self).joined(separator: " or ")
    guard !text.isEmpty, let view = cluster.views.first else { return [] }
    return [
      Finding(
        api: "repair-settings-off", samples: [(view.source(.schemaLocal), "not set: \(text)")],
        values: ["settings": [text]])
    ]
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
    let areReplicas: Bool = areReplicas(collection, nodes: nodes)
    let subject = Subject(.collection, collection.name)
    let text: String = summary(of: collection)
    let samples = sources(collection.name, cluster).map { ($0, "\(collection.name): \(text)") }
    guard collection.objectsDiffer else {
      let name: String? = agreement(on: collection, areReplicas: areReplicas, cluster)
      return name.map { [Finding(api: $0, about: subject, samples: samples)] } ?? []
    }
    let fewest: Int? = collection.counts.values.min()
    let oddByIDs: [String]? = collection.comparison?.oddServices.map { service in
      cluster.view(ofService: service)?.displayName ?? service
    }
    let withFewest: [String] = collection.counts.filter { $0.value == fewest }.keys.sorted()
    // In one cluster, every node lists a replica of each shard.
    let listsReplicas: Bool =
      collection.factor > 1 && oddByIDs != nil && ClusterIntactCheck(cluster).objection == nil
    let oddNodes: [String] = (fewest == 0 ? nil : oddByIDs) ?? odd(collection.counts)
    var result = [
      Finding(
        api: areReplicas || listsReplicas ? "counts-differ" : "counts-differ-by-node",
        about: subject, samples: samples,
        values: [
          "counts": [text], "collection": [collection.name],
          // A finding sorts its values, so the node that differs most needs a key of its own.
          "odd": oddNodes, "farthest": Array(oddNodes.prefix(1)),
          "behind": withFewest.count < collection.counts.count ? withFewest : [],
        ])
    ]
    let empty = collection.counts.filter { $0.value == 0 }.keys.sorted()
    if collection.factor > 1, !empty.isEmpty {
      result.append(
        Finding(api: "replica-empty", about: subject, samples: samples, values: ["nodes": empty]))
    }
    return result
  }

  private static func summary(of collection: Placement.Collection) -> String {
    if let comparison = collection.comparison, comparison.differs { return comparison.phrase }
    return collection.counts.sorted { $0.key < $1.key }
      .map { "\($0.key) \($0.value)" }.joined(separator: ", ")
  }

  /// The name of the finding for a collection of which no node is known to lack an object.
  private static func agreement(
    on collection: Placement.Collection, areReplicas: Bool, _ cluster: ClusterView
  ) -> String? {
    guard !collection.isUndecided else { return nil }
    guard Set(collection.counts.values).count == 1 else {
      return collection.comparison?.hasReachedEnd == true ? "objects-equal" : "counts-in-flux"
    }
    let isUnreadable: Bool = cluster.views.contains { $0.hasObject[collection.name] == false }
    return areReplicas && !isUnreadable ? "counts-equal" : nil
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
    let compared: NodeView? = cluster.views.first { view in
      view.comparisons[collection].map { $0.isWhole || $0.differs } ?? false
    }
    if let compared { return [compared.source(.comparison(collection))] }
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
