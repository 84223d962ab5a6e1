import Analysis
import Collecting
import Diagnosis
import Findings
import Platform
import ReportModel

extension Terminal {
  /// One analysis of a running stack, and what could not be collected for it.
  typealias Look = (reading: BundleReading, problems: [String])

  /// Analyses a running stack, and does so again while one of its services is starting.
  ///
  /// - Parameters:
  ///   - isAwaited: Whether the caller wants to wait; the user may have switched that off.
  ///   - reportsAtInterruption: Whether Ctrl-C ends only the wait, and not the program.
  ///   - look: Collects and analyses the stack; it gets the terminal for its own progress.
  /// - Returns: The last analysis.
  /// - Throws: The failure of an analysis.
  func afterStart<Failure: Error>(
    isAwaited: Bool, reportsAtInterruption: Bool = false,
    _ look: (Terminal) throws(Failure) -> Look
  ) throws(Failure) -> Look {
    guard isAwaited, environment[StackWait.offVariable]?.isEmpty != false else {
      return try look(self)
    }
    var silent = self
    silent.errorsAreTerminal = false
    var isWaiting = false
    defer { if isWaiting { showProgress("") } }
    var wait = StackWait(until: .endOfStart)
    return try wait.run { () throws(Failure) -> Look in
      try look(isWaiting ? silent : self)
    } assessment: { latest in
      latest.reading.outcome.report.assessment
    } isInterrupted: {
      reportsAtInterruption && Interruption.isRequested
    } willPause: { latest, seconds in
      if reportsAtInterruption, !isWaiting { Interruption.hold() }
      isWaiting = true
      let starts = latest.reading.outcome.report.assessment.starts
      showWait(for: starts.opening.isEmpty ? starts.all : starts.opening, after: seconds)
    }.look
  }

  private func showWait(for services: [String], after seconds: Double) {
    let subject = services.isEmpty ? "the stack" : Phrase.list(services, max: 3)
    let text =
      "waiting for \(subject) to start: \(Int(seconds)) of at most "
      + "\(Int(StackWait.maxStartSeconds)) s"
    showProgress(String(SanitizedText.line(text).prefix(width - 1)))
  }
}
