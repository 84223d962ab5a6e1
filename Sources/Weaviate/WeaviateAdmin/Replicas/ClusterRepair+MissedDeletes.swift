import Basics
import Findings
import Weaviate
import WeaviateCopy

/// A partition in which no replica holds an object that another has deleted.
struct ClearedPartition {
  let partition: CopyPartition

  fileprivate init(_ partition: CopyPartition) { self.partition = partition }
}

/// The collections whose active partitions were found free of missed deletes, or made so.
struct ClearedCollections {
  fileprivate var names: Set<String>

  func contains(_ collection: String) -> Bool { names.contains(collection) }

  subscript(partition: CopyPartition) -> ClearedPartition? {
    contains(partition.collection) ? ClearedPartition(partition) : nil
  }
}

/// Settling the deletes that a replica has missed, before a read or async replication undoes them.
///
/// The order of the requests was tested on real servers; see `Repairs.md`.
extension ClusterRepair {
  /// Leaves no object that one replica holds and another has deleted, or else refuses.
  ///
  /// A collection that cannot be listed is not cleared, and keeps the manual strategy.
  /// `emptiedServices` returns the services whose replica of a collection this repair has emptied.
  func settleMissedDeletes(in replicated: [CollectionSchema], emptiedServices: (String) -> [String])
    throws -> ClearedCollections
  {
    // A node that still loads lets its peers answer, so its listings prove nothing.
    let areReady: Bool = try nodes.allSatisfy { try isReady($0) }
    var cleared = ClearedCollections(names: areReady ? Set(replicated.map(\.name)) : [])
    let inactive: [String: [String]] = try inactiveTenants(of: replicated)
    // A node that has just started refuses listings for some seconds.
    let deadline: Double = host.now + (options.isConfirmed ? 30 : 0)
    let suspected: [CollectionSchema] = try replicated.filter { collection in
      try mayHaveConflicts(
        collection, emptiedServices: emptiedServices(collection.name), retryingUntil: deadline)
    }
    warn(ofInactiveTenants: inactive)
    guard try !suspected.isEmpty || journal().hasUnfinishedCheck else { return cleared }
    let clients: [String: String] = suspected.isEmpty ? [:] : try runningClients()
    let consent: Consent = try confirm(
      suspected.isEmpty
        ? "finish the check for missed deletes"
        : Self.pausePlan(clients, until: "missed deletes are resolved")
          + "check \(suspected.map(\.name).listed(max: 10)) for missed deletes, and repair the "
          + "replicas")
    defer {
      if let note = try? journal().deletionStrategyNote { host.log("warning: \(note)") }
    }
    try run {
      // The steps were tested only with idle clients, and even a read can undo a missed delete.
      try record { $0.disputed = ($0.disputed + suspected.map(\.name)).distinct() }
      if !suspected.isEmpty { try holdClients() }
      try finishRewrite(consent)
      try clear(suspected, of: &cleared, inactiveTenants: inactive, consent)
      for note in try ConflictBackup.vanished(of: self, where: cleared.contains) {
        host.log("warning: \(note)")
      }
    } finally: {
      try resumeClientsUnlessRepairing()
    }
    return cleared
  }

  /// Takes the steps in their order, and removes from `cleared` what cannot be listed.
  private func clear(
    _ suspected: [CollectionSchema], of cleared: inout ClearedCollections,
    inactiveTenants: [String: [String]], _ consent: Consent
  ) throws {
    for collection in suspected where DeletionStrategy.isAutomatic(collection.deletionStrategy) {
      try setDeletionStrategy(DeletionStrategy.manual, of: [collection.name])
    }
    var conflicts: [DeleteConflict] = []
    var inquiries: [String: ReplicaInquiry] = [:]
    for collection in suspected {
      let inquiry = ReplicaInquiry(collection, with: self)
      inquiries[collection.name] = inquiry
      do {
        try copyUndisputedObjects(inquiry, consent) { conflicts.append($0) }
      } catch RepairError.failed(let reason, _) {
        host.log("warning: \(collection.name) was not checked for missed deletes: \(reason)")
        cleared.names.remove(collection.name)
      }
    }
    let conflicting = Set(conflicts.map(\.partition.collection))
    try restoreDeletionStrategies(of: cleared.names.subtracting(conflicting), inactiveTenants)
    guard !conflicts.isEmpty else { return }
    let resolver = ConflictResolver(
      repair: self, consent: consent, inquiries: inquiries,
      partlyChecked: conflicting.subtracting(cleared.names).union(inactiveTenants.keys))
    let (open, refusal) = try resolver.resolve(conflicts)
    cleared.names.subtract(open.map(\.partition.collection))
    try restoreDeletionStrategies(of: cleared.names, inactiveTenants)
    if let refusal { throw refusal }
  }

  /// Whether a replica lacks an id, unless it was emptied and so knows of no delete.
  private func mayHaveConflicts(
    _ collection: CollectionSchema, emptiedServices: [String], retryingUntil deadline: Double
  )
    throws -> Bool
  {
    guard nodes.count - emptiedServices.count > 1 else { return false }
    var lacksID = false
    let problem: String? = try poll(for: max(0, deadline - host.now)) {
      do {
        for partition in try partitions(of: collection, on: readyNode()) where !lacksID {
          try compare(partition, on: nodes) { difference in
            for (node, version) in zip(nodes, difference.versions) where version == nil {
              if !emptiedServices.contains(node.service) { lacksID = true }
            }
          }
        }
        return nil
      } catch RepairError.failed(let reason, _) {
        return reason
      }
    }
    return lacksID || problem != nil
  }

  /// Repairs each missed insert and update, and reports the objects that a replica has deleted.
  private func copyUndisputedObjects(
    _ inquiry: ReplicaInquiry, _ consent: Consent, report: (DeleteConflict) -> Void
  ) throws {
    let reader = RepairingReader(self, consent)
    let strategy: String? =
      try journal().deletionStrategies[inquiry.collection.name]
      ?? inquiry.collection.deletionStrategy
    var count = 0
    for partition in try partitions(of: inquiry.collection, on: readyNode()) {
      try inquiry.forEachDifference(in: partition) { states in
        count += 1
        if count % 5_000 == 0 { host.log("checked \(Phrase.number(count)) objects") }
        guard try !reader.copyUnlessDeleted(states, in: partition), states.isConflict else {
          return
        }
        let proposal = DeleteConflict.Proposal(states, strategy: strategy)
        report(DeleteConflict(partition: partition, states: states, proposal: proposal))
      }
    }
  }

  private func warn(ofInactiveTenants inactive: [String: [String]]) {
    for (name, tenants) in inactive.sorted(by: { $0.key < $1.key }) {
      host.log(
        "warning: the inactive tenants of \(name) (\(tenants.listed(max: 5))) are not checked for "
          + "missed deletes; to check them, activate them while no client reads them, and run "
          + "`\(command("fill --read --yes"))`")
    }
  }
}
