import Diagnosis
import Findings
import ReportModel

extension Fault {
  private static let ofConnections: Set<FailureClass?> = [
    .nameNotResolved, .connectionRefused, .peerUnreachable, .notReadyYet, .wrongCredentials,
  ]

  /// Adds the place in the code and the recent changes of the fault's own service.
  mutating func addWorkspace(of report: TriageReport, _ status: ServiceStatus?) {
    for index in quotes.indices { quotes[index].location = report.citation(quotes[index].evidence) }
    guard let status else { return }
    mayBeOver = status.state == .recovering
    // A line that is marked as wrong, or a state of compose, says more than a mere hint.
    let isTakenBack = remedy?.takenBack.isEmpty == false
    let wantsHints = isTakenBack || excerpts.isEmpty && cause?.isComposeState != true
    changes = report.changes.filter {
      $0.service == status.name && (wantsHints || $0.workedUntil != nil)
    }
    if isTakenBack { return excerpts.removeAll() }
    let isFirstError =
      error == nil || error?.id == report.decisive.first { $0.service == status.name }?.id
    let code = report.code.first { isFirstError && $0.service == status.name } ?? errors.first?.code
    // A line that came with none of the failing work is quoted, but does not speak for it.
    let isAside =
      cause == nil && code == nil && status.basis == nil && errors.allSatisfy(\.work.isEmpty)
      && report.assessment.incidents.contains {
        $0.root == status.name && $0.outage != nil && $0.outage?.line == nil
      }
    if !isAside { nameError(of: status, raisedAt: code, in: UnnamedLog(in: report)) }
    // Where a client fails to reach its server or to log in, the call that tried says nothing.
    guard let code, excerpts.isEmpty, !Self.ofConnections.contains(cause?.failureClass) else {
      return
    }
    self.code = code
    let inContainer = code.file == nil ? "" : " (\(code.path) in the container)"
    if let text = code.text {
      var excerpt = FileExcerpt(
        file: code.file ?? code.path, lines: [FileExcerpt.Line(number: code.line, text: text)])
      excerpt.remark = code.isEditedSince ? " (as it was; saved again since)" : inContainer
      excerpts = [excerpt]
    } else {
      facts.insert("The error is in \(code.location)\(inContainer)", at: 0)
    }
  }
}
