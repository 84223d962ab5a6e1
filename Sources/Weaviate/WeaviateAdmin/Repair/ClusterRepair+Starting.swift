import JSON
import Weaviate

/// Waiting for nodes, and starting them in an order that forms one cluster.
extension ClusterRepair {
  /// Waits until nodes are ready, or with `state` "live" until they respond.
  package func wait(for nodes: [RepairNode], state: String = "ready") throws {
    for node in nodes {
      var watch = CrashWatch(since: host.now)
      var crash: String?
      let problem = try poll {
        guard try !isReady(node, state) else { return nil }
        crash = watch.crash(at: host.now) { try? inspection(of: node) }
        return crash == nil ? "\(node.service) is not \(state)" : nil
      }
      guard problem != nil || crash != nil else { continue }
      for line in (try? logs(of: [node], "--tail", "10")) ?? [] { host.log("  \(line)") }
      throw RepairError.failed(
        "\(node.service) \(crash ?? "is not \(state) after \(Int(options.timeout ?? Self.defaultStallTimeout)) s"); "
          + "its last lines are above",
        next: "If they repeat \"\(Self.joinAttempt)\", run `\(command("readdress --yes"))`; "
          + "otherwise run `logtriage` to see why")
    }
  }

  /// Waits until a node is `ready` or `live`; false after the timeout.
  func waitUntil(_ state: String, _ node: RepairNode, within seconds: Double) throws
    -> Bool
  {
    try poll(for: seconds) { try isReady(node, state) ? nil : "\(node.service) is not \(state)" }
      == nil
  }

  /// A start of the stopped nodes, with which some running ones start anew.
  package struct PartialStart {
    /// The nodes that get the settings of the compose file.
    package var renewed: [RepairNode] = []
    package var restarted: [RepairNode] = []
    /// Whether the renewed nodes get new containers even with unchanged settings.
    package var isForced: Bool = false
    /// Whether their images are built, or pulled, although the engine has them.
    package var builds: Bool = false
    package var pulls: Bool = false

    package init(renewed: [RepairNode] = []) { self.renewed = renewed }
  }

  /// Does what `docker compose up -d` does, with the nodes first and at their old addresses.
  ///
  /// A partial start leaves the clients alone.
  package func upProject(only part: PartialStart? = nil) throws {
    try requireStartable(part?.renewed ?? nodes)
    if let part, !part.restarted.isEmpty {
      try requireRestartable(part.restarted, atOnce: true)
    }
    let journal = try journal()
    if journal.isOpen, journal.stage < .recovered {
      throw refusal(ofOpenRepair: "a repair is unfinished")
    }
    try requireDataSurvives(.recreation, of: part?.renewed ?? allServers)
    try planStart(
      of: try part.map { try $0.renewed + $0.restarted + stoppedNodes(besides: $0) } ?? nodes,
      stopping: part?.restarted ?? [])
    let exposure: StartExposure = try exposureOfStart()
    if exposure == .replication { try requireReplicationSwitch(renewing: part?.renewed ?? nodes) }
    try logForecastOfStart()
    let change: String = part?.renewed == [] ? "" : "apply the compose file, and "
    try confirm("\(change)start the nodes with their old addresses")
    // The start waits for the nodes then, and they wait for their modules.
    if exposure != .none { try startServicesOfNodes(renewing: part == nil) }
    if exposure == .replication {
      try startWithoutReplication(part ?? PartialStart())
      try awaitProtection()
      guard part == nil else { return }
    } else {
      try finishStart()
      try protectFromMissedDeletes(starting: nodes)
    }
    if let part {
      try up(part, starting: stoppedNodes(besides: part))
    } else {
      try up(nodes, wholeProject: true)
    }
    try awaitProtection()
  }

  private func stoppedNodes(besides part: PartialStart) throws -> [RepairNode] {
    try nodes.filter { node in
      try !(part.renewed + part.restarted).contains(node)
        && inspection(of: node)?["State"]?["Running"]?.bool == false
    }
  }

  /// Ends a start; it fails unless the collections are protected, since a later step may start clients.
  private func awaitProtection() throws {
    try mendSwap()
    guard try journal().isStarting else { return logHeldClients() }
    if try poll(for: 60, { try readyNodes().isEmpty ? "the cluster has no quorum" : nil }) != nil {
      try readdress(isCertain: false)
    }
    try run {
      try wait(for: nodes)
    } finally: {
      try finishStart()
    }
  }

