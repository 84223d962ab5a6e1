import ComposeFile
import Docker
import Findings
import StackModel

/// How a stack is set up, as one line for each fact; the lines are not redacted yet.
package struct StackOutline {
  package struct Line {
    /// The services that the line is about.
    package let services: [String]
    package let text: String

    package init(services: [String], text: String) { (self.services, self.text) = (services, text) }
  }

  /// The image, ports, networks and dependencies, by service.
  package private(set) var services: [String: [String]] = [:]
  package private(set) var connections: [Line] = []
  package private(set) var mounts: [Line] = []
  /// Whether a compose file was read; connections are known only from one.
  package let hasProject: Bool

  /// Reads the settings of a bundle; those of a container count before those of the file.
  package init(_ reading: BundleReading, product: any ProductAnalyzer) {
    let evidence = EvidenceReader(reading.intake).evidence(product: product).0
    hasProject = evidence.project != nil
    for container in evidence.engine.inspections.values where services[container.service] == nil {
      add(container)
    }
    let stack = evidence.model(logged: FindingSet(), logs: [])
    for service in stack.services {
      if services[service.name] == nil { add(service) }
      services[service.name]? += Self.list("depends on", service.dependencies.map(\.service))
      connections += stack.connections(of: service).map { Self.line($0, in: stack) }
    }
  }

  private mutating func add(_ container: ContainerInspection) {
    let ports = container.publishedPorts.map { "\($0.hostPort):\($0.containerPort)" }
    services[container.service] =
      ["image \(container.image)"] + Self.list("publishes", ports)
      + Self.list("networks", container.networks.map(\.name))
    for mount in container.mounts {
      addMount(
        of: container.service, "\(mount.type) \(mount.identity)", at: mount.destination,
        isReadOnly: !mount.isWritable)
    }
  }

  private mutating func add(_ service: ComposeService) {
    let ports = service.ports.map { port in
      (port.published.map { "\($0.lowerBound):" } ?? "")
        + "\(port.target.lowerBound)/\(port.networkProtocol)"
    }
    services[service.name] =
      [service.image.map { "image \($0.value)" } ?? "built"] + Self.list("publishes", ports)
      + Self.list("networks", service.networks.map(\.name))
    for mount in service.volumes {
      let source = [mount.kind.rawValue, mount.source].compactMap { $0 }.joined(separator: " ")
      addMount(of: service.name, source, at: mount.target, isReadOnly: mount.isReadOnly)
    }
  }

  private mutating func addMount(
    of service: String, _ source: String, at path: String, isReadOnly: Bool
  ) {
    let text = "\(service) \(path): \(source)\(isReadOnly ? ", read-only" : "")"
    mounts.append(Line(services: [service], text: text))
  }

  private static func list(_ label: String, _ items: [String]) -> [String] {
    items.isEmpty ? [] : ["\(label) \(items.joined(separator: " "))"]
  }

  /// A connection without its password.
  private static func line(_ connection: Connection, in stack: Stack) -> Line {
    let (endpoint, place) = (connection.endpoint, connection.host.setting.evidence)
    let address =
      (endpoint.scheme.map { $0 + "://" } ?? "") + endpoint.host
      + (endpoint.port.map { ":\($0)" } ?? "")
    let login = [
      connection.user.map { ", user \($0.text)" },
      connection.database.map { ", database \($0.text)" },
    ]
    let server = stack.server(of: connection)?.name
    return Line(
      services: [connection.client, server].compactMap { $0 },
      text: "\(connection.client) -> \(address)\(login.compactMap { $0 }.joined())"
        + "  # \(place.source)\(place.line.map { ":\($0)" } ?? "")")
  }
}
