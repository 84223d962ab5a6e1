package import Findings

/// Detects objects that are counted but cannot be read.
///
/// A filtered count uses the index of ids, which outlives the objects: after a downgrade every node
/// counted 30 objects, and none was left. A collection whose objects were all deleted looks the same.
package enum ReadCheck {
  /// The finding for a collection of which no node returns an object.
  package static let unlistedID: String = "weaviate/api/objects-unlisted"

  /// The findings which show that a node has met files that it could not read.
  private static let signsOfLoss: [String] = [
    "container/image-downgraded", "weaviate/downgrade-reverted", "weaviate/older-version-runs",
    "weaviate/storage/version-from-future",
  ]

  static func findings(_ cluster: ClusterView) -> [Finding] {
    Set(cluster.views.flatMap(\.unreadable)).sorted().flatMap { collection -> [Finding] in
      let affected = cluster.views.filter { $0.unreadable.contains(collection) }
      let isReadElsewhere: Bool = cluster.views.contains { $0.hasObject[collection] == true }
      let empty: Int = cluster.views.count { $0.ownCounts[collection] == 0 }
      // A node that did not respond may still have a copy.
      guard isReadElsewhere || affected.count + empty == cluster.nodeCount else { return [] }
      return affected.map { view in
        let sample = "\(collection): \(view.ownCounts[collection] ?? 0) counted, none returned"
        return Finding(
          api: isReadElsewhere ? "replica-unreadable" : "objects-unlisted",
          title: isReadElsewhere
            ? "The node counts objects of \(collection), but returns none"
            : "No node returns an object of \(collection)",
          about: .service(view.service), samples: [(view.source(.firstObject(collection)), sample)],
          values: ["collection": [collection]])
      }
    }
  }

  /// The findings in which unlisted objects are lost, if something else than a count says so too.
  package static func confirmingLosses(in found: FindingSet) -> FindingSet {
    guard signsOfLoss.contains(where: { found.contains($0) }) else { return found }
    return FindingSet(
      found.all.map { finding in
        guard finding.id == unlistedID else { return finding }
        var loss = Finding(
          api: "objects-lost", title: finding.title, about: finding.subject, values: finding.values)
        loss.samples = finding.samples
        return loss
      })
  }

  /// What to say of such a collection without a sign of a loss.
  package static func remark(on collection: String) -> String {
    "\(collection) had objects and has none now; unless all were deleted, restore a backup"
  }
}
