package import Diagnosis
import Findings
import Platform
import Remedies

/// Repeats the analysis of a running stack: for `--wait`, and for a report while services start.
package struct StackWait {
  package enum Goal: Equatable {
    /// The stack is healthy, or has failed permanently; the time limit is in seconds.
    case health(timeout: Double)
    /// No service is starting any more, or one has crashed.
    case endOfStart
  }

  package enum Result: Equatable {
    case healthy, failed, timedOut, interrupted
    /// Every service has finished starting, whether it works or not.
    case started
  }

  /// Setting this variable switches the wait for a start off.
  package static let offVariable: String = "LOGTRIAGE_NO_WAIT"
  /// The longest wait for a start.
  package static let maxStartSeconds: Double = 15
  /// The rules of the health table that mean a permanent failure.
  private static let finalRules = ["start-failed", "crashed", "health-check-fails"]

  private let goal: Goal
  private var trend = StackTrend()
  /// When a server was last seen that did not accept connections yet.
  private var lastOpening: Double?
  /// The clients that were seen to wait for a server; their restarts decide nothing.
  private var waitingClients: Set<String> = []

  package init(until goal: Goal) { self.goal = goal }

  /// Evaluates one analysis; nil while the result is undecided.
  ///
  /// `assessment` is nil while there are no containers; `elapsed` is in seconds.
  mutating func take(_ assessment: Assessment?, elapsed: Double) -> Result? {
    switch goal {
    case .health(let timeout): return health(of: assessment, elapsed: elapsed, timeout: timeout)
    case .endOfStart:
      guard let assessment else { return .started }
      return start(of: assessment, elapsed: elapsed)
    }
  }

  private mutating func health(of assessment: Assessment?, elapsed: Double, timeout: Double)
    -> Result?
  {
    let services = assessment?.services ?? []
    let starting = services.filter { $0.state == .starting }.map(\.name)
    let isWorking = assessment?.isWorking == true || assessment?.isOnlyUntried == true
    // The first seconds of a run count towards the time for which it has to be healthy.
    let isOnlyYoung =
      !starting.isEmpty && starting == assessment?.starts.young && assessment?.isBroken == false
    let isHealthy = isWorking || isOnlyYoung
    let isFailing = assessment?.verdict == .faulty && starting.isEmpty
    trend.record(isHealthy ? .healthy : isFailing ? .failing : .undecided, after: elapsed)
    if trend.staysHealthy, isWorking { return .healthy }
    let hasFailedForGood = services.contains { service in Self.finalRules.contains(service.rule) }
    if hasFailedForGood || trend.keepsFailing { return .failed }
    return elapsed < timeout ? nil : isHealthy ? .healthy : .timedOut
  }

  private mutating func start(of assessment: Assessment, elapsed: Double) -> Result? {
    let starts = assessment.starts
    waitingClients.formUnion(starts.waitingClients)
    if !starts.opening.isEmpty { lastOpening = elapsed }
    let hasCrash = assessment.services.contains { service in
      [.startFailed, .crashed].contains(service.basis)
        || service.basis == .crashLoop && !waitingClients.contains(service.name)
    }
    if hasCrash { return .failed }
    // A server may crash right after it has opened its port, and its clients need time to notice.
    let isOpenForLong = elapsed - (lastOpening ?? -.infinity) >= StackTrend.minHealthySeconds
    let isProvenFault = assessment.services.contains { service in service.basis == .causeProven }
    if starts.all.isEmpty, isOpenForLong || isProvenFault && waitingClients.isEmpty {
      return .started
    }
    return elapsed < Self.maxStartSeconds ? nil : .timedOut
  }

  /// Looks at the stack once a second until the result is decided, and returns the last look.
  ///
  /// - Parameters:
  ///   - look: Collects and analyses the stack.
  ///   - assessment: What a look has found.
  ///   - isInterrupted: Whether the user has ended the wait.
  ///   - willPause: Gets each look that decides nothing, with the seconds so far.
  /// - Returns: The last whole look, and why the wait has ended.
  /// - Throws: The failure of a look.
  package mutating func run<Look, Failure: Error>(
    look: () throws(Failure) -> Look, assessment: (Look) -> Assessment?,
    isInterrupted: () -> Bool = { false }, willPause: (Look, Double) -> Void = { _, _ in }
  ) throws(Failure) -> (look: Look, result: Result) {
    let start = ContinuousClock.now
    var elapsed: Double { (ContinuousClock.now - start) / .seconds(1) }
    var latest = try look()
    while true {
      if let result = take(assessment(latest), elapsed: elapsed) { return (latest, result) }
      willPause(latest, elapsed)
      let due = min(elapsed + 1, limit)
      while elapsed < due, !isInterrupted() { Poller.sleep(seconds: 0.1) }
      guard !isInterrupted() else { return (latest, .interrupted) }
      // Ctrl-C also ends the commands that ask the engine, so that look has gaps.
      do {
        let next = try look()
        guard !isInterrupted() else { return (latest, .interrupted) }
        latest = next
      } catch {
        guard isInterrupted() else { throw error }
        return (latest, .interrupted)
      }
    }
  }

  private var limit: Double {
    if case .health(let timeout) = goal { timeout } else { Self.maxStartSeconds }
  }
}
