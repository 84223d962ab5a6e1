package import Diagnosis
package import Findings

/// Decides from repeated analyses whether a repair has worked.
package struct RepairProgress {
  package enum Outcome: Sendable {
    case repaired, notRepaired, notShownYet
  }

  private let since: Timestamp
  private let timeout: Double
  /// The seconds after the repair since which the stack has been healthy without a break.
  private var healthySince: Double?
  private var failingSince: Double?

  /// The minimum healthy time, since a crash loop looks healthy between crashes.
  private static let minHealthySeconds = 6.0
  /// The minimum failing time, since clients fail briefly after their server is recreated.
  private static let minFailingSeconds = 30.0

  /// `since` is the time at which the last command of the repair ended.
  package init(since: Timestamp, timeout: Double) {
    self.since = since
    self.timeout = timeout
  }

  /// Takes the next analysis, nil for one that failed, and returns the outcome once it is known.
  package mutating func observe(_ assessment: Assessment?, after seconds: Double) -> Outcome? {
    let isHealthy = assessment?.verdict == .healthy || assessment?.verdict == .recovered
    let isFailing = assessment.map(isFailing) ?? false
    healthySince = isHealthy ? healthySince ?? seconds : nil
    failingSince = isFailing ? failingSince ?? seconds : nil
    if let healthySince, seconds - healthySince >= Self.minHealthySeconds { return .repaired }
    if let failingSince, seconds - failingSince >= Self.minFailingSeconds { return .notRepaired }
    // The timeout is extended for a stack that has just become healthy.
    guard seconds >= timeout, !isHealthy else { return nil }
    return isFailing ? .notRepaired : .notShownYet
  }

  /// Whether there is evidence of a fault that is newer than the repair.
  private func isFailing(_ assessment: Assessment) -> Bool {
    guard assessment.verdict == .faulty else { return false }
    guard !assessment.causes.isEmpty else {
      return assessment.timeline.contains { $0.severity == .error && $0.last > since }
    }
    return assessment.causes.contains { $0.last.map { $0 > since } ?? true }
  }
}
