/// Why an analysis has no report.
package enum AnalysisError: Error {
  /// Nothing of the input can be analysed; one message for each reason.
  case noEvidence([String])
  /// The selection of lines names a service that is not there, or contradicts itself.
  case invalidSelection(String)
  case cancelled

  package var messages: [String] {
    switch self {
    case .noEvidence(let messages): messages
    case .invalidSelection(let message): [message]
    case .cancelled: ["the analysis was cancelled"]
    }
  }
}
