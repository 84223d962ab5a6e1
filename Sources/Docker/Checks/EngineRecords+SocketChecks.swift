import Findings

extension EngineRecords {
  /// The sockets of each service that has finished starting and listens at all.
  var settledListeners: [String: [ListeningSocket]] {
    var result: [String: [ListeningSocket]] = [:]
    for (container, check) in checked {
      guard let sockets = check.listeners, !sockets.isEmpty, !Self.isStarting(container, check)
      else { continue }
      result[container.service, default: []] += sockets
    }
    return result
  }

  /// Whether a container may still open more ports.
  ///
  /// Brokers and databases open their cluster ports long before the one for clients.
  private static func isStarting(_ container: ContainerInspection, _ check: ContainerCheck) -> Bool
  {
    let uptime = check.uptimeSeconds ?? 0
    let open = Set((check.listeners ?? []).map(\.port))
    let exposed = Set(container.exposedPorts.compactMap(tcpPort))
    let isPartlyOpen = !exposed.isDisjoint(with: open) && !exposed.isSubset(of: open)
    return container.state.health?.status == "starting" || uptime < (isPartlyOpen ? 120 : 5)
  }

  private static func tcpPort(_ text: String) -> Int? {
    text.hasSuffix("/tcp") ? Int(text.dropLast("/tcp".count)) : nil
  }

  /// What the sockets prove about clients, health checks and published ports.
  func socketFindings(for findings: [Finding]) -> [Finding] {
    let listeners = settledListeners
    let confirmed = findings.compactMap { finding -> Finding? in
      guard let (name, title) = Self.confirmations[finding.id], let subject = finding.subject?.name
      else { return nil }
      let server = finding.values["service"]?.first ?? subject
      guard let sockets = listeners[server] else { return nil }
      return checkFinding(
        name, title, service: subject, observed: Self.describe(server, sockets),
        values: finding.values, confirming: finding)
    }
    return confirmed
      + checked.compactMap { container, _ in
        listeners[container.service].flatMap { unreachableFromHost(container, $0) }
      }
  }

  /// The verdicts of `ConnectionSurvey` that rest on a service's sockets, with the check's name.
  private static let confirmations: [String: (name: String, title: String)] = [
    "container/peer-listens-elsewhere": ("port-closed", "The port that it connects to is closed"),
    "container/upstream-listens-elsewhere":
      ("upstream-port-closed", "The port of its upstream is closed"),
    "container/peer-listens-on-loopback":
      ("loopback-only", "The port is open on the loopback address only"),
    "container/healthcheck-asks-other-port":
      ("healthcheck-port-closed", "The port of its health check is closed"),
  ]

  /// A service of whose published ports none can be reached. Publishing a spare port is common.
  private func unreachableFromHost(
    _ container: ContainerInspection, _ sockets: [ListeningSocket]
  ) -> Finding? {
    let ports = Set(container.publishedPorts.compactMap { Self.tcpPort($0.containerPort) })
    let reachable = Set(sockets.filter { $0.scope != .loopback }.map(\.port))
    guard !ports.isEmpty, ports.isDisjoint(with: reachable),
      container.publishedPorts.allSatisfy({ Self.tcpPort($0.containerPort) != nil })
    else { return nil }
    let hidden = ports.intersection(sockets.map(\.port))
    let wrong = (hidden.isEmpty ? ports : hidden).sorted().map(String.init)
    return checkFinding(
      hidden.isEmpty ? "published-port-closed" : "published-port-on-loopback",
      hidden.isEmpty
        ? "Nothing listens on its published port"
        : "Its published port is open on the loopback address only",
      service: container.service,
      observed: "\(wrong.joined(separator: ", ")) is published; "
        + Self.describe(container.service, sockets),
      values: ["port": wrong, "listening": reachable.map(String.init)].filter { !$0.value.isEmpty })
  }

  private static func describe(_ service: String, _ sockets: [ListeningSocket]) -> String {
    var texts: [String] = []
    for socket in sockets where !texts.contains(socket.text) { texts.append(socket.text) }
    return "\(service) listens on \(texts.prefix(12).joined(separator: ", "))"
  }
}
