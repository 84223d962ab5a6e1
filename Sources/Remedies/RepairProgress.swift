package import Diagnosis
package import Findings

/// Decides from repeated analyses whether a repair has worked.
package struct RepairProgress {
  package enum Outcome: Sendable {
    case repaired, notRepaired, notShownYet
  }

  private let since: Timestamp
  private let timeout: Double
  /// Seconds after the repair at which the present run of equal observations began.
  private var wellSince: Double?
  private var failingSince: Double?

  /// A crash loop looks well between its crashes, so a state counts only once it has lasted.
  private static let wellSeconds = 6.0
  /// Clients fail for a while when their server has just been recreated.
  private static let failingSeconds = 30.0

  /// `since` is the time at which the last command of the repair ended.
  package init(since: Timestamp, timeout: Double) {
    self.since = since
    self.timeout = timeout
  }

  /// Takes the next analysis, nil for one that failed, and returns the outcome once it is known.
  package mutating func observe(_ assessment: Assessment?, after seconds: Double) -> Outcome? {
    let isWell = assessment?.verdict == .healthy || assessment?.verdict == .recovered
    let isFailing = assessment.map(isFailing) ?? false
    wellSince = isWell ? wellSince ?? seconds : nil
    failingSince = isFailing ? failingSince ?? seconds : nil
    if let wellSince, seconds - wellSince >= Self.wellSeconds { return .repaired }
    if let failingSince, seconds - failingSince >= Self.failingSeconds { return .notRepaired }
    // A stack that has just become well gets the time to stay so.
    guard seconds >= timeout, !isWell else { return nil }
    return isFailing ? .notRepaired : .notShownYet
  }

  /// Whether something is broken by more than log lines from before the repair.
  private func isFailing(_ assessment: Assessment) -> Bool {
    guard assessment.verdict == .faulty else { return false }
    guard !assessment.causes.isEmpty else {
      return assessment.timeline.contains { $0.severity == .error && $0.last > since }
    }
    return assessment.causes.contains { $0.last.map { $0 > since } ?? true }
  }
}
