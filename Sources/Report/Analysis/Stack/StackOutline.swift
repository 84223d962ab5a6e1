import Basics
import Builds
import ComposeFile
package import Docker
import Findings
package import Intake
import StackModel

/// How a stack is set up, as one line for each fact; the lines are not redacted yet.
package struct StackOutline {
  package struct Line {
    /// The services that the line is about.
    package let services: [String]
    package let text: String

    package init(services: [String], text: String) { (self.services, self.text) = (services, text) }
  }

  /// What a compose file mounts into a service.
  package struct Mount {
    package let service: String
    /// The path within the input; nil for a volume, and for a path outside of the project.
    package let source: String?
    package let target: String
  }

  /// The image, ports, networks and dependencies, by service.
  package private(set) var services: [String: [String]] = [:]
  package private(set) var connections: [Line] = []
  package private(set) var mounts: [Line] = []
  package private(set) var writtenMounts: [Mount] = []
  /// The files that the project names, and those of its mounts that the input has.
  package let files: [ProjectFile]
  /// The build contexts, and what may be shown of the files.
  package let buildContexts: [String]
  package let policy: SourcePolicy
  /// Whether a compose file was read; connections are known only from one.
  package let hasProject: Bool

  /// Reads the settings of a bundle; those of a container count before those of the file.
  package init(_ intake: EvidenceIntake) {
    let evidence = EvidenceReader(intake).evidence().0
    let written = evidence.writtenProject
    policy = SourcePolicy(written)
    buildContexts = (written?.services ?? []).compactMap { service in
      written?.buildOptions(of: service)?.context
    }
    hasProject = evidence.project != nil
    files = evidence.writtenProject.map { ProjectFile.all(of: $0, paths: evidence.paths) } ?? []
    for container in evidence.engine.inspections.values where services[container.service] == nil {
      add(container, evidence.engine.checks.values.first { $0.container == container.name })
    }
    let stack = evidence.model(logged: FindingSet(), logs: [])
    for service in stack.services {
      if services[service.name] == nil { add(service) }
      services[service.name]? += Self.list("depends on", service.dependencies.map(\.service))
      writtenMounts += service.volumes.map {
        Mount(service: service.name, source: $0.projectSource, target: $0.target)
      }
      connections += stack.connections(of: service).map { Self.line($0, in: stack) }
    }
  }

  private mutating func add(_ container: ContainerInspection, _ check: ContainerCheck?) {
    let ports = container.publishedPorts.map { "\($0.hostPort):\($0.containerPort)" }
    services[container.service] =
      ["image \(container.image)"] + Self.list("publishes", ports)
      + Self.list("networks", container.networks.map(\.name))
    let sockets = check?.listeners?.map { ($0.isLoopback ? "localhost:" : "") + String($0.port) }
    let users = ([check?.user].compactMap { $0 } + (check?.workers ?? [])).map { String($0.uid) }
    services[container.service]? += Self.list(
      "listens on", sockets == [] ? ["no TCP port"] : sockets?.distinct() ?? [])
    services[container.service]? += Self.list("runs as uid", users.distinct())
    for mount in container.mounts {
      let status = check?.paths[mount.destination]?.status.map { ", " + $0.ownerAndMode } ?? ""
      addMount(
        of: container.service, "\(mount.type) \(container.origin(of: mount))\(status)",
        at: mount.destination,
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
    // The path of a web address names no database.
    let isWeb = ["http", "ws", "h2c"].contains { endpoint.scheme?.hasPrefix($0) == true }
    let login = [
      connection.user.map { ", user \($0.text)" },
      connection.database.map { isWeb ? ", path /\($0.text)" : ", database \($0.text)" },
    ]
    let server = stack.server(of: connection)?.name
    return Line(
      services: [connection.client, server].compactMap { $0 },
      text: "\(connection.client) -> \(address)\(login.compactMap { $0 }.joined())"
        + "  # \(place.source)\(place.line.map { ":\($0)" } ?? "")")
  }
}

extension FileStatus {
  /// `owner 999:999, mode 750`.
  package var ownerAndMode: String {
    "owner \(uid):\(gid), mode \(mode.zeroPadded(to: 3, radix: 8))"
  }
}
