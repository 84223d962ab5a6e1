/// How a request or a job ended.
package enum WorkOutcome: String, CaseIterable, Sendable {
  case done, refused, failed
  /// The client gave up waiting.
  case abandoned

  /// The outcome of an HTTP status; counts and verdicts all use this one definition.
  package init(status: Int) {
    switch status {
    case 500...: self = .failed
    case 499: self = .abandoned
    case 400...: self = .refused
    default: self = .done
    }
  }

  /// Whether reports count it among the refused requests.
  package var isClientError: Bool { self == .refused || self == .abandoned }
}
