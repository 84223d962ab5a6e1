package import ComposeFile
package import Findings
import StackModel

/// Checks the hosts that clients are configured to connect to.
struct PeerHosts: ComposeCheck {
  static let unknown = CheckRule(
    "compose/host-unknown",
    "A setting names a host that is no service, alias, container or host of the stack.")
  static let gateway = CheckRule(
    "compose/host-docker-internal",
    "host.docker.internal is used without an extra_hosts entry; plain Linux engines lack the name.")
  static let localhost = CheckRule(
    "compose/localhost-peer",
    "A client is told to ask localhost, its own container, while another service is what it needs.")
  static let disjoint = CheckRule(
    "compose/networks-disjoint", "A client and the service that it names share no network.")
  static let rules = [unknown, gateway, localhost, disjoint]

  /// The variables whose unknown hosts another check reports.
  let skippedVariables: Set<String>

  func findings(in stack: Stack) -> [Finding] {
    stack.services.flatMap { client in
      stack.connections(of: client).compactMap { connection in
        if let target = stack.service(called: connection.endpoint.host, by: client) {
          return disjoint(connection, target, stack)
        }
        if connection.endpoint.host == "host.docker.internal" { return gateway(connection, stack) }
        if connection.endpoint.isLoopback { return localhost(connection, stack) }
        return unknown(connection, stack)
      }
    }
  }

  private func unknown(_ connection: ClientConnection, _ stack: Stack) -> Finding? {
    let host = connection.endpoint.host
    let client = connection.client
    guard connection.endpoint.isPlainName, !stack.mayResolve(host, client),
      !client.hasHostName(host),
      connection.endpoint.scheme != "file", !skippedVariables.contains(connection.host.variable)
    else { return nil }
    let near = Spelling.nearest(host, in: stack.services.map(\.name))
    // A host called `postgres` implies the product, as a scheme does.
    let product = connection.product ?? Product.implied(hint: host)
    let matching = product.map { wanted in stack.services.filter { $0.product?.kind == wanted.kind }
    }
    let sameKind = matching?.count == 1 ? matching?.first?.name : nil
    let isInactive = stack.service(named: host) != nil
    let wanted = isInactive ? nil : near ?? sameKind
    return Self.unknown.finding(
      wanted != nil || connection.host.variable.isEmpty ? .error : .warning, client,
      "\(connection.settingName) names \(host), which is no host of this stack"
        + (wanted.map { "; the service is \($0)" } ?? ""),
      proves: isInactive
        ? "The service exists, but its profile is not active, so nothing has the name."
        : "The engine's DNS knows services, aliases and container names of shared networks; "
          + "any other plain name does not resolve.",
      at: [connection.host.evidence],
      values: ["host": [host], "wanted": wanted.map { [$0] } ?? []],
      fixes: wanted.map { connection.change(host: $0) } ?? [])
  }

  private func gateway(_ connection: ClientConnection, _ stack: Stack) -> Finding? {
    let client = connection.client
    guard !stack.mayResolve(connection.endpoint.host, client) else { return nil }
    let intended = service(for: connection, stack)
    return Self.gateway.finding(
      .warning, client, "\(connection.settingName) uses host.docker.internal",
      proves: "Docker Desktop defines the name; an engine on Linux does so only for services with "
        + "extra_hosts: \"host.docker.internal:host-gateway\"."
        + (intended.map { " The stack has a service of that kind: \($0.name)." } ?? ""),
      at: [connection.host.evidence], values: ["wanted": intended.map { [$0.name] } ?? []],
      fixes: intended.map { connection.change(host: $0.name) } ?? [])
  }

  private func localhost(_ connection: ClientConnection, _ stack: Stack) -> Finding? {
    let client = connection.client
    guard client.networkMode == nil, connection.endpoint.host != "0.0.0.0",
      let target = service(for: connection, stack), target.name != client.name,
      client.product?.kind != target.product?.kind,
      !stack.services.contains(where: { $0.networkMode?.value == .service(client.name) })
    else { return nil }
    if let port = connection.endpoint.port, client.declaredPorts.contains(port) { return nil }
    return Self.localhost.finding(
      .error, client,
      "\(connection.settingName) asks \(connection.endpoint.host), but \(target.name) is another container",
      proves: "localhost is the client's own container; other services are reached by their names.",
      at: [connection.host.evidence], values: ["wanted": [target.name]],
      fixes: connection.change(host: target.name))
  }

  /// The only other service that runs the product that a connection implies.
  private func service(for connection: ClientConnection, _ stack: Stack) -> ComposeService? {
    let others = stack.services.filter { $0.name != connection.client.name }
    guard let product = connection.product else {
      guard connection.endpoint.host == "host.docker.internal",
        let group = ClientGroup(connection.host.variable), group.impliesPeer
      else { return nil }
      let databases = others.filter {
        ["postgres", "mysql", "mongodb", "mssql"].contains($0.product?.kind ?? "")
      }
      return databases.count == 1 ? databases.first : nil
    }
    let matching = others.filter { $0.product?.kind == product.kind }
    return matching.count == 1 ? matching.first : nil
  }

  private func disjoint(
    _ connection: ClientConnection, _ target: ComposeService, _ stack: Stack
  ) -> Finding? {
    guard target.name != connection.client.name, !stack.canReach(connection.client, target) else {
      return nil
    }
    return connection.client.noSharedNetwork(with: target, at: connection.host.evidence)
  }
}

extension ClientConnection {
  /// The variable, or the file and line, that names the peer.
  var settingName: String {
    host.variable.isEmpty ? host.evidence.location : host.variable
  }
}

extension ComposeService {
  /// The finding that this service cannot reach another, because they share no network.
  package func noSharedNetwork(with target: ComposeService, at evidence: Evidence) -> Finding {
    let own = networks.map(\.name)
    let others = target.networks.map(\.name)
    return PeerHosts.disjoint.finding(
      .error, self, "\(name) and \(target.name) share no network",
      proves: "\(name) is on \(own.joined(separator: ", ")), \(target.name) on "
        + "\(others.joined(separator: ", ")): the name does not even resolve.",
      at: [evidence, target.evidence(of: "networks")],
      values: ["peer": [target.name], "networks": own + others])
  }
}
