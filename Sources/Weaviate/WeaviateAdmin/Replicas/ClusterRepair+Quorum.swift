import Basics
import Findings
import JSON
import Weaviate

/// What can undo missed deletes between the start of a node and a change of the strategy.
enum StartExposure {
  case none
  /// Only the reads of clients.
  case reads
  /// Async replication too, which has been faster than that change.
  case replication
}

/// Starting nodes where the strategy cannot be changed first: without a quorum, or on old releases.
///
/// The order of the steps was tested on real servers; see `Repairs.md`.
extension ClusterRepair {
  func exposureOfStart() throws -> StartExposure {
    let journal: RepairJournal = try journal()
    guard nodes.count > 1, !journal.isOpen else { return .none }
    guard !journal.pausesReplication else { return .replication }
    let hasQuorum: Bool = try !readyNodes().isEmpty
    guard try journal.awaitsProtection && !hasQuorum || hasLaggingNode(),
      !hasQuorum || appliesStrategyAtOnce() == false, isOneCluster
    else { return .none }
    guard let exposed = ownCollections()?.filter(journal.isExposed) else {
      return try mayReplicate(isEnabled: true) ? .replication : .reads
    }
    guard !exposed.isEmpty else { return .none }
    return try mayReplicate(isEnabled: exposed.contains(where: \.isAsync)) ? .replication : .reads
  }

  /// Whether a node may have been down while another ran.
  private func hasLaggingNode() throws -> Bool {
    let states: [JSONValue?] = try nodes.map { try inspection(of: $0)?["State"] }
    let stopped = states.filter { $0?["Running"]?.bool != true || $0?["Restarting"]?.bool == true }
    guard stopped.count == nodes.count else { return !stopped.isEmpty }
    // The engine gives the year 1 to a container that has never run.
    let ends: [Timestamp] = stopped.compactMap { $0?["FinishedAt"]?.string }
      .filter { !$0.hasPrefix("0001") }.compactMap { Timestamp(rfc3339: $0) }
    guard let first = ends.min(), let last = ends.max() else { return false }
    return ends.count < nodes.count || last.isWellAfter(first)
  }

  /// What the user has to know before a start; it changes nothing.
  package func forecastOfStart() throws -> [String] {
    let exposure: StartExposure = try exposureOfStart()
    guard exposure != .none else { return [] }
    let end: String =
      appliesStrategyAtOnce() == false
      ? "`cluster fill` has resolved them" : "the collections are protected"
    let restarts: String =
      " All nodes get new containers twice, first with async replication switched off."
    return [
      "A node may have missed deletes, so the clients stay stopped until \(end)."
        + (exposure == .replication ? restarts : "")
    ]
  }

  func logForecastOfStart() throws {
    for line in options.isConfirmed ? [] : try forecastOfStart() { host.log(line) }
  }

  // MARK: The steps

