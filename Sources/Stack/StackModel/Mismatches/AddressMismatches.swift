import Basics
import ComposeFile
import Docker

/// Compares the host and the port of a connection with the services and their listeners.
struct AddressMismatches {
  let stack: Stack
  let client: ComposeService
  let connection: Connection

  private var endpoint: Endpoint { connection.endpoint }
  private var peerNoun: String { stack.site.usesCompose ? "service" : "container" }

  var mismatch: SettingMismatch? {
    if let server = stack.server(of: connection) {
      return stack.canReach(client, server) ? port(of: server) : noSharedNetwork(with: server)
    }
    if endpoint.isLoopback { return localhost }
    if let mismatch = hostPortOfOtherService { return mismatch }
    guard !client.hasHostName(endpoint.host), !stack.mayResolve(endpoint.host, client) else {
      return nil
    }
    if endpoint.host == "host.docker.internal" {
      let intended = IntendedServer(for: connection, of: client, in: stack)
      return wrongHost(
        .hostGateway, intended?.runsExpectedProduct == true ? intended : nil, .possible,
        "Docker Engine on Linux does not define this name")
    }
    return endpoint.isPlainName ? unknownHost : nil
  }

  // MARK: Hosts

  private var unknownHost: SettingMismatch {
    if let inactive = stack.service(named: endpoint.host) {
      let profiles = inactive.profiles.map(\.value).joined(separator: " or ")
      var mismatch = wrongHost(
        .unknownHost, nil, .possible, "it starts only with the profile \(profiles)")
      mismatch.isServerInactive = true
      (mismatch.server, mismatch.source) = (inactive.name, inactive.evidence(of: "profiles"))
      return mismatch
    }
    let intended = IntendedServer(for: connection, of: client, in: stack) ?? meantNeighbour
    return wrongHost(
      .unknownHost, intended, intended?.isSure == true ? .likely : .possible,
      "no \(peerNoun) has this name")
  }

  /// People put a prefix before the names of plain containers, since those are unique on the host.
  private var meantNeighbour: IntendedServer? {
    guard !stack.site.usesCompose, let own = stack.engine.container(of: client.name),
      let meant = MeantContainer(
        host: endpoint.host, product: connection.product, of: own,
        among: stack.engine.inspections.values), meant.sharesNetwork
    else { return nil }
    return stack.service(named: meant.container.service).map(IntendedServer.init(byName:))
  }

  private var localhost: SettingMismatch? {
    let sharesNamespace = stack.services.contains { $0.networkMode?.value == .service(client.name) }
    let seen = stack.observation(of: client.name)
    guard client.networkMode == nil, !sharesNamespace,
      connection.requestedPort.map(stack.ports(of: client).contains) != true,
      let intended = IntendedServer(for: connection, of: client, in: stack),
      client.product == nil || client.product?.kind != intended.service.product?.kind
    else { return nil }
    // A service with a port of its own may hand the address to browsers, for which it is right.
    let isOwnUse =
      intended.runsExpectedProduct && endpoint.scheme?.hasPrefix("http") != true
      || connection.isUpstream
      || intended.isSure && client.ports.isEmpty && !isPublicAddress(of: intended.service)
    let certainty: SettingMismatch.Certainty =
      !isOwnUse || endpoint.host == ConnectionFinder.anyAddress || connection.host.text.isEmpty
      ? .doubtful
      : seen.isSettled && intended.runsExpectedProduct && intended.isSure ? .proven : .likely
    let meaning =
      connection.host.text.isEmpty ? "that means localhost" : "that is \(client.name) itself"
    return wrongHost(.localhost, intended, certainty, meaning)
  }

  /// Whether the server has the same URL of its own published port, as for the links that it writes.
  private func isPublicAddress(of server: ComposeService) -> Bool {
    let setting = connection.host.setting
    guard endpoint.scheme?.hasPrefix("http") == true, let port = connection.requestedPort,
      server[environment: setting.name]?.value == setting.text
    else { return false }
    return server.ports.contains { mapping in mapping.published?.contains(port) == true }
  }

