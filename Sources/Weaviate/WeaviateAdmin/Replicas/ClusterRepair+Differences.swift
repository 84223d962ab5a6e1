import Basics
import Findings
import Weaviate
import WeaviateCopy

/// What a comparison of the replicas has left, by the names of collections.
struct SettledCollections {
  /// Those whose active partitions have no conflict, so that any read may repair them.
  var cleared: Set<String> = []
  /// Those in which no replica differed from the start.
  var alike: Set<String> = []
}

/// Sorting what differs between replicas into lag and conflicts, before anything repairs it.
///
/// The order of the requests was tested on real servers; see `Repairs.md`.
extension ClusterRepair {
  /// From this many lagging objects on, pages are worth their time.
  private static let minLagForPages = 1000

  /// Repairs lag, and leaves no conflict, or else refuses.
  ///
  /// A collection that cannot be listed is not cleared, and keeps the manual strategy.
  /// `emptiedServices` returns the services whose replica of a collection this repair has emptied.
  func settleDifferences(in replicated: [CollectionSchema], emptiedServices: (String) -> [String])
    throws -> SettledCollections
  {
    // A node that has just started refuses listings for some seconds.
    let deadline: Double = host.now + (options.isConfirmed ? 30 : 0)
    let suspected: [CollectionSchema] = try replicated.filter { collection in
      try mayDiffer(collection, without: emptiedServices(collection.name), retryingUntil: deadline)
    }
    let cleared: Set<String> = try settle(suspected, among: replicated)
    let alike = cleared.subtracting(suspected.map(\.name)).filter { emptiedServices($0).isEmpty }
    return SettledCollections(cleared: cleared, alike: alike)
  }

  /// Compares the content again: a client's search can leave partial objects while replicas fill.
  func compareAgain(after settled: SettledCollections) throws {
    let suspected: [CollectionSchema] = try collections(on: nodes[0]).filter { collection in
      guard collection.factor > 1, !settled.alike.contains(collection.name) else { return false }
      do {
        return try contentObstacle(in: collection) != nil
      } catch RepairError.failed(let reason, _) {
        // That must not hold up the steps that open its shards again.
        host.log("warning: \(reason)")
        return false
      }
    }
    if !suspected.isEmpty { _ = try settle(suspected, among: suspected) }
  }

  /// Whether the replicas differ, except for what an emptied one lacks; it sends only plain reads.
  func mayDiffer(
    _ collection: CollectionSchema, without emptied: [String], retryingUntil deadline: Double
  ) throws -> Bool {
    let others: [RepairNode] = nodes.filter { !emptied.contains($0.service) }
    guard others.count > 1 else { return false }
    var differs = false
    let problem: String? = try poll(for: max(0, deadline - host.now)) {
      do {
        differs =
          try partitions(of: collection, on: readyNode()).contains { partition in
            try replicaProblem(of: partition, on: others) != nil
          } || contentObstacle(in: collection, on: others) != nil
        return nil
      } catch RepairError.failed(let reason, _) {
        return reason
      }
    }
    return differs || problem != nil
  }