  /// Refuses unless all nodes can start with the switch; only the `renewed` ones may get edits.
  func requireReplicationSwitch(renewing renewed: [RepairNode]) throws {
    func refused(_ reason: String, _ way: String? = nil) throws -> RepairError {
      let starts: [String] = try inOrderOfAddresses(nodes).filter { try !isRunning($0) }.map {
        isComposed && renewed.contains($0)
          ? dockerLine(["up", "-d", "--no-deps", $0.service]) : startCommand([$0.service])
      }
      let line: String = (starts + [command("fill --read --yes")]).joined(separator: " && ")
      return .refused(
        .startUnprotected, "\(reason); such a start needs \(Self.replicationSwitch) on all nodes",
        next: (way.map { "\($0). " } ?? "")
          + "To start the nodes by hand, stop all clients, run `\(line)`, and start the clients "
          + "when that has succeeded. Async replication can undo missed deletes in the first seconds"
      )
    }
    let start: String = "nothing was changed: a node may have missed deletes, and"
    if let old = nodes.first(where: {
      !Self.readsReplicationSwitch(ImageReference($0.image).release)
    }) {
      throw try refused(
        "\(start) \(old.image) cannot switch async replication off",
        "Upgrade to the last patch of that release, and run `\(command("up --yes"))`")
    }
    let overridden: [RepairNode] = try nodes.filter { node in
      // A variable that the compose file lacks may come from the image.
      let source =
        node.environment[Self.overridesSwitch] == nil ? try settings(ofContainer: node) : node
      return source?.isOn(Self.overridesSwitch) == true
    }
    guard overridden.isEmpty else {
      throw try refused(
        "\(start) the runtime overrides of \(overridden.list) can keep async replication on",
        "Set \(Self.overridesSwitch)=false for them, which switches all overrides off, and run "
          + "`\(command("up --yes"))`. Set it back after `\(command("fill --read --yes"))`")
    }
    do {
      try requireRecreatable(nodes)
    } catch RepairError.refused(.noNodeName, let reason, let next) {
      throw try refused(reason, next)
    } catch RepairError.refused(let kind, let reason, _)
      where [.noProject, .onTmpfs, .onNoVolume].contains(kind)
    {
      throw try refused(reason)
    }
    let edited: [RepairNode] = try nodes.filter { try !renewed.contains($0) && isEdited($0) }
    guard !edited.isEmpty else { return }
    throw try refused(
      "\(start) new containers would apply an edit of the compose file to \(edited.list)",
      "To apply it, run `\(command("up --yes"))`")
  }

  /// Whether the compose file gives a node another image or other variables than its container has.
  private func isEdited(_ node: RepairNode) throws -> Bool {
    guard let own = try settings(ofContainer: node) else { return false }
    let image = JSONValue(try docker(["image", "inspect", own.image]).utf8)?.elements.first
    var written = RepairNode(container: node.service, inspection: image ?? .null).environment
      .merging(node.environment) { $1 }
    written[Self.replicationSwitch] = own.environment[Self.replicationSwitch]
    return written != own.environment || !node.image.isEmpty && node.image != own.image
  }

  /// Stops the clients, and starts all nodes in new containers with async replication off.
  func startWithoutReplication(_ part: PartialStart) throws {
    let away: [String: String] = try outages().away
    try record { journal in
      // The new containers know nothing of earlier stops.
      if !journal.pausesReplication { journal.outages = away }
      (journal.awaitsProtection, journal.pausesReplication) = (true, true)
    }
    try holdClients()
    var all: PartialStart = part
    (all.renewed, all.restarted) = (nodes, [])
    host.log("starting \(nodes.list) with async replication off")
    try withTemporaryVariables(of: nodes) { _ in [Self.replicationSwitch: true] }
      .up(all, starting: [])
  }

  /// Takes the steps of a start that need a quorum; without one, it leaves them to a later command.
  func finishStart() throws {
    guard host.size(of: journalPath) != nil, try journal().isStarting, try !journal().isOpen,
      case let ready = try readyNodes(), !ready.isEmpty
    else { return }
    if !hasConfirmedPlan { try confirm("finish the start of the nodes") }
    if try journal().awaitsProtection { try protect(through: ready) }
    if try journal().pausesReplication {
      let cached: [RepairNode] = nodes.filter { !Self.alwaysReplicates(release(of: $0)) }
      host.log("restarting \(nodes.list) with their own settings")
      try stop(nodes)
      // The server would trust these files, which it has not updated meanwhile.
      for node in cached { try script("rm -f ./*/*/hashtree*/*.ht", on: node) }
      try up(PartialStart(renewed: nodes), starting: [])
      try record { $0.pausesReplication = false }
      host.remove(Self.temporaryFile)
      try mendSwap()
      try wait(for: ready)
    }
    try resumeClientsUnlessRepairing()
  }

  /// Fails while nodes have the temporary settings of a start.
  func requireFinishedStart() throws {
    guard try journal().pausesReplication, try !journal().isOpen else { return }
    throw RepairError.failed(
      "a start of the nodes is not finished, so async replication may still be off",
      next: fillAdvice)
  }
}
