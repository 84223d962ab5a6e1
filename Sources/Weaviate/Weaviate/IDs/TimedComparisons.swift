import Essentials
import Platform

/// The comparisons of ids that fit into the time of one report.
struct TimedComparisons {
  let cluster: ClusterView
  /// By service.
  let readers: [String: NodeReader]
  /// By collection, the id after which an earlier report has stopped.
  let starts: [String: String]
  /// Whether equal counts are doubted too; a surplus can hide a missing object.
  let includesEqualCounts: Bool

  /// Beside a writer, a slow replica may take this long for a batch.
  private static let writeSeconds = 10.0
  private static let secondLookSeconds = 0.7

  /// By collection; one that a node refuses to list has no result.
  func run(seconds: Double, progress: (String) -> Void) -> [String: ReplicaComparison] {
    let deadline: ContinuousClock.Instant = .now + .seconds(seconds)
    let due: [Placement.Collection] = dueCollections
    var results: [String: ReplicaComparison] = [:]
    for (number, collection) in due.enumerated() {
      progress("comparing the replicas of \(collection.name)")
      // A large collection leaves half of the time to those after it.
      let share: Duration = (deadline - .now) / min(2, due.count - number)
      results[collection.name] = compare(collection, until: .now + share)
    }
    return results
  }

  /// Those whose counts differ come first, and among equals the smaller.
  private var dueCollections: [Placement.Collection] {
    let isIntact: Bool = ClusterIntactCheck(cluster).objection == nil
    func isDue(_ collection: Placement.Collection) -> Bool {
      guard collection.counts.count > 1 else { return false }
      guard collection.countsDiffer else {
        return includesEqualCounts && isIntact && collection.factor > 1
      }
      // A listing would wait for shards that do not exist, and their nodes would log that.
      return !cluster.isSplit || CountChecks.areReplicas(collection, nodes: cluster.serviceCount)
    }
    func rank(_ collection: Placement.Collection) -> (Int, Int) {
      (collection.countsDiffer ? 0 : 1, collection.counts.values.max() ?? 0)
    }
    return Placement(cluster).collections.filter(isDue).sorted { rank($0) < rank($1) }
  }

  private func compare(_ collection: Placement.Collection, until deadline: ContinuousClock.Instant)
    -> ReplicaComparison?
  {
    let counted: [NodeView] = cluster.views.filter { collection.counts[$0.displayName] != nil }
    let listings: [ObjectListing] = counted.compactMap { readers[$0.service] }.map {
      ObjectListing($0, collection: collection.name)
    }
    var walk = ReplicaWalk(
      services: counted.map(\.service), listings: listings, after: starts[collection.name] ?? "")
    walk.waitForWrites = { Poller.sleep(seconds: Self.secondLookSeconds) }
    if collection.recounts.contains(where: { collection.counts[$0.key] != $0.value }) {
      walk.settledUntil = Int((Date().timeIntervalSince1970 - Self.writeSeconds) * 1000)
    }
    do throws(TestResult.Reason) {
      while !walk.comparison.hasReachedEnd, .now < deadline { try walk.advance() }
    } catch {
      guard error == .tooSlow || walk.comparison.idsDiffer else { return nil }
    }
    return walk.comparison
  }
}
