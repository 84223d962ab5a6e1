import Findings
import JSON
import Synchronization
import Weaviate

/// The one way to start nodes: each gets the IP address that it had, which RAFT has stored.
///
/// The engine gives a container the lowest free address, and compose starts containers in any order.
extension ClusterRepair {
  /// The IPv4 address that a node has, or had in its last run.
  struct NodeAddress {
    var node: RepairNode
    var octets: [Int]
    /// The network that assigns it; nil if it is fixed, or the node has several.
    var network: String?
    var isFixed: Bool
  }

  /// Starts stopped containers, also after a signal.
  func start(_ nodes: [RepairNode]) throws {
    try startInOrder(nodes, at: addresses(of: nodes))
    try startAnywhere(nodes)
  }

  func startAnywhere(_ nodes: [RepairNode]) throws {
    try docker(prefix + ["start"] + nodes.services, isCleanup: true)
  }

  /// Starts nodes with the settings of the compose file, also after a signal.
  ///
  /// `wholeProject` pulls missing images, and starts all services after them that nobody has stopped.
  func up(_ wanted: [RepairNode], alone: Bool = false, wholeProject: Bool = false) throws {
    guard isComposed else { return try start(wanted) }
    let started: [RepairNode] = alone ? wanted : serversStarted(with: wanted)
    try requireDataSurvives(.recreation, of: wholeProject ? allServers : started)
    // The option overrides the `pull_policy` of all services.
    let forbidsPulling: Bool = (config["services"]?.members ?? [:]).values.contains { service in
      ["never", "build"].contains(service["pull_policy"]?.string)
    }
    let images: [String] =
      ["--pull", wholeProject && !forbidsPulling ? "missing" : "never"]
      + (wholeProject ? [] : ["--no-build"])
    func call(_ mode: String, _ services: [String], alone: Bool) throws {
      let named: [String] =
        services.isEmpty ? Array((config["services"]?.members ?? [:]).keys) : services
      let scale = try scaleOptions(of: alone ? Set(named) : withDependencies(named))
      let flags: [String] = images + grace(wanted) + (alone ? ["--no-deps"] : []) + scale
      try docker(prefix + ["up", mode] + flags + services, isCleanup: true)
    }
    let needed: Set<String> = alone ? Set(wanted.services) : withDependencies(wanted.services)
    let held: [String] = wholeProject ? try heldClients() : []
    let stopped: [String] =
      wholeProject ? try (servicesLeftDown() + held).filter { !needed.contains($0) } : []
    let old = addresses(of: nodes.filter { needed.contains($0.service) })
    if !old.isEmpty {
      let others: [String] = needed.subtracting(nodes.services).sorted()
      if !others.isEmpty { try call("-d", others, alone: alone) }
      try call("--no-start", wanted.services, alone: alone)
      try startInOrder(wanted, at: old)
    }
    guard !stopped.isEmpty else {
      return try call("-d", wholeProject ? [] : wanted.services, alone: alone)
    }
    let rest = Set((config["services"]?.members ?? [:]).keys).subtracting(stopped)
    try call("-d", rest.sorted(), alone: true)
    // The end of a repair starts the clients that it has stopped itself.
    let left: [String] = Set(stopped).subtracting(try journal().clients.values).sorted()
    guard !left.isEmpty else { return }
    let end: String? = try left.contains(where: held.contains) ? journal().awaitedByClients : nil
    let advice: String = end.map { " until \($0)" } ?? ""
    host.log(
      "left stopped\(advice): \(left.joined(separator: ", "))"
        + (end == nil ? "; to start that, run `\(startCommand(left))`" : ""))
  }

  /// Starts the other services that the nodes need, such as their modules.
  func startServicesOfNodes(renewing: Bool) throws {
    let needed: Set<String> = withDependencies(nodes.services).union(servicesNamedByNodes)
      .subtracting(allServers.services + ProjectClients.services(in: config, nodes: nodes.services))
    guard !needed.isEmpty else { return }
    let flags: [String] = try (renewing ? [] : ["--no-recreate"]) + scaleOptions(of: needed)
    try compose(["up", "-d", "--no-deps"] + flags + needed.sorted())
  }

