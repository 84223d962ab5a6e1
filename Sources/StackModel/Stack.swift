package import ComposeFile
import Findings

/// The input of the checks: the active services of a project and its files.
package struct Stack {
  package let project: ComposeProject
  /// The services that compose would start, in the order of the files.
  package let services: [ComposeService]
  /// Reads a project file; nil if the files are not available.
  package let readFile: ComposeProject.FileReader?
  /// Whether a file that cannot be read is not there; a saved bundle may lack some.
  package let hasAllFiles: Bool
  /// The services by their DNS names.
  private let byHost: [String: ComposeService]
  /// The services that others wait to complete.
  package let awaitedToEnd: Set<String>
  /// All services, the inactive too, by name.
  private let byName: [String: ComposeService]
  /// The configured connections of each service, by its name.
  private var peers: [String: [ClientConnection]] = [:]

  /// Keeps the active services and finds their connections.
  ///
  /// - Parameters:
  ///   - project: The resolved project.
  ///   - readFile: For checks of mounted files; without it they report nothing.
  ///   - hasAllFiles: Whether `readFile` sees the folder itself and not a part of it.
  package init(
    _ project: ComposeProject, readFile: ComposeProject.FileReader? = nil, hasAllFiles: Bool = false
  ) {
    self.project = project
    self.hasAllFiles = hasAllFiles
    services = project.services.filter(\.isActive)
    self.readFile = readFile
    awaitedToEnd = Set(
      services.flatMap(\.dependencies).filter { $0.condition == .completed }.map(\.service))
    byName = Dictionary(project.services.map { ($0.name, $0) }) { first, _ in first }
    byHost = Dictionary(
      services.map { ($0.name, $0) }
        + services.flatMap { service in service.hostNames.map { ($0, service) } }
    ) { first, _ in first }
    let shared = Self.sharedFiles(services)
    peers = Dictionary(
      services.map { service in
        let own = service.clientConnections.filter { connection in
          // A shared env_file also gives a server addresses that only its clients use.
          service.product == nil || !shared.contains(connection.host.evidence.source)
        }
        return (service.name, own + proxyConnections(of: service))
      }
    ) { first, _ in first }
  }

  /// The env_files that several services read.
  private static func sharedFiles(_ services: [ComposeService]) -> Set<String> {
    var seen: Set<String> = []
    var shared: Set<String> = []
    for service in services {
      for path in Set(service.environmentFiles.map(\.path)) where !seen.insert(path).inserted {
        shared.insert(path)
      }
    }
    return shared
  }

  /// The service of a name, active or not.
  package func service(named name: String) -> ComposeService? { byName[name] }

  /// The peers that a service's environment and mounted proxy configuration name.
  package func connections(of service: ComposeService) -> [ClientConnection] {
    peers[service.name] ?? []
  }

  /// The services that are configured to connect to a service.
  package func clients(of service: ComposeService) -> [ComposeService] {
    services.filter { client in
      client.name != service.name
        && connections(of: client).contains { service.hasHostName($0.endpoint.host) }
    }
  }

  /// The service that a host name leads to: by service, container or host name, alias or link.
  package func service(called host: String, by client: ComposeService) -> ComposeService? {
    if let link = client.linkTarget(of: host) { return byName[link] }
    return byHost[host]
  }

  /// Whether a host name may resolve outside the project: by `extra_hosts` or an external network.
  package func mayResolve(_ host: String, _ client: ComposeService) -> Bool {
    client.extraHosts.contains { $0.name == host } || client.externalLinks.contains(host)
      || client.networks.contains { isExternalNetwork($0.name) }
      || client.networkMode.map { $0.value != .bridge } ?? false
  }

  private func isExternalNetwork(_ name: String) -> Bool {
    project.networks.contains { $0.name == name && $0.isExternal }
  }

  /// Whether two services can reach each other: a network in common, or one network namespace.
  package func canReach(_ one: ComposeService, _ other: ComposeService) -> Bool {
    guard one.networkMode == nil, other.networkMode == nil else { return true }
    return !Set(one.networks.map(\.name)).isDisjoint(with: other.networks.map(\.name))
  }
}
