import Basics
package import ComposeFile
package import Docker
package import Findings
import LogImport

/// The services of a stack and their images, from the compose file, inspect and logs.
package struct StackFacts {
  /// The compose project, where there is a file.
  package let project: ComposeProject?
  package let inspections: [ContainerInspection]
  /// The services of the stack with their aliases.
  package let services: [ServiceIdentity]
  /// The logs that are named after their input: the only file, or lines without a prefix.
  package let unnamedLogs: Set<String>

  package init(
    project: ComposeProject?, inspections: [ContainerInspection], logs: [ServiceLog],
    nodes: [ServiceIdentity], responding: [String]
  ) {
    self.project = project
    self.inspections = inspections
    var byName: [String: ServiceIdentity] = [:]
    func note(_ service: String, _ knownBy: String) {
      var identity = byName[service] ?? ServiceIdentity(service: service)
      if !identity.knownBy.contains(knownBy) {
        identity.knownBy = (identity.knownBy + [knownBy]).sorted()
      }
      byName[service] = identity
    }
    for service in project?.services ?? [] { note(service.name, "compose") }
    for container in inspections {
      note(container.service, "inspect")
      byName[container.service]?.container = container.name
    }
    for log in logs { note(log.service, "log") }
    for service in responding { note(service, "api") }
    for node in nodes {
      byName[node.service]?.node = node.node
      byName[node.service]?.endpoint = node.endpoint
    }
    services = byName.values.sorted { $0.service < $1.service }
    let files =
      logs.count == 1 ? logs[0].sources.compactMap(\.lastPathPart).map(LogChoice.stem) : []
    unnamedLogs = Set(files + ["stdin", LineSource.compose.rawValue]).filter {
      byName[$0]?.knownBy == ["log"]
    }
  }

  /// The service for each alias of a container: its own name, compose's, and the service's.
  package static func serviceNames(
    _ inspections: [ContainerInspection], _ project: ComposeProject?
  ) -> [String: String] {
    var names = Dictionary(inspections.map { ($0.name, $0.service) }) { first, _ in first }
    for container in inspections {
      names[container.service] = container.hookOf ?? container.service
      // As a bundle of several projects names its files.
      if let project = container.project {
        let own = container.service.lastPathPart ?? ""
        names["\(project)-\(own)"] = container.service
      }
      // Files are named after ids, whole or as `docker ps` shows them.
      guard container.id.utf8.count >= 12 else { continue }
      for id in [container.id, String(container.id.prefix(12))] { names[id] = container.service }
    }
    for service in project?.services ?? [] {
      if let name = service.containerName?.value { names[name] = service.name }
      names[service.name] = service.name
    }
    return names
  }
}