  /// Renews or restarts some nodes, and starts the other stopped ones as they are.
  func up(_ part: PartialStart, starting others: [RepairNode]) throws {
    let all: [RepairNode] = part.renewed + part.restarted + others
    guard !all.isEmpty else { return }
    try requireDataSurvives(.recreation, of: part.renewed)
    let old = addresses(of: all)
    var flags: [String] = ["--no-start", "--pull", part.pulls ? "always" : "missing", "--no-deps"]
    if part.isForced { flags.append("--force-recreate") }
    if part.builds { flags.append("--build") }
    if !part.renewed.isEmpty {
      try compose(["up"] + flags + grace(part.renewed) + part.renewed.services)
    }
    try run {
      if !part.restarted.isEmpty { try stop(part.restarted) }
    } finally: {
      try startInOrder(all, at: old)
      try startAnywhere(all)
    }
  }

  /// The known addresses, the lowest first; a node without peers needs none.
  func addresses(of wanted: [RepairNode]) -> [NodeAddress] {
    guard nodes.count > 1 else { return [] }
    return wanted.compactMap { node -> NodeAddress? in
      // The engine forgets the address of a stopped container.
      guard let container = try? inspection(of: node),
        let address = Self.addresses(in: container).first
          ?? startLog(of: container).last(where: { $0.lowercased().contains("tcp transport") }),
        case let octets = AddressCheck.octets(in: address), octets.count == 4
      else { return nil }
      let networks = container["NetworkSettings"]?["Networks"]?.members ?? [:]
      let assigning = networks.first {
        $0.key != "host" && $0.value["IPAMConfig"]?["IPv4Address"] == nil
      }
      return NodeAddress(
        node: node, octets: octets, network: networks.count == 1 ? assigning?.key : nil,
        isFixed: assigning == nil)
    }.sorted { $0.octets.lexicographicallyPrecedes($1.octets) }
  }

  /// The order in which nodes keep their addresses when they are started by hand.
  func inOrderOfAddresses(_ wanted: [RepairNode]) -> [RepairNode] {
    let known: [RepairNode] = addresses(of: wanted).map(\.node)
    return known + wanted.filter { !known.contains($0) }
  }

  static func addresses(in container: JSONValue?) -> [String] {
    (container?["NetworkSettings"]?["Networks"]?.members ?? [:]).sorted { $0.key < $1.key }
      .compactMap { $0.value["IPAddress"]?.string }.filter { !$0.isEmpty }
  }

  /// The first ten minutes of a container's last run, in which a node logs its address and leader.
  func startLog(of container: JSONValue) -> [String] {
    guard let id = container["Id"]?.string, let text = container["State"]?["StartedAt"]?.string,
      let start = Timestamp(rfc3339: text).map({ $0.nanoseconds / 1_000_000_000 })
    else { return [] }
    let arguments = ["logs", "--since", "\(start - 5)", "--until", "\(start + 600)", id]
    return (try? host.docker(EngineCall(arguments: arguments, joinsErrors: true)))?.lines ?? []
  }

  /// Starts separate clusters each when the former is ready; after a signal, the rest stays stopped.
  private func startInOrder(_ wanted: [RepairNode], at old: [NodeAddress]) throws {
    for services in memory.startOrder.withLock({ $0.groups }).dropLast() {
      let group: [RepairNode] = wanted.filter { services.contains($0.service) }
      try startTogether(old.filter { group.contains($0.node) })
      if !group.isEmpty { try startAnywhere(group) }
      try wait(for: group)
    }
    try startTogether(old)
  }

  /// Starts containers one after the other, without waiting for any.
  ///
  /// A node that cannot look up the one that it joins stays alone. So that one goes first, while
  /// idle containers hold the lower addresses.
  private func startTogether(_ old: [NodeAddress]) throws {
    let stopped = old.filter { (try? isRunning($0.node)) == false }
    let joined = stopped.filter { !$0.node.hasJoin && ($0.network != nil || $0.isFixed) }
    let isLate: Bool = stopped.first?.node.hasJoin == true && !host.isInterrupted
    let rest = stopped.filter { !joined.map(\.node).contains($0.node) }
    for group in isLate ? [joined, rest] : [stopped] {
      let ids: [String] = group.compactMap { (try? inspection(of: $0.node))?["Id"]?.string }
      try blockingAddresses(through: group.last, except: group) {
        for id in ids { try docker(["start", id], isCleanup: true) }
      }
    }
  }

