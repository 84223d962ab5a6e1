import ComposeFile
import Docker
import Findings

/// Compares the connection errors in logs with the addresses, networks and listeners of the model.
struct ConnectionSurvey {
  private let records: EngineRecords
  private let directory: ServiceDirectory
  /// Whether all services are known, so that an unknown host name is an error.
  private let isStackKnown: Bool
  /// When each service last logged that it listens.
  private let listeningSince: [String: Timestamp]
  /// The services of whose logs some line is known.
  private let servicesWithLogs: Set<String>
  private let looping: Set<String>
  private let recreatedPeers: [String: [String]]
  private let stack: Stack

  /// The findings that have another name where the client is a proxy.
  private static let namesForProxies = [
    "peer-listens-elsewhere": "upstream-listens-elsewhere",
    "peer-address-changed": "upstream-address-changed",
  ]

  /// A longer wait is no race between two starts, and the times may be of different zones.
  private static let maxStartSeconds: Double = 120

  private var listening: [String: [PeerEndpoint]] { directory.listeners }

  init(_ stack: Stack, findings: [Finding]) {
    (self.stack, records, directory) = (stack, stack.engine, stack.directory)
    // People attach `docker inspect` of the one container that fails.
    isStackKnown = records.inspections.values.count > 1 || !stack.project.services.isEmpty
    var since: [String: Timestamp] = [:]
    for finding in findings {
      let isReady = finding.values["listening"] != nil || finding.condition == .ready
      guard isReady, let service = finding.subject?.name, let last = finding.last else { continue }
      since[service] = max(since[service] ?? last, last)
    }
    listeningSince = since
    servicesWithLogs = Set(
      findings.filter { finding in finding.kind == .log }.compactMap(\.subject?.name))
    let own = records.findings()
    looping = Set(
      own.filter { EngineRecords.loopIDs.contains($0.id) }.compactMap(\.subject?.name))
    recreatedPeers = Dictionary(
      own.filter { $0.id == "container/peer-recreated" }
        .map { ($0.subject?.name ?? "", $0.values["peer"] ?? []) }, uniquingKeysWith: +)
  }

  /// The findings that explain the connection errors of one log finding.
  func explain(_ finding: Finding) -> [Finding] {
    guard let client = finding.subject?.name, finding.kind == .log else { return [] }
    let named = (finding.values["unresolved"] ?? []).compactMap(PeerEndpoint.init)
    var list = named.compactMap { unresolved($0, by: client, finding) }
    // HAProxy names its servers freely, but mostly like the service: `Server app/app1 is DOWN`.
    for server in finding.id == "haproxy/check-refused" ? finding.values["server"] ?? [] : [] {
      let name = server.split(separator: "/").last.map { $0.lowercased() } ?? ""
      let peer = PeerEndpoint(host: name, port: nil)
      guard directory.service(at: peer) != nil else { continue }
      list += [failed(peer, by: client, finding, isRefused: true)].compactMap { $0 }
    }
    for kind in ["refused", "unreachable"] {
      list += endpoints(kind, of: finding).compactMap {
        failed($0, by: client, finding, isRefused: kind == "refused")
      }
    }
    return list
  }

  /// Health checks that probe a port on which their service does not listen.
  func wrongPortProbes() -> [Finding] {
    records.inspections.values.compactMap { container in
      guard container.state.health?.status == "unhealthy",
        let port = records.probedPort(container), let listeners = listening[container.service],
        !listeners.isEmpty, !listeners.contains(where: { $0.port == Int(port) })
      else { return nil }
      let ports = Set(listeners.compactMap(\.port)).sorted().map(String.init)
      return Finding(
        container: "healthcheck-asks-other-port", subject: .service(container.service),
        samples: [
          Evidence(
            source: records.inspections.source,
            text:
              "the health check uses port \(port), but the service listens on \(ports.joined(separator: ", "))"
          )
        ], values: ["port": [port], "listening": ports])
    }
  }