  /// Fails if new containers of some nodes would lose data; without any, of all servers.
  ///
  /// With `isCopied`, the caller copies the data path itself, so only the other files count.
  package func checkRecreation(of wanted: [RepairNode], isCopied: Bool) throws {
    let servers: [RepairNode] = wanted.isEmpty ? allServers : wanted
    if isComposed, !isCopied { return try requireDataSurvives(.recreation, of: servers) }
    for node in servers {
      guard let own = try container(of: node) else { continue }
      let layer: StoredFiles = try requireNothingBesideData(of: own, for: node)
      if !isCopied { try requireDataOnMount(of: own, layer: layer) }
    }
  }

  /// Starts all nodes, and waits until they are ready.
  func startAll() throws {
    try up(nodes)
    try mendSwap()
    try wait(for: nodes)
  }

  /// Gives nodes that have just started new addresses, if they got each other's.
  func mendSwap() throws {
    for node in nodes where try !waitUntil("live", node, within: 20) {
      host.log("warning: \(node.service) does not answer on its port \(node.innerPort) yet")
    }
    if try areAddressesSwapped() { try readdress(isCertain: true) }
  }

  /// Starts the first node, then a majority, then all, so that `kept` becomes the leader's side.
  ///
  /// The first node is only waited for until it responds: it is not ready without a majority.
  package func start(first: RepairNode, majority: [RepairNode], kept: RepairNode) throws {
    let journal = try journal()
    try requireMoved(journal)
    guard try !mayHaveOwnHistory(journal) else {
      throw refusal(toSetAside: journal, "an emptied node may have a RAFT history of its own again")
    }
    try requireNoSplit(leaders(of: nodes))
    let hasStarted: Bool = journal.stage >= .started
    if hasStarted, try nodes.allSatisfy(isRunning) {
      // Somebody may have recreated them since, in any order.
      try mendSwap()
      return try wait(for: nodes)
    }
    try requireStartable(nodes)
    try requireDataSurvives(.recreation, of: nodes)
    // No order is needed once the nodes are one cluster, or if none has kept its data.
    if hasStarted || journal.isOpen && nodes.services.allSatisfy(journal.aside.contains) {
      try confirm("start all nodes")
    } else {
      guard !journal.isOpen || !journal.aside.contains(kept.service) else {
        throw refusal(ofOpenRepair: "the data of \(kept.service) is set aside")
      }
      let next: [RepairNode] = majority.filter { $0 != first }
      let then: String = next.isEmpty ? "" : ", then \(next.list)"
      try confirm("start \(first.service)\(then), then all nodes")
      try up([first])
      try wait(for: [first], state: "live")
      try up(majority)
      try completeMajority(of: kept)
      try wait(for: [kept])
    }
    try startAll()
    if journal.stage == .moved { try record { $0.stage = .started } }
  }

  /// Starts further voters of a node until they are a majority; no other node helps it to lead.
  private func completeMajority(of kept: RepairNode) throws {
    try wait(for: [kept], state: "live")
    var names: [String] = []
    _ = try poll(for: 60) {
      names = try ownStatistics(of: kept)?.voters ?? []
      return try names.isEmpty && !isReady(kept)
        ? "\(kept.service) does not report its voting nodes" : nil
    }
    guard try !isReady(kept) else { return }
    let voters: [RepairNode] = nodes.filter { names.isEmpty || names.contains($0.name ?? "") }
    let stopped: [RepairNode] = try voters.filter { try !isRunning($0) }
    let lacking: Int = max(names.count, voters.count) / 2 + 1 - (voters.count - stopped.count)
    let added: [RepairNode] = Array(stopped.prefix(max(0, lacking)))
    guard !added.isEmpty else { return }
    host.log("starting \(added.list) too, for a majority of the voters of \(kept.service)")
    try up(added)
  }

  /// Waits for nodes; if one without CLUSTER_JOIN stays alone, restarts a peer to contact it.
  package func rejoin(_ wanted: [RepairNode]) throws {
    for node in wanted where !node.hasJoin && nodes.contains(where: \.hasJoin) {
      guard try !waitUntil("ready", node, within: 40),
        let other = try nodes.first(where: {
          try $0.hasJoin && isRunning($0) && !disk(of: $0).isInMemory
        })
      else { continue }
      try confirm("restart \(other.service), so that it contacts \(node.service)")
      try restart(other)
    }
    try wait(for: wanted)
    try finishStart()
  }

