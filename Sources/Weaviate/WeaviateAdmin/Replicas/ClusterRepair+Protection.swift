import Basics
import Weaviate

/// Keeping the server, and the reads of clients, from deciding about deletes that a node has missed.
extension ClusterRepair {
  /// Protects the collections before these nodes start; it does nothing unless one of them is down.
  ///
  /// Without a quorum the schema cannot be changed. It then stops the clients, and leaves the rest
  /// to `finishStart`. It refuses where async replication would be faster.
  func protectFromMissedDeletes(starting started: [RepairNode]) throws {
    guard nodes.count > 1, try !started.allSatisfy({ try isReady($0) }), try !journal().isOpen
    else { return }
    let exposure: StartExposure = try exposureOfStart()
    if exposure == .replication, try mayReplicate(isEnabled: true) { throw refusalOfPlainStart }
    let ready: [RepairNode] = try readyNodes()
    if !ready.isEmpty { return try protect(through: ready) }
    guard exposure != .none else { return }
    try record { $0.awaitsProtection = true }
    try holdClients()
  }

  /// A node whose files are damaged cannot take part in the start with async replication off.
  private var refusalOfPlainStart: RepairError {
    refusal(
      .startUnprotected,
      "a node may have missed deletes, which async replication can undo as soon as it starts",
      next:
        "If all nodes can start, run `\(command("up --no-recreate --yes"))`, and then {command} "
        + "again. If not, stop all clients, set \(Self.replicationSwitch)=true for all nodes (it works "
        + "from 1.26.14, 1.27.11 and 1.28.5) and \(Self.overridesSwitch)=false, and run `\(command("up --yes", nodes.services))`, "
        + "which may fail. Run {command} again, and `\(command("fill --read --yes"))`. Before you "
        + "undo those settings, stop the nodes, and before 1.38 delete each shard's hashtree*/*.ht")
  }

  /// Sets the manual strategy where it is needed, and stops the clients unless that is in force.
  func protect(through ready: [RepairNode]) throws {
    var exposed: [String] = []
    do {
      exposed = try ready.flatMap(collections).filter(journal().isExposed).map(\.name).distinct()
      if try leaders(of: ready).count < 2 {
        try setDeletionStrategy(DeletionStrategy.manual, of: exposed, awaiting: ready)
      } else if !isOneCluster {
        exposed = []
      } else if !exposed.isEmpty {
        host.log("warning: the cluster is split, so async replication can undo missed deletes")
      }
    } catch RepairError.failed(let reason, _) {
      throw RepairError.failed(Self.unprotected + reason, next: try byHand("Run {command} again"))
    } catch RepairError.refused(let kind, let reason, let next) {
      throw RepairError.refused(kind, Self.unprotected + reason, next: try byHand(next))
    }
    try record { journal in
      journal.disputed = (journal.disputed + exposed).distinct()
      journal.awaitsProtection = false
      // A tenant that an earlier repair has checked may have missed deletes since.
      journal.uncheckedTenants = [:]
    }
    guard !exposed.isEmpty else { return }
    if try !journal().isStarting, try canReadsDecide() { try holdClients() }
    host.log(
      "once all nodes are ready, `\(command("fill --read --yes"))` resolves missed deletes, and "
        + "restores the deletionStrategy")
  }

  private static let unprotected = "the collections cannot be protected from missed deletes: "

  private func byHand(_ advice: String) throws -> String {
    let down: [String] = try nodes.filter { try !isRunning($0) }.services
    guard !down.isEmpty else { return advice }
    return
      "\(advice). If no client deleted objects while a node was down, `\(startCommand(down))` is safe too"
  }

  /// The one rule for clients: none may run while this holds.
  func canReadsDecide() throws -> Bool {
    let journal: RepairJournal = try journal()
    guard !journal.isStarting, journal.contested.isEmpty else { return true }
    guard !journal.disputed.isEmpty else { return false }
    guard let schema = ownCollections() else { return true }
    let open: [CollectionSchema] = schema.filter { journal.disputed.contains($0.name) }
    // The schema of an old node does not show which strategy it applies.
    return open.map(\.deletionStrategy).contains(where: DeletionStrategy.isAutomatic)
      || !open.isEmpty && appliesStrategyAtOnce() == false
  }

  /// Stops the clients for as long as the journal says.
  func holdClients() throws {
    guard let end = try journal().awaitedByClients else { return }
    try pause(runningClients(), until: end)
  }

  /// The replicated collections as each node has them, also without a quorum; nil if none answers.
  func ownCollections() -> [CollectionSchema]? {
    let schemas = nodes.compactMap { try? ownSchema(of: $0)?.classes }
    return schemas.isEmpty
      ? nil : schemas.joined().compactMap(CollectionSchema.init).filter { $0.factor > 1 }
  }
}

extension RepairJournal {
  /// Whether the server may decide by itself about a delete that a replica has missed.
  ///
  /// A strategy that a repair has replaced counts, since an old node still applies it.
  func isExposed(_ collection: CollectionSchema) -> Bool {
    let strategies: [String?] = [collection.deletionStrategy, deletionStrategies[collection.name]]
    return collection.factor > 1 && strategies.contains(where: DeletionStrategy.isAutomatic)
  }
}
