import Findings

/// A task without a name, known by the error that it logs.
struct FailedTask {
  /// What a series of ordinary lines says about a task.
  enum Evidence {
    case otherWork
    /// The lines are the task's own, so its rate of failure says how many are needed.
    case ownLines
    /// The lines are those of a program's only task, and have to repeat.
    case replacement
    /// The lines may be the successes of work that failed in part, and have to be many.
    case mixedResults
  }

  let message: String
  /// Whether the error is an exception of the program's own code.
  let isBug: Bool
  /// Its last series of errors in this log; nil if they are in the log of an earlier container.
  let errors: Burst?
  /// Whether the errors ended when some service was restarted, or the log has no times to tell.
  var mayEndAtRepair = false
  /// Whether its program does many unrelated things, as a server does.
  var isOneOfMany = false
  /// Whether it could not connect, so that any work of its program shows that it got through.
  var isAboutPeer = false
  /// The messages around its exception, which may name it: `invoices failed`.
  var names: [String] = []

  /// Lines are a task's own if they name its subject, or if they take the place of its errors.
  func evidence(of lines: TaskLines.Series, isRestarted: Bool, ranBesideErrors: Bool) -> Evidence {
    if lines.isGauge, !WorkSign.gauge.isIn(message) { return .otherWork }
    if isNamed(by: lines) { return .ownLines }
    let isSeries = errors?.count ?? .max >= HealthPolicy.minRepeats
    let wasInterrupted = errors.map(lines.paused) ?? false
    if isOneOfMany, errors != nil {
      let isResumed = isSeries && lines.reportsResult && (wasInterrupted || isBug || isRestarted)
      return isResumed && !ranBesideErrors ? .replacement : .otherWork
    }
    if ranBesideErrors { return lines.reportsResult && mayEndAtRepair ? .mixedResults : .otherWork }
    let takesItsPlace =
      isSeries
      ? lines.reportsResult
      : isAboutPeer || lines.count(after: 0) > lines.count(after: errors?.first.record ?? 0)
    return wasInterrupted || takesItsPlace || isRestarted ? .replacement : .otherWork
  }

  /// `invoices sent` after `invoices failed`; in a worker also `receipt 7 sent` after `receipt 3: offline`.
  private func isNamed(by lines: TaskLines.Series) -> Bool {
    if lines.reportsResult(of: [message] + names) { return true }
    return !isOneOfMany && (lines.reportsResult || !isBug)
      && !lines.subject.isDisjoint(with: TaskLines.subject(of: message))
  }
}
