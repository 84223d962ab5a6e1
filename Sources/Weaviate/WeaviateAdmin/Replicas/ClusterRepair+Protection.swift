import Basics
import Findings
import JSON
import Weaviate

/// Keeping the server from undoing the deletes that a node has missed while it was down.
extension ClusterRepair {
  /// Nodes that were told to stop together end within this time of each other.
  private static let jointStopSeconds = 30.0
  /// How long a start waits for a quorum before it goes on without one.
  private static let quorumSeconds = 60.0

  /// What a start without a quorum cannot rule out.
  private static let riskWithoutQuorum: String =
    "The cluster has no quorum, so its collections can be protected from missed deletes only "
    + "once a majority is back; the clients are stopped until then. In those seconds, async "
    + "replication can still undo a delete that a node of that majority has missed."

  /// Protects the collections before these nodes start; it does nothing unless one of them is down.
  ///
  /// Without a quorum the schema cannot be changed. It then stops the clients, and leaves the rest
  /// to `protectIfQuorumIsBack`.
  func protectFromMissedDeletes(starting started: [RepairNode]) throws {
    let ready: [RepairNode] = try nodes.filter { try isReady($0) }
    guard !started.allSatisfy(ready.contains), nodes.count > 1, try !journal().isOpen else {
      return
    }
    guard ready.isEmpty else {
      try protectIfQuorumIsBack()
      if let reason = try protect(through: ready) {
        host.log("warning: deletes that a stopped node has missed may be undone: \(reason)")
      }
      return
    }
    guard try isExposedWithoutQuorum() else { return }
    host.log("warning: \(Self.riskWithoutQuorum)")
    try record { $0.awaitsProtection = true }
    try pause(runningClients(), until: "the collections are protected")
  }

  /// What the user has to know before a start; it changes nothing.
  package func forecastOfStart() throws -> [String] {
    let hasQuorum: Bool = try nodes.count < 2 || nodes.contains { try isReady($0) }
    return try !hasQuorum && isExposedWithoutQuorum() ? [Self.riskWithoutQuorum] : []
  }

  /// Makes up for the protection that a start without a quorum has put off, and starts the clients.
  func protectIfQuorumIsBack() throws {
    guard options.isConfirmed, host.size(of: journalPath) != nil,
      try journal().awaitsProtection, try !journal().isOpen
    else { return }
    let ready: [RepairNode] = try nodes.filter { try isReady($0) }
    guard !ready.isEmpty, try protect(through: ready) == nil else { return }
    try record { $0.awaitsProtection = false }
    // Old nodes ignore the new strategy, so the clients wait for `fill`.
    let journal: RepairJournal = try journal()
    guard journal.rebuilding.isEmpty,
      try journal.deletionStrategies.isEmpty || appliesStrategyAtOnce() != false
    else { return logStoppedClients() }
    try resumeClients()
  }

  /// Waits for the quorum if the protection is still due, but not for nodes with swapped addresses.
  func awaitProtection() throws {
    guard try journal().awaitsProtection else { return }
    _ = try poll(for: Self.quorumSeconds) {
      try protectIfQuorumIsBack()
      return try journal().awaitsProtection && !areAddressesSwapped()
        ? "the cluster has no quorum" : nil
    }
    // Nodes that have a leader may still need minutes to load their shards.
    _ = try poll {
      guard try journal().awaitsProtection, (try? leaders(of: nodes))?.count == 1,
        try !areAddressesSwapped(), try !nodes.contains(where: { try isReady($0) })
      else { return nil }
      return "no node is ready"
    }
    try protectIfQuorumIsBack()
  }

