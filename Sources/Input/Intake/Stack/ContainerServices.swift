package import ComposeFile
import LogStream

/// Maps compose's container names to services: `orders-db-1`, `orders_db_1` and `db-1` to `db`.
package enum ContainerServices {
  /// Extends the known names with the container names of the logs.
  ///
  /// A name in front of a service's is the project's: all logs must have the same one, since another
  /// project may have a service that is called alike.
  package static func joined(_ known: [String: String], logs: [LogName]) -> [String: String] {
    let services = Set(known.values).sorted { ($1.utf8.count, $0) < ($0.utf8.count, $1) }
    var found: [(container: String, service: String, project: String)] = []
    for log in logs where !log.isCombined {
      let container = log.container ?? LogChoice.stem(of: log.fileName)
      let plain = ContainerName.service(from: container)
      guard known[container] == nil, plain != container else { continue }
      if let service = known[plain] {
        found.append((container, service, ""))
      } else if let service = services.first(where: { isBehindProject($0, in: plain) }) {
        found.append((container, service, String(plain.dropLast(service.count + 1))))
      }
    }
    let projects = Set(found.map(\.project)).subtracting([""])
    var names = known
    for (container, service, project) in found where project.isEmpty || projects.count == 1 {
      names[container] = service
    }
    // Logs of several services have the same names without the number.
    if let project = projects.first, projects.count == 1 {
      for service in services {
        for mark in ["-", "_"] where names[project + mark + service] == nil {
          names[project + mark + service] = service
        }
      }
    }
    return names
  }

  /// The service of a project that a container's name means.
  package static func service(of container: String, in project: ComposeProject?) -> String? {
    let log = LogName(paths: [], isCombined: false, container: container)
    return joined(StackFacts.serviceNames([], project), logs: [log])[container]
  }

  private static func isBehindProject(_ service: String, in name: String) -> Bool {
    (name.hasSuffix("-" + service) || name.hasSuffix("_" + service))
      && name.utf8.count > service.utf8.count + 1
  }
}
