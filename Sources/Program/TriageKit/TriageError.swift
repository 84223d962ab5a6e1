/// Why there is no analyzer or no report.
public enum TriageError: Error, Equatable {
  /// A folder of patterns does not exist; the text names it.
  case patternsNotFound(String)
  /// No input is a log, a compose file or a saved response; one message for each reason.
  case noEvidence([String])
  /// The task was cancelled.
  case cancelled
}

extension TriageError: CustomStringConvertible {
  /// One line for a person.
  public var description: String {
    switch self {
    case .patternsNotFound(let message): message
    case .noEvidence(let messages): messages.joined(separator: "; ")
    case .cancelled: "the analysis was cancelled"
    }
  }
}
