import ComposeFile
import Docker
import Findings

/// The names, addresses, networks and listeners of the services, with or without a compose file.
package struct ServiceDirectory {
  /// The service of each name, alias and IP address, in lower case.
  private(set) var services: [String: String] = [:]
  /// The endpoints in each service's own "listening on" lines.
  private(set) var loggedListeners: [String: [PeerEndpoint]] = [:]
  /// The kernel's listening endpoints of each service, or else the logged ones.
  private(set) var listeners: [String: [PeerEndpoint]] = [:]
  /// Of the logged ports, those whose lines do not speak of metrics or the like.
  private(set) var announcedPorts: [String: Set<Int>] = [:]
  private let engine: EngineRecords

  init(_ project: ComposeProject, _ engine: EngineRecords, logged: [Finding]) {
    self.engine = engine
    let containers = engine.inspections.values.filter { !$0.isOneOff }
    for container in containers {
      for name in container.hostNames { services[name] = container.service }
    }
    for service in project.services {
      if let name = service.containerName?.value { services[name.lowercased()] = service.name }
    }
    for name in containers.map(\.service) + project.services.map(\.name) {
      services[name.lowercased()] = name
    }
    for finding in logged {
      guard let service = finding.subject?.name, let texts = finding.values["listening"] else {
        continue
      }
      let endpoints = texts.compactMap(PeerEndpoint.init)
      loggedListeners[service, default: []] += endpoints
      if !finding.samples.map(\.text).contains(where: PortIntent.namesAuxiliaryPort) {
        announcedPorts[service, default: []].formUnion(endpoints.compactMap(\.port))
      }
    }
    let checked = engine.settledListeners.mapValues { sockets in
      sockets.map { PeerEndpoint(host: $0.isLoopback ? "127.0.0.1" : "0.0.0.0", port: $0.port) }
    }
    listeners = loggedListeners.merging(checked) { $1 }
  }

  /// The directory with further services, such as those of which only a log is known.
  package func including(_ names: some Sequence<String>) -> ServiceDirectory {
    var result = self
    for name in names { result.services[name.lowercased()] = name }
    return result
  }

  /// The ports on which a check or else its log shows a service to listen.
  package func observedPorts(of service: String) -> Set<Int> {
    Set((listeners[service] ?? []).compactMap(\.port))
  }

  /// The service that a logged endpoint leads to.
  func service(at peer: PeerEndpoint) -> String? {
    // Without inspect data, a logged listening address identifies the service.
    if peer.isAddress, engine.inspections.isEmpty { return service(listeningAt: peer.host) }
    // A container of `docker compose run` is no service, but its address is not unassigned.
    return services[peer.host]
      ?? engine.inspections.values.first { $0.hostNames.contains(peer.host) }?.service
  }

  /// The service that has logged that it listens at an address.
  func service(listeningAt address: String) -> String? {
    listeners.filter { $0.value.contains { $0.host == address } }.keys.min()
  }

  /// Whether the containers of two services have a network in common; true where that is unknown.
  func shareNetwork(_ one: String, _ other: String) -> Bool {
    let names = [one, other].map { Set(engine.container(of: $0)?.networks.map(\.name) ?? []) }
    return names.contains(where: \.isEmpty) || !names[0].isDisjoint(with: names[1])
  }
}

extension ContainerInspection {
  /// Its name, aliases and addresses, in lower case.
  fileprivate var hostNames: [String] {
    ([name] + networks.flatMap { $0.aliases + $0.addresses }).filter { !$0.isEmpty }
      .map { $0.lowercased() }
  }
}