  /// Applies the compose file to one node after the other, each when the last one is back.
  package func rollingRestart() throws {
    guard try exposureOfStart() != .replication else {
      return try upProject(only: PartialStart(renewed: nodes))
    }
    try requireRestartable(nodes)
    try requireDataSurvives(.recreation, of: nodes)
    try confirm("apply the compose file to \(nodes.list), one at a time")
    try protectFromMissedDeletes(starting: nodes)
    for node in nodes {
      try up([node], alone: true)
      try wait(for: [node])
      // A node is ready even where the others refuse it.
      let problem = try poll(for: 180) {
        let seen = try statistics(of: node).count { $0.status == "HEALTHY" }
        return (1..<nodes.count).contains(seen)
          ? "\(node.service) sees only \(seen) of \(nodes.count) nodes" : nil
      }
      if let problem {
        throw RepairError.unexpected("\(problem); the other nodes were left as they are")
      }
    }
    try finishStart()
  }

  // MARK: Addresses

  private static let joinAttempt = "attempting to join"

  private func isJoining() throws -> Bool {
    try logs(of: nodes, "--since", "5s").contains { $0.contains(Self.joinAttempt) }
  }

  /// Gives all nodes addresses that they never had, if these are swapped or joins go on.
  ///
  /// With `isCertain` the swap is already known, and nothing is waited for.
  package func readdress(isCertain: Bool) throws {
    if try !isCertain && !areAddressesSwapped() {
      let problem = try poll(for: options.isConfirmed ? 60 : 0) {
        if try isJoining() { return "nodes are still trying to join" }
        return try nodes.first { try !isReady($0) }
          .map { "\($0.service) is not ready" }
      }
      guard problem != nil, try isJoining() else {
        return host.logProgress("no node is trying to join; the addresses stay as they are")
      }
    }
    try requireRestartable(nodes, atOnce: true)
    // Inside a larger command, its own start has decided about the order.
    if !hasConfirmedPlan { try requireNoSplit((try? leaders(of: readyNodes())) ?? []) }
    let isExposed: Bool = try exposureOfStart() == .replication
    // Inside a larger command, its own start has protected the nodes.
    let needsSwitch: Bool = isExposed && !hasConfirmedPlan
    if needsSwitch { try requireReplicationSwitch(renewing: []) }
    try logForecastOfStart()
    try confirm("stop \(nodes.list), and start them with new IP addresses")
    if needsSwitch { try startWithoutReplication(PartialStart()) }
    if !isExposed { try protectFromMissedDeletes(starting: nodes) }
    var isStarted = false
    let highest = addresses(of: nodes).last
    try run {
      try stop(nodes)
      try withPlaceholders(for: nodes, seconds: 120) { _ in
        try blockingAddresses(through: highest, except: [], startFounderFirst)
        isStarted = true
        try waitOrRestartLeader()
      }
    } finally: {
      if !isStarted { try start(nodes) }
    }
    if let problem = try poll(for: 60, { try isJoining() ? "nodes are still trying to join" : nil })
    {
      throw RepairError.unexpected("\(problem) with their new addresses")
    }
    host.log("the nodes have new addresses, and none is trying to join")
    try finishStart()
  }

  /// Starts the nodes that the others join, and when they respond, the rest.
  private func startFounderFirst() throws {
    let founders: [RepairNode] = nodes.filter { !$0.hasJoin }
    if !founders.isEmpty, founders.count < nodes.count {
      try startAnywhere(founders)
      for node in founders { _ = try waitUntil("live", node, within: 20) }
    }
    try startAnywhere(nodes)
  }

  /// Waits for the nodes, and restarts the leader if it is still connected to an old address.
  private func waitOrRestartLeader() throws {
    for node in nodes where try !waitUntil("ready", node, within: 90) {
      let name = try leaders(of: nodes).first
      if let leader = nodes.first(where: { name != nil && $0.name == name }) {
        host.log("restarting the leader, \(leader.service)")
        try restart(leader)
      }
      try wait(for: [node])
    }
  }
}
