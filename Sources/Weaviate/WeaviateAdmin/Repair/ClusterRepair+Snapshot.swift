import JSON
import Synchronization
import Weaviate

/// What the snapshot before the repair of a split has to bring back.
package struct ClusterSnapshot: Sendable {
  /// The output of `docker inspect` for the nodes, in the order of their addresses.
  package var containers: String
  /// The output of `docker compose config`, with the variables that those containers have.
  package var settings: String
  /// The services that must not run during a restore.
  package var clients: [String]
  /// The journal's file in the current folder, and its text without this repair.
  package var journal: (path: String, text: String)
}

/// The way back from the repair of a split.
extension ClusterRepair {
  /// The line that says how to take an open repair back; nil if it has no snapshot, or no longer.
  package var restoreLine: String? {
    let own: RepairJournal? = host.read(journalPath).flatMap(RepairJournal.init)
    guard let journal = own ?? memory.marks.withLock({ $0?.newest }), journal.isOpen,
      let script = journal.restoreScript, host.size(of: script) != nil
    else { return nil }
    return "To restore the cluster from its backup: \(Self.shellLine(["sh", script]))"
  }

  /// Stops all nodes, and returns the restore script of their snapshot, unless none is wanted.
  ///
  /// `earlier` is the journal from before this command. If the snapshot fails, what ran runs again.
  func stopForSnapshot(after earlier: RepairJournal) throws -> String? {
    let present: RepairJournal = try journal()
    guard present.stage == .listed, present.restoreScript == nil, !options.waivesSnapshot else {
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
    var containers: [JSONValue] = []
    var services: [String: JSONValue] = config["services"]?.members ?? [:]
    for node in ordered {
      if try inspection(of: node) == nil {
        try compose(["up", "--no-start", "--no-deps", "--no-recreate", node.service])
      }
      guard let container = try inspection(of: node) else {
        throw RepairError.unexpected("\(node.service) has no container")
      }
      containers.append(container)
      // With a RAFT setting that only the file has yet, restored nodes would merge their schemas.
      let variables: [JSONValue] = (container["Config"]?["Env"]?.elements ?? [])
        .compactMap(\.string).map { .string($0.replacing("$", with: "$$")) }
      var settings: [String: JSONValue] = services[node.service]?.members ?? [:]
      settings["environment"] = .array(variables)
      services[node.service] = .object(settings)
    }
    return ClusterSnapshot(
      containers: JSONValue.array(containers).line,
      settings: JSONValue.object(config.members.merging(["services": .object(services)]) { $1 })
        .line,
      clients: ProjectClients.services(in: config, nodes: nodes.services),
      journal: (journalPath, before.text))
  }
}
