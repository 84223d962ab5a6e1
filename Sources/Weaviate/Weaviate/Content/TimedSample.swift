/// Compares the properties and vectors of the sample of `cluster verify`, as far as a report has time.
///
/// Equal ids and times do not prove replicas equal: a search can leave a partial object, and each
/// replica merges a PATCH into its own copy.
struct TimedSample {
  let collection: Placement.Collection
  /// The nodes of the comparison, in its order.
  let nodes: [(name: String, reader: NodeReader)]
  /// Whether a difference of versions may be a write that has not reached all replicas yet.
  let mayBeInFlight: (ReplicaDifference) -> Bool

  /// Adds the samples of some tenants, or with `[nil]` that of the collection.
  func add(
    of tenants: [String?], to comparison: inout ReplicaComparison,
    until deadline: ContinuousClock.Instant
  ) {
    let size: Int = ContentSample.size(forEachOf: tenants.count)
    // A walk through all ids has counted every missing and outdated object already.
    let addsVersions: Bool = !comparison.isWhole && !comparison.differs
    for tenant in tenants where .now < deadline {
      let replicas = ReplicaContents(nodes.map { route(through: $0, tenant: tenant) })
      guard let listing = replicas.routes.first?.listing,
        let ids = try? ContentSample.ids(size, of: listing, until: .now + (deadline - .now) / 2)
      else { continue }
      for id in ids where .now < deadline {
        guard let outcome = try? replicas.compare(id) else { break }
        if case .changed = outcome { continue }
        if case .same = outcome {
          comparison.sampled += 1
        } else if let difference = try? versions(of: id, in: replicas) {
          add(difference, to: &comparison, addsVersions: addsVersions, replicas)
        }
      }
    }
  }

  private func add(
    _ difference: ReplicaDifference, to comparison: inout ReplicaComparison, addsVersions: Bool,
    _ replicas: ReplicaContents
  ) {
    guard difference.newest > 0 else { return }
    if difference.nodesBehind == 0 {
      // The newest write may have reached the last replica since the comparison.
      guard let outcome = try? replicas.compare(difference.id) else { return }
      if case .changed = outcome { return }
      comparison.sampled += 1
      if case .same = outcome { return }
      comparison.unequalInSample += 1
    } else if addsVersions, replicas.routes.allSatisfy({ $0.name != nil }),
      !mayBeInFlight(difference)
    {
      comparison.add(difference)
    }
  }

  private func versions(of id: String, in replicas: ReplicaContents) throws(TestResult.Reason)
    -> ReplicaDifference
  {
    var versions: [Int?] = []
    for route in replicas.routes {
      try versions.append(route.listing.content(of: id, on: route.name)?.written)
    }
    return ReplicaDifference(id: id, versions: versions)
  }

  /// No node is asked by name for a shard that it lacks; old releases would create it.
  private func route(through node: (name: String, reader: NodeReader), tenant: String?)
    -> ReplicaContents.Route
  {
    let shards: [Placement.Shard] = collection.shards.filter { tenant ?? $0.name == $0.name }
    let holdsAll: Bool = !shards.isEmpty && shards.allSatisfy { $0.nodes.contains(node.name) }
    return ReplicaContents.Route(
      ObjectListing(node.reader, collection: collection.name, tenant: tenant),
      name: holdsAll ? node.name : nil)
  }
}
