package import ComposeFile
package import Diagnosis
package import Findings
package import StackModel

/// The evidence about a stack other than its files.
package struct RemedyEvidence {
  /// A container as the engine describes it.
  package struct Container: Sendable {
    package var service: String
    package var image = ""
    /// The entrypoint with its arguments.
    package var command: [String] = []
    package var entrypoint: [String] = []
    package var user: String?
    package var mounts: [ObservedService.Mount]?
    /// Its published ports, each as `port(address:published:target:)` writes it.
    package var ports: [String]?
    /// The folder in which its product keeps data, if nothing is mounted that could hold it.
    package var unmountedData: String?
    package var environment: [String: String] = [:]
    package var workingDirectory: String?
    /// The names of its volumes, by the path that they are mounted at.
    package var volumes: [String: String] = [:]
    /// Whether it was never started, or has ended with an error.
    package var isDown = false

    package init(service: String) {
      self.service = service
    }

    /// A port mapping in one spelling: `127.0.0.1:8080:80/tcp`, or `:80/tcp` for any host port.
    package static func port(address: String, published: String, target: String) -> String {
      (["", "0.0.0.0"].contains(address) ? "" : address + ":")
        + "\(published == "0" ? "" : published):\(target)"
    }
  }

  package var stack: KnownStack
  package var findings: FindingSet
  package var containers: [Container]
  /// The mismatches of the stack model, to which causes refer by position.
  package var mismatches: [Mismatch] = []
  /// The last lines of a service's log.
  var logTail: (_ service: String) -> [String]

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
