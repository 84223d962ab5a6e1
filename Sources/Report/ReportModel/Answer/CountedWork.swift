package import Findings

/// The failed requests or jobs that the size of an incident states.
package struct CountedWork: Sendable {
  /// The service in whose log they are counted.
  package let service: String
  package let count: Int

  package init(service: String, count: Int) { (self.service, self.count) = (service, count) }

  /// Whether a status only counts the same failures, as that of a server behind a proxy may.
  package func covers(_ status: ServiceStatus) -> Bool {
    guard let failed = status.why.failedWork else { return false }
    return status.name == service || failed == count
  }
}
