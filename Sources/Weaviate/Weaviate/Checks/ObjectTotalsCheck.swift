import Findings

/// Checks all counts together: whether all replicas agree, or no object is left.
///
/// Agreement ends logged errors about damaged files and missed writes. An empty cluster may be new,
/// so it means a loss only together with a replaced container.
enum ObjectTotalsCheck {
  static func findings(_ cluster: ClusterView, _ collections: [Placement.Collection]) -> [Finding] {
    emptyFiles(cluster) + ofCounts(cluster, collections)
  }

  /// Reports that no shard has objects on disk.
  ///
  /// These numbers lag by minutes, so a loss needs further evidence.
  private static func emptyFiles(_ cluster: ClusterView) -> [Finding] {
    let shards = cluster.views.map { ($0, ($0.nodes ?? []).flatMap { $0.shards ?? [] }) }
    guard let (view, own) = shards.first, !own.isEmpty,
      shards.allSatisfy({ $0.1.allSatisfy { $0.writtenObjects == 0 } })
    else { return [] }
    let names = Set(own.map(\.collection)).sorted().prefix(3).joined(separator: ", ")
    return [
      Finding(api: "files-without-objects", samples: [(view.source(.nodesVerbose), "\(names): 0")])
    ]
  }

  private static func ofCounts(
    _ cluster: ClusterView, _ collections: [Placement.Collection]
  ) -> [Finding] {
    let nodes = cluster.serviceCount
    guard cluster.views.count == nodes,
      cluster.views.allSatisfy({ $0.localSchema != nil && $0.ready == 200 }),
      !collections.contains(where: \.hasTenants),
      collections.allSatisfy({ $0.counts.count == nodes }),
      !cluster.views.contains(where: hasFailedCount)
    else { return [] }
    let samples = collections.prefix(3).compactMap { collection in
      CountChecks.sources(collection.name, cluster).first.map {
        ($0, "\(collection.name): \(collection.counts.values.max() ?? 0)")
      }
    }
    if collections.allSatisfy({ $0.counts.values.allSatisfy { $0 == 0 } }) {
      let schema = cluster.views.prefix(1).map { ($0.source(.schemaLocal), "no collection") }
      return [Finding(api: "holds-nothing", samples: collections.isEmpty ? schema : samples)]
    }
    let areAlike = collections.allSatisfy { collection in
      !collection.objectsDiffer && !collection.isUndecided && collection.contentDifference == nil
        && (collection.factor == 1 || CountChecks.areReplicas(collection, nodes: nodes))
    }
    guard areAlike else { return [] }
    return [Finding(api: "replicas-alike", samples: samples)]
  }

  private static func hasFailedCount(_ view: NodeView) -> Bool {
    !view.unreadable.isEmpty || view.failures.contains { $0.key.countedCollection != nil }
  }
}