  /// Stops the clients for the work on the suspected collections, and returns the cleared ones.
  private func settle(_ suspected: [CollectionSchema], among all: [CollectionSchema]) throws
    -> Set<String>
  {
    // A node that still loads lets its peers answer, so its listings prove nothing.
    var cleared: Set<String> = try nodes.allSatisfy { try isReady($0) } ? Set(all.map(\.name)) : []
    let inactive: [String: [String]] = try inactiveTenants(of: all)
    for (name, tenants) in inactive.sorted(by: { $0.key < $1.key }) {
      host.log(
        "warning: the inactive tenants of \(name) (\(tenants.listed(max: 5))) are not checked for "
          + "conflicts; to check them, activate them while no client reads them, and run "
          + "`\(command("fill --read --yes"))`")
    }
    guard try !suspected.isEmpty || journal().hasUnfinishedCheck else { return cleared }
    let isWriting: Bool = try !suspected.isEmpty || journal().rewrittenFolder != nil
    let (clients, end) = (isWriting ? try runningClients() : [:], "the replicas agree")
    let names: String = suspected.map(\.name).listed(max: 10)
    let consent: Consent = try confirm(
      Self.pausePlan(clients, until: end)
        + (suspected.isEmpty
          ? "finish the repair of the replicas"
          : "compare the replicas of \(names), repair those that are behind, and ask about conflicts")
    )
    defer {
      if let note = try? journal().deletionStrategyNote { host.log("warning: \(note)") }
    }
    try run {
      // The steps were tested only with idle clients, and even a read can decide a conflict.
      try record { $0.disputed = ($0.disputed + suspected.map(\.name)).distinct() }
      if isWriting { try pause(clients, until: end) }
      let automatic = suspected.filter { DeletionStrategy.isAutomatic($0.deletionStrategy) }
      try setDeletionStrategy(DeletionStrategy.manual, of: automatic.map(\.name))
      try finishRewrite(consent)
      try clear(suspected, of: &cleared, inactiveTenants: inactive, consent)
      for note in try ConflictFolder.vanished(of: self, where: cleared.contains) {
        host.log("warning: \(note)")
      }
    } finally: {
      try resumeClientsUnlessRepairing()
    }
    return cleared
  }

  /// Takes the steps in their order, and removes from `cleared` what cannot be listed or stays open.
  private func clear(
    _ suspected: [CollectionSchema], of cleared: inout Set<String>,
    inactiveTenants: [String: [String]], _ consent: Consent
  ) throws {
    var inquiries: [String: ReplicaInquiry] = [:]
    var conflicts: [Conflict] = []
    var lagging: [(partition: CopyPartition, readsPages: Bool)] = []
    for collection in suspected {
      let inquiry = ReplicaInquiry(collection, with: self)
      inquiries[collection.name] = inquiry
      do {
        for partition in try partitions(of: collection, on: readyNode()) {
          let earlier: Int = conflicts.count
          var lag = 0
          try inquiry.forEachDifference(in: partition) { states in
            if states.kind == .conflict {
              conflicts.append(Conflict(partition: partition, states: states))
            } else {
              lag += 1
            }
          }
          let readsPages: Bool = lag >= Self.minLagForPages && conflicts.count == earlier
          if lag > 0 { lagging.append((partition, readsPages)) }
        }
      } catch RepairError.failed(let reason, _) {
        host.log("warning: \(collection.name) was not checked for conflicts: \(reason)")
        cleared.remove(collection.name)
      }
    }
    try recordContested(conflicts, in: cleared)
    var resolver: ConflictResolver?
    if !conflicts.isEmpty {
      let backup = try ConflictBackup(saving: conflicts, inquiries, with: self)
      if !backup.conflicts.isEmpty { resolver = try ConflictResolver(asking: backup, with: self) }
    }
    for (partition, readsPages) in lagging {
      guard let inquiry = inquiries[partition.collection] else { continue }
      try RepairingReader(self, consent).repairLag(of: partition, inquiry, readsPages: readsPages)
    }
    try resolver?.apply(inquiries, consent)
    let open: [Conflict] = resolver?.open ?? []
    try recordContested(open, in: cleared)
    cleared.subtract(open.map(\.partition.collection))
    try restoreDeletionStrategies(of: cleared, inactiveTenants)
    if let refusal = resolver?.refusal { throw refusal }
  }

  /// Takes all conflicts of the checked collections.
  private func recordContested(_ conflicts: [Conflict], in checked: Set<String>) throws {
    let names: [String] = conflicts.filter(\.states.yieldsToRead).map(\.partition.collection)
    try record { $0.contested = Set($0.contested).subtracting(checked).union(names).sorted() }
  }
}
