import Basics
import Findings
package import Health

extension EngineRecords {
  /// The sockets of each service that has finished starting and listens at all.
  package var settledListeners: [String: [ListeningSocket]] {
    var result: [String: [ListeningSocket]] = [:]
    for (container, check) in checked {
      guard let sockets = check.listeners, !sockets.isEmpty, !Self.isStarting(container, check)
      else { continue }
      result[container.service, default: []] += sockets
    }
    return result
  }

  /// Whether any container of a service listens, for the services whose sockets were read.
  package var isListeningByService: [String: Bool] {
    var result: [String: Bool] = [:]
    for (container, check) in checked {
      guard let sockets = check.listeners else { continue }
      result[container.service] = result[container.service] == true || !sockets.isEmpty
    }
    return result
  }

  /// What the checks show about the start of each service whose sockets were read.
  package var startSigns: [String: ServiceTimeline.StartSigns] {
    var result: [String: ServiceTimeline.StartSigns] = [:]
    for (container, check) in checked {
      guard let sockets = check.listeners else { continue }
      let published = container.publishedPorts.compactMap { Self.tcpPort($0.containerPort) }
      let mayOpen = sockets.isEmpty || Self.isStarting(container, check)
      let isClosed = mayOpen && !sockets.map(\.port).contains(where: published.contains)
      // Of several replicas, the youngest counts.
      let age = check.uptimeSeconds.map(Double.init)
      guard age ?? 0 < result[container.service]?.checkedAge ?? .infinity else { continue }
      result[container.service] = .init(
        checkedAge: age, closedPort: isClosed ? published.min() : nil)
      result[container.service]?.publishesUDP = published.count < container.publishedPorts.count
    }
    return result
  }

  /// The far ends of the connections of each service that has finished starting.
  package var settledPeers: [String: [ListeningSocket]] {
    var result: [String: [ListeningSocket]] = [:]
    for (container, check) in checked
    where check.listeners != nil && !Self.isStarting(container, check) {
      result[container.service, default: []] += check.peers ?? []
    }
    return result
  }

  /// Whether a container may still open more ports.
  ///
  /// Brokers and databases open their cluster ports, such as `4369/tcp`, long before the one for
  /// clients. A server that loads a model or its data opens the port of its command last.
  private static func isStarting(_ container: ContainerInspection, _ check: ContainerCheck) -> Bool
  {
    let uptime = check.uptimeSeconds ?? 0
    let open = Set((check.listeners ?? []).map(\.port))
    let exposed = Set(container.exposedPorts.compactMap(tcpPort))
    // Publishing a port also exposes it, even one that the program will never open.
    let published = container.publishedPorts.compactMap { tcpPort($0.containerPort) }
    let clientPorts = toldPort(of: container).map { [$0] } ?? webPorts
    let awaited = open.isDisjoint(with: clientPorts) ? exposed : exposed.subtracting(published)
    let isPartlyOpen = !awaited.isDisjoint(with: open) && !awaited.isSubset(of: open)
    let awaitsOwnPort = toldPort(of: container).map { !open.contains($0) } ?? false
    let startSeconds = awaitsOwnPort ? 3600 : isPartlyOpen ? 120 : 5
    return container.state.health?.status == "starting" || uptime < startSeconds
  }

  /// The ports of HTTP and HTTPS, which no server opens only for its peers or its metrics.
  private static let webPorts = [80, 443]

  /// The port on which a container's command tells it to listen.
  private static func toldPort(of container: ContainerInspection) -> Int? {
    let words = container.command.flatMap { $0.split { " =".contains($0) } }
    let option = zip(words, words.dropFirst()).first {
      ["--port", "--http-port", "--bind", "--listen"].contains($0.0)
    }
    return option?.1.split(separator: ":").last.flatMap { Int($0) }
  }

  private static func tcpPort(_ text: String) -> Int? {
    text.hasSuffix("/tcp") ? Int(text.dropLast("/tcp".count)) : nil
  }

  /// What the sockets prove about clients, health checks and published ports.
  func socketFindings(for findings: [Finding]) -> [Finding] {
    let listeners = settledListeners
    let confirmed = findings.compactMap { finding -> Finding? in
      guard let name = Self.confirmations[finding.id], let subject = finding.subject?.name
      else { return nil }
      let server = finding.values["service"]?.first ?? subject
      guard let sockets = listeners[server] else { return nil }
      let target = (finding.values["peer"] ?? finding.values["port"] ?? []).prefix(1).joined()
      return checkFinding(
        name, "It connects to \(target), but \(Self.describe(server, sockets))", service: subject,
        values: finding.values, confirming: finding)
    }
    return confirmed
      + checked.compactMap { container, _ in
        listeners[container.service].flatMap { unreachableFromHost(container, $0) }
      }
  }

  /// The check name for each finding of `ConnectionSurvey` that sockets can confirm.
  private static let confirmations: [String: String] = [
    "container/peer-listens-elsewhere": "port-closed",
    "container/upstream-listens-elsewhere": "upstream-port-closed",
    "container/peer-listens-on-loopback": "loopback-only",
    "container/healthcheck-asks-other-port": "healthcheck-port-closed",
  ]

  /// A finding if no published port is reachable; a single spare port is common.
  private func unreachableFromHost(
    _ container: ContainerInspection, _ sockets: [ListeningSocket]
  ) -> Finding? {
    let ports = Set(container.publishedPorts.compactMap { Self.tcpPort($0.containerPort) })
    let reachable = Set(sockets.filter { $0.scope != .loopback }.map(\.port))
    guard !ports.isEmpty, ports.isDisjoint(with: reachable),
      container.publishedPorts.allSatisfy({ Self.tcpPort($0.containerPort) != nil })
    else { return nil }
    let hidden = ports.intersection(sockets.map(\.port))
    // A server that is told to use this port has not opened it yet; its other ports are for peers.
    if hidden.isEmpty, let port = Self.toldPort(of: container), ports.contains(port) { return nil }
    let wrong = (hidden.isEmpty ? ports : hidden).sorted().map(String.init)
    return checkFinding(
      hidden.isEmpty ? "published-port-closed" : "published-port-on-loopback",
      "Port \(wrong.joined(separator: ", ")) is published, but "
        + Self.describe(container.service, sockets), service: container.service,
      values: ["port": wrong, "listening": reachable.map(String.init)].filter { !$0.value.isEmpty })
  }

  private static func describe(_ service: String, _ sockets: [ListeningSocket]) -> String {
    "\(service) listens only on \(sockets.map(\.text).distinct().listed(max: 12))"
  }
}
