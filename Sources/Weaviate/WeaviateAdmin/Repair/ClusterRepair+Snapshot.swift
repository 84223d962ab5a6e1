import JSON
import Synchronization
package import Weaviate

/// What the snapshot before the repair of a split has to bring back.
package struct ClusterSnapshot: Sendable {
  /// The output of `docker inspect` for the nodes, in the order of their addresses.
  package var containers: String
  /// The output of `docker compose config`.
  package var settings: String
  /// The services that must not run during a restore.
  package var clients: [String]
  package var startOrder: StartOrder
  /// The collections in the own schema of each service that has returned it.
  package var collections: [String: [String]]
  /// The journal's file in the current folder, and its text without this repair.
  package var journal: (path: String, text: String)
}

/// The way back from the repair of a split.
extension ClusterRepair {
  /// The script that takes an open repair back; nil if it has no snapshot, or no longer.
  package var restoreScript: String? {
    let own: RepairJournal? = host.read(journalPath).flatMap(RepairJournal.init)
    let journal: RepairJournal? = own ?? memory.marks.withLock { $0?.newest }
    return journal?.restoreScript.flatMap {
      journal?.isOpen == true && host.size(of: $0) != nil ? $0 : nil
    }
  }

  /// Whether `set-aside` has yet to take the snapshot; half-moved data is worth none.
  package func takesSnapshot() throws -> Bool {
    let present: RepairJournal = try journal()
    return !options.waivesSnapshot
      && (!present.isOpen || present.stage == .listed && present.restoreScript == nil)
  }

  /// Stops all nodes, and returns the restore script of their snapshot, unless none is wanted.
  ///
  /// `earlier` is the journal from before this command. If the snapshot fails, what ran runs again.
  func stopForSnapshot(after earlier: RepairJournal) throws -> String? {
    let present: RepairJournal = try journal()
    guard try takesSnapshot() else {
      try stop(nodes)
      return present.restoreScript
    }
    var before: RepairJournal = earlier
    if before.stage == .listed {
      (before.stage, before.aside, before.inventory, before.clients) = (.none, [], Inventory(), [:])
    }
    // It outranks the marks in the snapshot, and nothing that is copied later counts as copied.
    (before.revision, before.generation) = (present.revision + 1, present.generation + 1)
    let ordered: [RepairNode] = inOrderOfAddresses(nodes)
    let running: [RepairNode] = try nodes.filter(isRunning)
    memory.startOrder.withLock { $0 = present.startOrder }
    try stop(nodes)
    do {
      return try host.take(snapshot(of: ordered, before))
    } catch RepairError.failed(let reason, _) {
      if !running.isEmpty {
        try start(running)
        before.clients = present.clients
        try record { $0 = before }
        if !before.isOpen, before.rebuilding.isEmpty { try resumeClients() }
      }
      throw RepairError.refused(
        .noSnapshot, "no data was moved, because the snapshot of the nodes failed: \(reason)",
        next: "Fix that, and run {command} again. If you have a backup of your own, add --no-backup"
      )
    }
  }

  private func snapshot(of ordered: [RepairNode], _ before: RepairJournal) throws -> ClusterSnapshot
  {
    let containers: [JSONValue] = try ordered.map { node in
      if let container = try inspection(of: node) { return container }
      try compose(["up", "--no-start", "--no-deps", "--no-recreate", node.service])
      if let container = try inspection(of: node) { return container }
      throw RepairError.unexpected("\(node.service) has no container")
    }
    let present: RepairJournal = try journal()
    return ClusterSnapshot(
      containers: JSONValue.array(containers).line, settings: config.line,
      clients: ProjectClients.services(in: config, nodes: nodes.services),
      startOrder: present.startOrder,
      collections: present.inventory.schemas.mapValues { $0.compactMap { $0["class"]?.string } },
      journal: (journalPath, before.text))
  }
}