  /// The stopped nodes that restore the quorum and have missed least; none if it takes them all.
  func nodesForQuorum() throws -> [RepairNode] {
    let ends: [(node: RepairNode, time: Timestamp?)] = try stoppedNodes()
    let stopped: [RepairNode] = ends.sorted { first, second in
      first.time?.nanoseconds ?? 0 > second.time?.nanoseconds ?? 0
    }.map(\.node)
    let lacking: Int = nodes.count / 2 + 1 - (nodes.count - stopped.count)
    // A node that starts before the one that it joins stays alone, and so does that one by itself.
    let founders: [RepairNode] = stopped.filter { !$0.hasJoin }
    let joiners: Int = max(lacking - founders.count, founders.isEmpty ? 0 : 1)
    let chosen: [RepairNode] = founders + stopped.filter(\.hasJoin).prefix(joiners)
    return chosen.count < stopped.count ? chosen : []
  }

  /// The nodes that do not run, each with the end of its last run if a container shows it.
  private func stoppedNodes() throws -> [(node: RepairNode, time: Timestamp?)] {
    try nodes.compactMap { node in
      let state: JSONValue? = try inspection(of: node)?["State"]
      guard state?["Running"]?.bool != true || state?["Restarting"]?.bool == true else {
        return nil
      }
      // The engine gives the year 1 to a container that has never run.
      let end: String = state?["FinishedAt"]?.string ?? ""
      return (node, end.hasPrefix("0001") ? nil : Timestamp(rfc3339: end))
    }
  }

  /// Whether a node was down while another ran, unless a node's own schema shows no risk in that.
  private func isExposedWithoutQuorum() throws -> Bool {
    let stopped: [(node: RepairNode, time: Timestamp?)] = try stoppedNodes()
    guard !stopped.isEmpty else { return false }
    guard stopped.count == nodes.count else {
      let running: [RepairNode] = nodes.filter { !stopped.map(\.node).contains($0) }
      let schemas: [[JSONValue]] = running.compactMap { try? ownSchema(of: $0)?.classes }
      return schemas.isEmpty
        || schemas.joined().compactMap(CollectionSchema.init).contains(where: \.undoesDeletes)
    }
    let ends: [Timestamp] = stopped.compactMap(\.time)
    guard let first = ends.min(), let last = ends.max() else { return false }
    return last.seconds(since: first) > Self.jointStopSeconds
  }

  /// Sets the manual strategy where it is needed; returns the reason if the schema cannot be read.
  private func protect(through ready: [RepairNode]) throws -> String? {
    let exposed: [String]
    do {
      guard try leaders(of: ready).count < 2 else { return "the cluster is split" }
      exposed = try collections(on: ready[0]).filter(\.undoesDeletes).map(\.name)
    } catch RepairError.failed(let reason, _), RepairError.refused(_, let reason, _) {
      return reason
    }
    // A tenant that an earlier repair has checked may have missed deletes since.
    try record { $0.uncheckedTenants = [:] }
    guard !exposed.isEmpty else { return nil }
    do {
      try setDeletionStrategy(DeletionStrategy.manual, of: exposed, awaiting: ready)
    } catch RepairError.failed(let reason, _) {
      let down: [String] = nodes.filter { !ready.contains($0) }.services
      let byHand: String =
        ". If no client deleted objects while a node was down, `\(startCommand(down))` is safe too"
      throw RepairError.failed(
        "\(exposed.listed(max: 5)) cannot be protected from missed deletes: \(reason)",
        next: "Run {command} again" + (down.isEmpty ? "" : byHand))
    }
    let state: String =
      try appliesStrategyAtOnce() == false
      ? "warning: before 1.28.5, a running node ignores that, so any read can undo a missed delete"
      : "the server cannot undo missed deletes now"
    host.log(
      "\(state); once all nodes are ready, `\(command("fill --read --yes"))` resolves them, and "
        + "restores the deletionStrategy")
    return nil
  }
}

extension CollectionSchema {
  /// Whether the server decides by itself about a delete that a replica has missed.
  fileprivate var undoesDeletes: Bool {
    factor > 1 && DeletionStrategy.isAutomatic(deletionStrategy)
  }
}
