import JSON
import Weaviate

/// One collection during a copy: its sources, its tenants, and its part of the report.
package final class CollectionCopy {
  /// The settings of all sources together.
  let settings: CollectionSettings
  /// The sources that have the collection.
  let sources: [CopySide]
  let target: CopySide
  let replicas: TargetReplicas
  var report: CopyReport.Collection
  /// The tenants that can be copied, each with its state on the sources.
  private(set) var tenants: [String: TenantStates.State] = [:]
  /// The named vectors that are added to the target while objects are written, in that order.
  var deferredVectors: [String] = []
  /// The samples from before the first comparison; nil until it starts.
  var writingSamples: [CopyTally.Sample]?
  /// What the last comparison said about replicas.
  var replicaFindings: [String] = []
  /// Whether a source was seen to change during the copy.
  var hasSeenChanges = false

  var ledger: VersionLedger? { target.server.copy.ledger }

  var name: String { settings.name }

  /// The settings of each source at the start.
  var sourceSettings: [CollectionSettings] { sources.compactMap { $0.collections[name] } }

  /// The partition of its objects, without a tenant.
  var partition: CopyPartition {
    var partition = settings.partition
    let existing = target.collections[name] ?? settings
    let vectors = settings.vectors.merging(existing.vectors) { $1 }
    partition.computedVectors = Set(vectors.filter { $0.value.module != nil }.keys)
    partition.ownVectors = Set(vectors.keys).subtracting(settings.vectors.keys)
    partition.ownProperties = Set(
      existing.properties(missingIn: settings).compactMap { $0["name"]?.string })
    return partition
  }

  /// The maximum number of tenants that are activated at once, to bound the server's memory.
  private static let maxActive = 20

  /// Nil if no source has the collection.
  init?(_ name: String, from all: [CopySide], to target: CopySide, at addresses: [CopyServer]) {
    sources = all.filter { $0.collections[name] != nil }
    let versions = sources.compactMap { $0.collections[name] }
    guard var merged = versions.first else { return nil }
    for other in versions.dropFirst() { merged.merge(other) }
    settings = merged
    self.target = target
    replicas = TargetReplicas(of: merged, on: target, servers: addresses)
    report = CopyReport.Collection(name: name, isNew: target.collections[name] == nil)
    report.sources = sources.map { CopyReport.Count(server: $0.server.base) }
    if Set(versions.map(\.schema.hasTenants)).count > 1 {
      report.failure = "it has tenants on some sources only; copy from one source at a time"
    }
  }

  /// Runs one step unless an earlier one failed; an error of this collection alone ends only it.
  func attempt(_ step: (CollectionCopy) throws(CopyError) -> Void) throws(CopyError) {
    guard report.failure == nil else { return }
    do {
      try step(self)
    } catch {
      guard error.isPartial else { throw error }
      report.failure = error.message
    }
  }

  // MARK: Tenants

  /// Reads the tenants of the sources; one that is active on any source counts as active.
  func readTenants() throws(CopyError) {
    guard settings.schema.hasTenants else { return }
    var offloaded: Set<String> = []
    for side in sources + (report.isNew ? [] : [target]) {
      for (tenant, state) in try side.tenants(of: name).states {
        if state == .offloaded, side !== target || tenants[tenant] != nil {
          offloaded.insert(tenant)
        } else if side !== target, tenants[tenant] != .active {
          tenants[tenant] = state
        }
      }
    }
    for tenant in offloaded.sorted() {
      drop(tenant, "is offloaded to a cloud storage, so it is not copied")
    }
  }

  private func drop(_ tenant: String, _ reason: String) {
    tenants[tenant] = nil
    report.tally.fail(tenant: tenant, reason)
  }

  /// The sources that have a partition.
  func sources(of partition: CopyPartition) -> [CopySide] {
    guard let tenant = partition.tenant else { return sources }
    return sources.filter { $0.knownTenants(of: name)?.states[tenant] != nil }
  }

  /// The collections with tenants that this one refers to.
  func referredTenantCollections(on side: CopySide) -> Set<String> {
    Set(settings.partition.references.values.joined()).filter { referred in
      (side === target ? sources + [target] : [side])
        .contains { $0.collections[referred]?.schema.hasTenants == true }
    }
  }

  // MARK: Partitions

  func reader(_ partition: CopyPartition) -> PartitionReader {
    PartitionReader(partition, from: sources(of: partition).map(\.server), to: replicas)
  }

  func resolver(_ partition: CopyPartition) -> ReferenceResolver {
    ReferenceResolver(
      partition: partition, sources: sources(of: partition).map(\.server), target: target.server,
      tenantCollections: referredTenantCollections(on: target))
  }

  /// Visits the collection, or each of its tenants while that is active.
  ///
  /// With `followsReferences` the tenant is active in the referred collections too. A tenant that
  /// fails keeps no other from being visited, and is left out from then on.
  func forEachPartition(
    followsReferences: Bool = false, _ visit: (CopyPartition) throws(CopyError) -> Void
  ) throws(CopyError) {
    var partition = partition
    guard settings.schema.hasTenants else { return try visit(partition) }
    var lists: [TenantStates] = []
    for side in sources + [target] {
      if let own = side.knownTenants(of: name) { lists.append(own) }
      guard followsReferences else { continue }
      for referred in referredTenantCollections(on: side).subtracting([name]).sorted() {
        try lists.append(side.tenants(of: referred))
      }
    }
    var rest = tenants.keys.sorted()[...]
    while !rest.isEmpty {
      let group = Array(rest.prefix(Self.maxActive))
      rest = rest.dropFirst(group.count)
      var changed: [(list: TenantStates, names: [String])] = []
      defer { report.gaps += changed.compactMap { $0.list.restore($0.names) } }
      for list in lists {
        let names = group.filter { tenants[$0] != nil }
        changed.append((list, names))
        do {
          try list.activate(names)
        } catch {
          guard error.isDenied else { throw error }
          changed.removeLast()
          for tenant in names where list.states[tenant] == .inactive {
            drop(
              tenant,
              "is inactive in \(list.collection) on \(list.server.base), and the key may not "
                + "activate it; use one with update_tenants")
          }
        }
      }
      for tenant in group where tenants[tenant] != nil {
        partition.tenant = tenant
        do {
          try visit(partition)
        } catch {
          guard error.isPartial else { throw error }
          drop(tenant, error.message)
        }
      }
    }
  }
}
