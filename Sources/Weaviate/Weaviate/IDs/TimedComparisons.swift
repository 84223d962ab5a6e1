import Essentials
import Platform

/// The comparisons of replicas that fit into the time of one report.
struct TimedComparisons {
  let cluster: ClusterView
  /// By service.
  let readers: [String: NodeReader]
  /// By collection, the id or tenant after which an earlier report has stopped.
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
      results[collection.name] =
        collection.hasTenants
        ? compareTenants(of: collection, until: .now + share)
        : compare(collection, until: .now + share)
    }
    return results
  }

  /// Adds the content of a sample to each comparison that has found no missing object.
  func addSamples(
    to comparisons: inout [String: ReplicaComparison], seconds: Double, progress: (String) -> Void
  ) {
    guard includesEqualCounts, ClusterIntactCheck(cluster).objection == nil else { return }
    let deadline: ContinuousClock.Instant = .now + .seconds(seconds)
    let due: [Placement.Collection] = dueCollections.filter { collection in
      collection.factor > 1 && comparisons[collection.name]?.idsDiffer == false
    }
    for (number, collection) in due.enumerated() {
      guard var comparison = comparisons[collection.name] else { continue }
      progress("comparing the content of \(collection.name)")
      let nodes = comparison.replicas.compactMap { replica -> (String, NodeReader)? in
        guard let view = cluster.view(ofService: replica.service) else { return nil }
        return readers[replica.service].map { (view.displayName, $0) }
      }
      guard nodes.count == comparison.replicas.count else { continue }
      let start: String = starts[collection.name] ?? ""
      let tenants: [String?] =
        collection.hasTenants ? loadedTenants(of: collection).filter { $0 > start } : [nil]
      let sample = TimedSample(
        collection: collection, nodes: nodes, mayBeInFlight: Self.inFlightTest(for: collection))
      sample.add(
        of: tenants, to: &comparison, until: .now + (deadline - .now) / (due.count - number))
      comparisons[collection.name] = comparison
    }
  }

  /// Those whose counts differ come first, and among equals the smaller.
  private var dueCollections: [Placement.Collection] {
    let isIntact: Bool = ClusterIntactCheck(cluster).objection == nil
    func isDue(_ collection: Placement.Collection) -> Bool {
      guard collection.counts.count > 1 || collection.isComparedWithoutCounts else { return false }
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

  /// Compares the loaded tenants in the order of their names; a listing would load any other.
  private func compareTenants(
    of collection: Placement.Collection, until deadline: ContinuousClock.Instant
  ) -> ReplicaComparison {
    let start: String = starts[collection.name] ?? ""
    let loaded: [String] = loadedTenants(of: collection)
    var total = ReplicaComparison(
      replicas: cluster.views.map { ReplicaComparison.Replica(service: $0.service) },
      isResumed: !start.isEmpty, agreedUntil: start,
      skippedTenants: collection.tenantStates.count - loaded.count)
    for tenant in loaded where tenant > start {
      guard .now < deadline else { return total }
      if let comparison = compare(collection, tenant: tenant, until: deadline) {
        total.add(comparison, ofTenant: tenant)
      } else {
        total.skippedTenants += 1
      }
    }
    total.hasReachedEnd = true
    return total
  }

  /// The active tenants of which every replica is loaded, sorted.
  private func loadedTenants(of collection: Placement.Collection) -> [String] {
    let loadedByNode: [LoadedShards] = cluster.views.map(LoadedShards.init)
    let replicaCount: Int = min(collection.factor, cluster.nodeCount)
    let loaded: [Placement.Shard] = collection.shards.filter { shard in
      ["HOT", "ACTIVE"].contains(collection.tenantStates[shard.name] ?? "")
        && shard.nodes.count >= replicaCount
        && loadedByNode.allSatisfy { $0.include(tenant: shard.name, of: collection.name) }
    }
    return loaded.map(\.name).filter(TenantList.isPlain)
  }

  private func compare(
    _ collection: Placement.Collection, tenant: String? = nil,
    until deadline: ContinuousClock.Instant
  ) -> ReplicaComparison? {
    let compared: [NodeView] = cluster.views.filter { view in
      collection.isComparedWithoutCounts || collection.counts[view.displayName] != nil
    }
    let listings: [ObjectListing] = compared.compactMap { readers[$0.service] }.map { reader in
      ObjectListing(reader, collection: collection.name, tenant: tenant)
    }
    let start: String = starts[collection.name] ?? ""
    var walk = ReplicaWalk(
      services: compared.map(\.service), listings: listings,
      after: tenant == nil && ReplicaDifference.isID(start) ? start : "",
      hasRemoteShards: collection.factor > 1 && collection.factor < cluster.nodeCount)
    walk.waitForWrites = { Poller.sleep(seconds: Self.secondLookSeconds) }
    walk.mayBeInFlight = Self.inFlightTest(for: collection)
    do throws(TestResult.Reason) {
      while !walk.comparison.hasReachedEnd, .now < deadline { try walk.advance() }
    } catch {
      // Where the counts differ, they decide in place of a listing that a node refuses.
      guard error == .tooSlow || walk.comparison.differs || !collection.countsDiffer else {
        return nil
      }
    }
    return walk.comparison
  }

  /// Steady counts show that no client inserts objects, but not that none updates them.
  private static func inFlightTest(for collection: Placement.Collection)
    -> (ReplicaDifference) -> Bool
  {
    let settledUntil = Int((Date().timeIntervalSince1970 - writeSeconds) * 1000)
    let mayHaveInserts: Bool =
      collection.isComparedWithoutCounts
      || collection.recounts.contains { collection.counts[$0.key] != $0.value }
    return { difference in
      difference.newest > settledUntil && (mayHaveInserts || !difference.versions.contains(nil))
    }
  }
}