  /// Services that publish a port on which only their own loopback listens.
  func loopbackPublishers() -> [Finding] {
    records.inspections.values.compactMap { container in
      let listeners = listening[container.service] ?? []
      let hidden = container.publishedPorts.compactMap { port in
        port.containerPort.split(separator: "/").first.flatMap { Int($0) }
      }.filter { port in
        // A check also sees admin and debug ports, without which the service works.
        isOnLoopback(listeners, port)
          && (listeners.allSatisfy(\.isLoopback)
            || isOnLoopback(directory.loggedListeners[container.service] ?? [], port))
      }
      guard container.state.isRunning, let port = hidden.first else { return nil }
      return Finding(
        container: "published-port-on-loopback", subject: .service(container.service),
        samples: [
          Evidence(
            source: records.inspections.source, text: "\(port) is published, 127.0.0.1 listens")
        ], values: ["port": [String(port)]])
    }
  }

  /// Whether all listeners on a port (on any, when nil) are on the loopback.
  private func isOnLoopback(_ listeners: [PeerEndpoint], _ port: Int?) -> Bool {
    let here = listeners.filter { port == nil ? $0.port != nil : $0.port == port }
    let hasAny = listeners.contains { $0.port == nil && $0.isAnyAddress }
    return !here.isEmpty && !hasAny && here.allSatisfy(\.isLoopback)
  }

  /// The endpoints of a finding, from one value or from separate host and port values.
  private func endpoints(_ kind: String, of finding: Finding) -> [PeerEndpoint] {
    let whole = (finding.values[kind] ?? []).compactMap(PeerEndpoint.init)
    let hosts = finding.values[kind + "-host"] ?? []
    let ports = (finding.values[kind + "-port"] ?? []).compactMap { Int($0) }
    return whole
      + hosts.map { PeerEndpoint(host: $0.lowercased(), port: ports.count == 1 ? ports[0] : nil) }
  }

  /// Explains a host name that did not resolve.
  private func unresolved(_ peer: PeerEndpoint, by client: String, _ finding: Finding) -> Finding? {
    guard !peer.host.isEmpty, !peer.isAddress else { return nil }
    if peer.host == "host.docker.internal" || peer.host == "gateway.docker.internal" {
      let isMapped = container(client)?.extraHosts.contains { $0.hasPrefix(peer.host) } ?? false
      if isMapped { return nil }
      return makeFinding("peer-host-gateway", peer, finding)
    }
    guard let service = directory.service(at: peer) else {
      // Without any list of what exists, a name cannot be called unknown.
      guard isStackKnown, !peer.host.contains(".") else { return nil }
      return makeFinding("peer-unknown-host", peer, finding)
    }
    if !directory.shareNetwork(client, service) {
      return makeFinding("peer-no-shared-network", peer, finding, service)
    }
    // The engine resolves the name of each running service, which tells even without its records.
    let showsNoLife =
      isStackKnown && records.inspections.isEmpty && !servicesWithLogs.contains(service)
    if isDown(service) || showsNoLife {
      return makeFinding("peer-not-running", peer, finding, service)
    }
    return earlyOrRefused(peer, by: client, finding, service)
  }

  /// Explains a connection that was refused or timed out.
  private func failed(
    _ peer: PeerEndpoint, by client: String, _ finding: Finding, isRefused: Bool
  ) -> Finding? {
    if peer.isLoopback {
      // In a shared network namespace, localhost can be the other container.
      let sharesNetwork = records.inspections.values.contains {
        $0.service == client && $0.networkMode.hasPrefix("container:")
      }
      let listensItself = listening[client]?.contains { $0.port == peer.port } ?? false
      guard !sharesNetwork, !listensItself else { return nil }
      if let server = configuredServer(of: client, onPort: peer.port) {
        return makeFinding(
          "peer-not-as-set", title: "It connects to localhost, though its settings name \(server)",
          peer, finding, server)
      }
      return makeFinding("peer-is-self", peer, finding)
    }
    guard let service = directory.service(at: peer) else {
      return unassignedAddress(peer, by: client, finding)
    }
    guard service != client else { return nil }
    if isDown(service) { return makeFinding("peer-not-running", peer, finding, service) }
    let isReplaced = container(service)?.created.flatMap { time in finding.last.map { $0 < time } }
    // A container gets its address at each start, so an earlier error does not show a stale one.
    let isEarlier = container(service)?.state.started.flatMap { time in
      finding.last.map { $0 < time }
    }
    let isOfOther = peer.isAddress && hasMoved(peer, for: client)
    let mayBeStale = isOfOther && isEarlier != true
    if mayBeStale, let other = recreatedPeers[client], !other.contains(service),
      startedAfter(service, client)
    {
      return makeFinding("peer-address-changed", peer, finding, service)
    }
    // nginx resolves its upstreams when it starts; a container started later cannot have been meant.
    if mayBeStale, finding.family == "nginx", startedAfter(service, client) {
      return makeFinding(
        "peer-address-changed",
        title: "It connects to an address that has since gone to another container", peer, finding,
        service)
    }
    if !directory.shareNetwork(client, service) {
      return makeFinding("peer-no-shared-network", peer, finding, service)
    }
    guard isRefused else { return nil }
    let listeners = listening[service] ?? []
    if let port = peer.port, listeners.contains(where: { $0.port != nil }),
      !listeners.contains(where: { $0.port == port }), !(isOfOther && isEarlier == true)
    {
      return makeFinding(
        "peer-listens-elsewhere", peer, finding, service,
        more: ["listening": listeners.compactMap(\.port).map(String.init)])
    }
    if isOnLoopback(listeners, peer.port) {
      return makeFinding("peer-listens-on-loopback", peer, finding, service)
    }
    if isReplaced == true {
      return makeFinding("peer-replaced-since", peer, finding, service)
    }
    return earlyOrRefused(peer, by: client, finding, service)
  }

