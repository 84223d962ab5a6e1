import Basics
import Docker
import Findings
import Weaviate

/// The reads that fail because replicas have different deletion times, which a whole cluster does not end.
///
/// A restart can erase those times. No report can test for that, since such a read repairs replicas.
struct DeleteConflicts {
  private static let ids: [String] = [
    "weaviate/replication/delete-conflict", "weaviate/replication/delete-conflict-in-collection",
  ]
  /// A client that has logged no such read for this long may no longer ask for those ids.
  private static let maxPauseSeconds = 120.0

  /// The collections in which such reads can fail.
  private let collections: [String]
  private let isOngoing: Bool

  /// Nil unless such a read has failed, and its collection has a strategy with which it fails again.
  init?(
    _ found: FindingSet, _ reading: ClusterReading, containers: [ContainerInspection],
    now: Timestamp?
  ) {
    let failures: [Finding] = found.all(Self.ids[0])
    let named: [String] = found.all(Self.ids[1]).flatMap { $0.values["collection"] ?? [] }
    collections = reading.placement.collections.filter { collection in
      collection.factor > 1 && collection.deletionStrategy == "NoAutomatedResolution"
        && (named.isEmpty || named.contains(collection.name))
    }.map(\.name)
    guard !failures.isEmpty, !collections.isEmpty else { return nil }
    guard let last = failures.compactMap(\.last).max() else {
      isOngoing = false
      return
    }
    // A repair of missed deletes stops the clients, and starts them at its end.
    let mayBeRepaired: Bool = containers.contains { container in
      !container.isWeaviate && !container.isOneOff && container.restartCount == 0
        && container.state.started ?? last > last
    }
    isOngoing = !mayBeRepaired && now?.seconds(since: last) ?? 0 < Self.maxPauseSeconds
  }

  /// The ids of the logged findings that still hold.
  var lastingIDs: [String] { isOngoing ? Self.ids : [] }

  /// What to do if they come back; nil while the cause has the same advice.
  var advice: String? {
    guard !isOngoing else { return nil }
    return "If reads of deleted ids in \(collections.listed(max: 3)) fail again while the replicas "
      + "hold the same objects, set the deletionStrategy to TimeBasedResolution. That can undo a "
      + "later batch delete that a node misses."
  }
}
