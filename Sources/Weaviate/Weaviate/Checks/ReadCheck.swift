import Findings

/// Detects objects that are counted but cannot be read.
///
/// A filtered count uses the index of ids, which can outlive the objects: after a downgrade every
/// node counted 30 objects, and none was left.
enum ReadCheck {
  static func findings(_ cluster: ClusterView) -> [Finding] {
    Set(cluster.views.flatMap(\.unreadable)).sorted().flatMap { collection -> [Finding] in
      let affected = cluster.views.filter { $0.unreadable.contains(collection) }
      let empty = cluster.views.count { $0.ownCounts[collection] == 0 }
      // Any node that returned an object, or did not respond, may still have a copy.
      let isLost = affected.count + empty == cluster.nodeCount
      return affected.map { view in
        Finding(
          api: isLost ? "objects-lost" : "replica-unreadable",
          title: isLost
            ? "No node returns an object of \(collection)"
            : "The node counts objects of \(collection), but returns none",
          about: .service(view.service),
          samples: [
            (
              view.source(.firstObject(collection)),
              "\(collection): \(view.ownCounts[collection] ?? 0) counted, none returned"
            )
          ], values: ["collection": [collection]])
      }
    }
  }
}