  /// The service that a client's files name for a port, if none of its settings has localhost.
  private func configuredServer(of client: String, onPort port: Int?) -> String? {
    guard stack.site.hasFiles, let service = stack.service(named: client), port != nil else {
      return nil
    }
    let connections = stack.connections(of: service)
    let running = container(client)?.assignments.map(\.value) ?? []
    let texts = stack.settings(of: client).map(\.text) + running
    guard !texts.contains(where: { $0.contains("localhost") || $0.contains("127.0.0.1") }),
      let connection = connections.first(where: { $0.requestedPort == port })
    else { return nil }
    return stack.server(of: connection)?.name
  }

  /// Whether the server that a client means has an address, and another one than in its error.
  private func hasMoved(_ peer: PeerEndpoint, for client: String) -> Bool {
    let connections = stack.service(named: client).map(stack.connections(of:)) ?? []
    let configured = connections.filter { $0.requestedPort == peer.port }
      .compactMap { stack.server(of: $0)?.name }
    let listeners = listening.filter { $0.value.contains { $0.port == peer.port } }.map(\.key)
    let all = records.inspections.values.map(\.service).filter { startedAfter($0, client) }
    let needed = Array(stack.dependencies(of: client))
    let meant = [configured, listeners, needed, all].map { $0.filter { $0 != client } }.first {
      !$0.isEmpty
    }
    let addresses = (meant ?? []).map { container($0)?.networks.flatMap(\.addresses) ?? [] }
    return !configured.contains(directory.service(at: peer) ?? "")
      && addresses.contains { !$0.isEmpty && !$0.contains(peer.host) }
  }

  /// Explains a private address that no container has: its service was replaced or is down.
  private func unassignedAddress(
    _ peer: PeerEndpoint, by client: String, _ finding: Finding
  ) -> Finding? {
    guard peer.isAddress, isPrivate(peer.host) else { return nil }
    if records.inspections.isEmpty { return onlyListener(peer, by: client, finding) }
    if recreatedPeers[client] != nil, hasMoved(peer, for: client) {
      return makeFinding(
        "peer-address-changed", title: "It connects to an address that no container has any more",
        peer, finding)
    }
    if let named = directory.service(listeningAt: peer.host) {
      return isDown(named) ? makeFinding("peer-not-running", peer, finding, named) : nil
    }
    let ended = records.inspections.values.filter { !$0.state.isRunning && $0.service != client }
    guard ended.count == 1, let only = ended.first else { return nil }
    return makeFinding("peer-not-running", peer, finding, only.service)
  }

  /// Without inspect data, looks at the only service that listens on the port.
  private func onlyListener(_ peer: PeerEndpoint, by client: String, _ finding: Finding) -> Finding?
  {
    guard let port = peer.port else { return nil }
    let servers = listening.filter { service, listeners in
      service != client && listeners.contains { $0.port == port }
    }
    guard servers.count == 1, let (service, listeners) = servers.first else { return nil }
    guard isOnLoopback(listeners, port) else { return gaveUpByLog(peer, client, finding, service) }
    return makeFinding("peer-listens-on-loopback", peer, finding, service)
  }

