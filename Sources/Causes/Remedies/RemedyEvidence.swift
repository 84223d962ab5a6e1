package import Basics
package import Docker
package import Findings
package import Health
package import StackModel

/// The evidence about a stack other than its files.
package struct RemedyEvidence {
  @Indirect package var stack: Deployment
  package var findings: FindingSet
  package var containers: [ContainerInspection]
  /// The model of the stack; causes refer to the mismatches of its settings by position.
  package var model: Stack = Stack(nil)
  /// The line of the files that the error of each service is about.
  package var places: [String: Place] = [:]
  package var health: [String: ServiceHealth] = [:]
  package var activities: [String: Activity] = [:]
  package var clusterNodes: Set<String> = []
  package var userChanges: UserChanges = UserChanges()
  /// Files of the project that a log may name, relative to its folder.
  package var projectFiles: [String] = []
  /// The newest files that each service mounts, but for those that a repair has reloaded.
  package var mountedFiles: [String: [(path: String, saved: Timestamp)]] = [:]
  /// How Compose would start the project, if the engine has said that it has no container.
  package var planned: ComposeInvocation?
  /// Whether a start would take over the containers of another folder's project of the same name.
  package var hasNamesake: Bool = false
  /// The last lines of a service's log.
  var logTail: (_ service: String) -> [String]

  func containers(of service: String) -> [ContainerInspection] {
    containers.filter { $0.service == service }
  }

  package init(
    stack: Deployment, findings: FindingSet, containers: [ContainerInspection] = [],
    logTail: @escaping (_ service: String) -> [String] = { _ in [] }
  ) {
    self.stack = stack
    self.findings = findings
    self.containers = containers
    self.logTail = logTail
  }
}
