import Findings

/// The failed requests or jobs that the size of an incident states.
struct CountedWork {
  /// The service in whose log they are counted.
  let service: String
  let count: Int

  /// Whether a status only counts the same failures, as that of a server behind a proxy may.
  func covers(_ status: ServiceStatus) -> Bool {
    guard let failed = status.why.failedWork else { return false }
    return status.name == service || failed == count
  }
}