  /// Without inspect data: the client's log ends with its only attempt, and the server got ready later.
  private func gaveUpByLog(
    _ peer: PeerEndpoint, _ client: String, _ finding: Finding, _ service: String
  ) -> Finding? {
    guard records.inspections.isEmpty, finding.count == 1, let last = finding.last,
      stack.logEnds[client] == last, let delay = listeningSince[service]?.seconds(since: last),
      (0..<Self.maxStartSeconds).contains(delay)
    else { return nil }
    return makeFinding("gave-up-before-peer", peer, finding, service)
  }

  /// Distinguishes a connection attempt before the peer was ready from a lasting refusal.
  private func earlyOrRefused(
    _ peer: PeerEndpoint, by client: String, _ finding: Finding, _ service: String
  ) -> Finding? {
    guard let last = finding.last else { return nil }
    if let early = gaveUpByLog(peer, client, finding, service) { return early }
    if let ready = listeningSince[service] {
      guard last.seconds(since: ready) < 2 else { return refusing(peer, finding, service) }
      if isEnded(client) {
        return makeFinding("gave-up-before-peer", peer, finding, service)
      }
    } else {
      // Without a ready line, the start time has to do.
      guard let start = container(service)?.state.started else { return nil }
      guard last.seconds(since: start) < 15 else { return refusing(peer, finding, service) }
      if isEnded(client) {
        return makeFinding("gave-up-early", peer, finding, service)
      }
      if last.seconds(since: start) > 2 { return nil }
    }
    return makeFinding("peer-came-up", peer, finding, service)
  }

  /// The finding for a peer that has long been running and refuses connections.
  private func refusing(_ peer: PeerEndpoint, _ finding: Finding, _ service: String) -> Finding {
    let exposed = container(service)?.exposedPorts ?? []
    if let port = peer.port, !exposed.isEmpty, (listening[service] ?? []).isEmpty,
      !exposed.contains(where: { $0.hasPrefix("\(port)/") })
    {
      return makeFinding(
        "peer-port-not-exposed", peer, finding, service, more: ["exposed": exposed])
    }
    var result = makeFinding("peer-refuses", peer, finding, service)
    // It is still refused at the end of the logs.
    if let last = finding.last, let end = records.lastLogTime, end.seconds(since: last) < 5 {
      result.severity = .error
    }
    return result
  }

  // MARK: Services

  private func container(_ service: String) -> ContainerInspection? {
    records.container(of: service)
  }

  private func isDown(_ service: String) -> Bool {
    guard let container = container(service) else { return !records.inspections.isEmpty }
    return looping.contains(service) || !container.state.isRunning
  }

  private func isEnded(_ service: String) -> Bool {
    container(service).map { ["exited", "dead"].contains($0.state.status) } ?? false
  }

  private func startedAfter(_ service: String, _ other: String) -> Bool {
    guard let one = container(service)?.state.started, let two = container(other)?.state.started
    else {
      return false
    }
    return one > two
  }

  /// Whether an address is in the ranges that engines give to containers: `172.18.0.2`.
  private func isPrivate(_ address: String) -> Bool {
    let parts = address.split(separator: ".").compactMap { Int($0) }
    guard parts.count == 4 else { return false }
    return parts[0] == 10 || (parts[0] == 172 && (16...31).contains(parts[1]))
      || (parts[0] == 192 && parts[1] == 168)
  }

  // MARK: Making findings

  private func makeFinding(
    _ id: String, title: String? = nil, _ peer: PeerEndpoint, _ finding: Finding,
    _ service: String? = nil, more: [String: [String]] = [:]
  ) -> Finding {
    var values = more
    values["peer"] = [peer.port.map { "\(peer.host):\($0)" } ?? peer.host]
    if let service { values["service"] = [service] }
    let rule = ContainerRule.named[id]
    let isProxy = ["nginx", "haproxy"].contains(finding.family)
    let name = (isProxy ? Self.namesForProxies[id] : nil) ?? id
    return Finding(
      // From logs alone it must not count as a second kind of evidence.
      id: "container/" + name, kind: isStackKnown ? .container : .log,
      severity: rule?.severity ?? .warning, title: title ?? rule?.title ?? id,
      subject: finding.subject, count: finding.count, first: finding.first,
      last: finding.last, samples: finding.samples, values: values)
  }
}