  private func wrongHost(
    _ kind: SettingMismatch.Kind, _ intended: IntendedServer?,
    _ certainty: SettingMismatch.Certainty,
    _ note: String
  ) -> SettingMismatch {
    var mismatch = SettingMismatch(
      kind: kind, service: client.name, wrong: connection.host,
      statement: connection.host.statement(as: "host"), note: note, certainty: certainty,
      connection: connection)
    guard let server = intended?.service else { return mismatch }
    mismatch.server = server.name
    // A config file of IPv6 has brackets around its host, which a name must not have.
    guard !endpoint.host.contains(":") else { return mismatch }
    mismatch.corrections = [SettingMismatch.Correction(connection.host, server.name)]
    if let port = connection.port, let right = publishedTarget(in: server) {
      mismatch.corrections.append(SettingMismatch.Correction(port, "\(right)"))
    }
    mismatch.note += "; the \(peerNoun) is \(server.name)"
    return mismatch
  }

  private func noSharedNetwork(with server: ComposeService) -> SettingMismatch {
    func networks(_ service: ComposeService) -> String {
      service.networks.map(\.name).listed(max: 4)
    }
    return SettingMismatch(
      kind: .noSharedNetwork, service: client.name, wrong: connection.host,
      statement: "\(client.name) and \(server.name) share no network",
      note: "\(client.name) is on \(networks(client)), \(server.name) on \(networks(server))",
      certainty: .likely, connection: connection, server: server.name,
      source: server.evidence(of: "networks"))
  }

  // MARK: Ports

  /// The address is a port of the host, which another service publishes than the one that is meant.
  private var hostPortOfOtherService: SettingMismatch? {
    let gateways = client.extraHosts.filter { $0.address.value == "host-gateway" }.map(\.name)
    guard (gateways + Self.hostAddresses).contains(endpoint.host), let port = connection.port,
      !endpoint.host.contains(where: \.isLetter) || stack.mayResolve(endpoint.host, client),
      let requested = connection.requestedPort, connection.product != nil,
      let intended = IntendedServer(for: connection, of: client, in: stack),
      intended.runsExpectedProduct
    else { return nil }
    let server: ComposeService = intended.service
    let holders: [ComposeService] = stack.services.filter { service in
      service.ports.contains { $0.published?.contains(requested) == true }
    }
    // A service that uses the server may be a proxy in front of it.
    let users: [String] = stack.clients(of: server).map(\.name).filter { $0 != client.name }
    guard holders.count == 1, let holder = holders.first, !users.contains(holder.name),
      holder.product?.kind != server.product?.kind,
      let right = rightPort(of: server, among: stack.ports(of: server))
    else { return nil }
    return SettingMismatch(
      kind: .port, service: client.name, wrong: port, statement: port.statement(as: "port"),
      note: "that port of the host leads to \(holder.name); \(server.name) listens on \(right)",
      certainty: .possible, connection: connection, server: server.name,
      source: holder.evidence(of: "ports"),
      corrections: [
        SettingMismatch.Correction(connection.host, server.name),
        SettingMismatch.Correction(port, "\(right)"),
      ])
  }

  /// The name of the host, and its address on the engine's default network.
  private static let hostAddresses: [String] = ["host.docker.internal", "172.17.0.1"]

  /// The container's port behind the requested one, where that is a port of the host.
  private func publishedTarget(in server: ComposeService) -> Int? {
    guard let requested = connection.requestedPort else { return nil }
    let target = server.ports.first { $0.published == requested...requested }?.target.lowerBound
    let listening = stack.ports(of: server)
    return listening.contains(requested) || target.map(listening.contains) != true ? nil : target
  }

