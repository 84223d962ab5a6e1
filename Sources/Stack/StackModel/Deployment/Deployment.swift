import ComposeFile

/// All services of a stack, also those that only a log shows, and how compose started them.
package struct Deployment: Equatable, Sendable {
  package var services: [DeployedService] = []
  package var site: Site = Site()
  /// The main compose file; nil where none was there.
  package var composeFile: String?
  /// The name of the compose project, where labels or the compose file give it.
  package var project: String?
  /// How compose made the containers whose files were analysed; nil without labels.
  package var invocation: ComposeInvocation?
  /// The active profiles, and the services that run more containers than written.
  package var profiles: [String] = []
  package var scale: [String: Int] = [:]

  package init(services: [DeployedService] = []) {
    self.services = services
  }

  /// The service of that name, or the one whose container or node is called so.
  package subscript(name: String) -> DeployedService? {
    services.first { $0.service == name } ?? services.first { $0.container == name }
      ?? services.first { $0.node == name }
  }

  /// How compose made a service's container, or else would make it.
  package func invocation(of service: DeployedService?) -> ComposeInvocation {
    var result = service?.invocation ?? invocation ?? ComposeInvocation(project: project)
    if result.files.isEmpty, let composeFile, !ProjectFiles.names.contains(composeFile) {
      result.files = [composeFile]
    }
    (result.profiles, result.scale) = (profiles, scale)
    for other in services { result.pullPolicies[other.service] = other.pullPolicy ?? "missing" }
    return result
  }

  /// Whether a compose file or a label identifies the project.
  package var isComposed: Bool { composeFile != nil || services.contains(where: \.isComposed) }
}
