package import Diagnosis
package import Findings

/// The evidence about a stack other than its files.
package struct RemedyEvidence {
  /// A container as the engine describes it.
  package struct Container: Sendable {
    package var service: String
    package var image = ""
    package var command: [String] = []
    package var environment: [String: String] = [:]
    package var workingDirectory: String?
    /// The names of its volumes, by the path that they are mounted at.
    package var volumes: [String: String] = [:]
    /// Whether it was never started, or has ended with an error.
    package var isDown = false

    package init(service: String) {
      self.service = service
    }
  }

  package var stack: KnownStack
  package var findings: FindingSet
  package var containers: [Container]
  /// The last lines of a service's log.
  var logTail: (_ service: String) -> [String]

  /// `docker compose` with the options that select the project.
  var composeCommand: String? { StepScope(stack: stack, services: []).command("{compose}") }

  func containers(of service: String) -> [Container] { containers.filter { $0.service == service } }

  package init(
    stack: KnownStack, findings: FindingSet, containers: [Container] = [],
    logTail: @escaping (_ service: String) -> [String] = { _ in [] }
  ) {
    self.stack = stack
    self.findings = findings
    self.containers = containers
    self.logTail = logTail
  }
}