  private func port(of server: ComposeService) -> SettingMismatch? {
    // The members of a cluster talk on ports that only their product's checks know.
    guard client.product == nil || client.product?.kind != server.product?.kind else { return nil }
    let seen = stack.observation(of: server.name)
    let logged = Set(seen.loggedListeners.map(\.port))
    // A published port may lead nowhere, so the program's own word counts more.
    let listening = seen.listeners == nil && !logged.isEmpty ? logged : stack.ports(of: server)
    guard let requested = connection.requestedPort, server.networkMode == nil, !listening.isEmpty,
      !listening.contains(requested), connection.port != nil || endpoint.scheme != nil,
      seen.listeners != nil
        || !server.certainPorts.contains(requested) && !isSet(requested, in: server)
    else { return nil }
    // A server that is set up for this port has not opened it yet, and its client is right.
    if let known = stack.listeningPorts(of: server), known.main == requested,
      known.isSure || known.isComplete && logged.isEmpty
    {
      return nil
    }
    let wrong = connection.port ?? connection.host
    let right = publishedTarget(in: server) ?? rightPort(of: server, among: listening)
    let ports = right.map { [$0] } ?? listening.sorted()
    var mismatch = SettingMismatch(
      kind: .port, service: client.name, wrong: wrong,
      statement: connection.port?.statement(as: "port")
        ?? "\(wrong.settingName) has no port, which means \(requested)",
      note: "\(server.name) listens on \(ports.map(String.init).listed(max: 6))",
      certainty: certainty(ofClosed: requested, in: server), connection: connection,
      server: server.name, source: stack.listeningPorts(of: server)?.evidence,
      corrections: right.map {
        [SettingMismatch.Correction(wrong, connection.port == nil ? "\(wrong.raw):\($0)" : "\($0)")]
      } ?? [])
    mismatch.isStatedByServer = seen.listeners == nil && logged.count == 1 && connection.port != nil
    return mismatch
  }

  private func rightPort(of server: ComposeService, among listening: Set<Int>) -> Int? {
    let isGRPC =
      endpoint.port == 50_051 || connection.values.contains { $0.setting.words.contains("GRPC") }
    if isGRPC, let node = WeaviateNode(server) { return node.port("GRPC_PORT", default: 50_051) }
    let reachable = stack.observation(of: server.name).listeners?.filter { $0.isLoopback == false }
      .map(
        \.port)
    let ports = reachable.map(Set.init) ?? listening
    if ports.count == 1 { return ports.first }
    return stack.listeningPorts(of: server)?.main.flatMap { ports.contains($0) ? $0 : nil }
  }

  /// Whether a setting of the server itself has a port, as `--api-port 8001` has.
  ///
  /// A variable that it shares with the client, or that only compose needs, says nothing.
  private func isSet(_ port: Int, in server: ComposeService) -> Bool {
    stack.settings(of: server.name).contains { setting in
      setting.text.split { !$0.isNumber }.contains("\(port)") && !stack.isShared(setting)
        && connection.port.map { setting.hasSamePlace(as: $0.setting) } != true
    }
  }

  /// How sure it is that nothing listens on a port.
  private func certainty(ofClosed port: Int, in server: ComposeService) -> SettingMismatch.Certainty
  {
    if stack.observation(of: server.name).listeners != nil {
      return stack.observation(of: client.name).isSettled ? .proven : .likely
    }
    guard let known = stack.listeningPorts(of: server), !known.ports.contains(port) else {
      return .doubtful
    }
    if known.isComplete && known.isSure { return .likely }
    // A known server takes another port only from a setting that names it.
    let isAllRead = !server.mountsConfiguration || !stack.mountedFiles(of: server).isEmpty
    if server.officialProduct?.logins != nil, isAllRead { return .likely }
    let isPublished = server.ports.contains { $0.published?.contains(port) == true }
    return isPublished || known.isComplete && connection.port != nil ? .likely : .doubtful
  }
}