  /// Runs some work while idle containers hold free addresses, such as those of stopped clients.
  func blockingAddresses(
    through last: NodeAddress?, except free: [NodeAddress], _ work: () throws -> Void
  ) throws {
    guard let last, let network = last.network else { return try work() }
    func remove(_ ids: [String]) {
      if !ids.isEmpty { _ = try? docker(["rm", "-f"] + ids, isCleanup: true) }
    }
    let label = "logtriage.placeholder=\(project)"
    // A run that was killed leaves its containers for two minutes.
    remove((try? docker(["ps", "--all", "--quiet", "--filter", "label=\(label)"]))?.lines ?? [])
    let idle: [String] = [
      "run", "-d", "--rm", "--pull", "never", "--label", label, "--network", network,
      "--entrypoint", "sleep", last.node.image, "120",
    ]
    var (held, released) = ([String](), [String]())
    defer { remove(held) }
    while held.count < 32, let id = (try? docker(idle))?.lines.last {
      let container = (try? docker(["container", "inspect", id])).flatMap { JSONValue($0.utf8) }
      let own = AddressCheck.octets(in: Self.addresses(in: container?.elements.first).first ?? "")
      if free.contains(where: { $0.octets == own }) { released.append(id) } else { held.append(id) }
      guard own.starts(with: last.octets.prefix(2)), own.lexicographicallyPrecedes(last.octets)
      else { break }
    }
    remove(released)
    try work()
  }

  /// Whether running nodes have the addresses that RAFT stores for each other.
  func areAddressesSwapped() throws -> Bool {
    let members = nodes.flatMap { (try? statistics(of: $0)) ?? [] }.filter { $0.members.count > 1 }
    guard let stored = members.first(where: { $0.state == "Leader" }) ?? members.first else {
      return false
    }
    var current: [String: [String]] = [:]
    for node in nodes { current[node.name ?? ""] = Self.addresses(in: try inspection(of: node)) }
    return AddressCheck.hasCycle(stored, current: current)
  }

  /// The nodes, and the other Weaviate servers of the project that `--services` leaves out.
  var allServers: [RepairNode] {
    let others = (config["services"]?.members ?? [:]).filter { name, service in
      !nodes.services.contains(name) && RepairNode.isServer(service)
    }
    return nodes
      + others.sorted { $0.key < $1.key }.map(RepairNode.init(service:config:))
      .map(withWorkingDirectory)
  }

  /// The servers that `docker compose up` of some nodes may recreate: these and their dependencies.
  func serversStarted(with wanted: [RepairNode]) -> [RepairNode] {
    let needed: Set<String> = withDependencies(wanted.services)
    return allServers.filter { needed.contains($0.service) }
  }

  private func withDependencies(_ services: [String]) -> Set<String> {
    var found = Set(services)
    var open = services
    while let next = open.popLast() {
      let needed: [String: JSONValue] = config["services"]?[next]?["depends_on"]?.members ?? [:]
      open += needed.keys.filter { config["services"]?[$0] != nil && found.insert($0).inserted }
    }
    return found
  }

  /// The options that keep `up` from removing the containers that `--scale` has added.
  private func scaleOptions(of services: Set<String>) throws -> [String] {
    let label = "com.docker.compose"
    let list: [String] = [
      "ps", "--all", "--filter", "label=\(label).project=\(project)", "--filter",
      "label=\(label).oneoff=False", "--format", "{{.Label \"\(label).service\"}}",
    ]
    let containers = try docker(list, isCleanup: true).lines
    return services.sorted().flatMap { name -> [String] in
      let service: JSONValue? = config["services"]?[name]
      let written: Int = (service?["scale"] ?? service?["deploy"]?["replicas"])?.integer ?? 1
      let count: Int = containers.count { $0 == name }
      return count > written ? ["--scale", "\(name)=\(count)"] : []
    }
  }
}
