package import Findings

/// The engine's record of one container: its runs, their exits and its health check.
///
/// The history stores it, so a new member has to be optional.
package struct ContainerTimeline: Equatable, Sendable, Codable {
  package enum Phase: Equatable, Sendable, Codable {
    case created
    case running
    case paused
    /// The engine waits to start it again.
    case restarting
    case exited
    /// The engine could not start it, for this reason.
    case startFailed(String)
    /// It was removed while the rest of the stack kept running.
    case removed
  }

  package enum Probe: Sendable, Codable {
    case starting, passing, failing
  }

  /// One run, according to the engine's events.
  package struct Run: Equatable, Sendable, Codable {
    package var start: Timestamp?
    package var end: Timestamp?
    package var exitCode: Int?
    /// Whether `docker stop`, `restart` or `kill` ended it.
    package var isStopRequested: Bool

    package init(
      start: Timestamp?, end: Timestamp? = nil, exitCode: Int? = nil, isStopRequested: Bool = false
    ) {
      self.start = start
      self.end = end
      self.exitCode = exitCode
      self.isStopRequested = isStopRequested
    }
  }

  /// The statuses of a program that SIGINT or SIGTERM ended, as `docker stop` does.
  package static let signalStatuses: Set<Int> = [130, 143]

  package var phase: Phase
  /// The status of the last run that ended.
  package var exitCode = 0
  package var created: Timestamp?
  package var started: Timestamp?
  package var finished: Timestamp?
  /// How often its restart policy started it again.
  package var restarts = 0
  /// Whether its restart policy starts it again after any end.
  package var alwaysRestarts = false
  package var wasOutOfMemory = false
  /// Empty without events.
  package var runs: [Run] = []
  /// The runs of the containers that this one replaced.
  package var earlierRuns: [Run] = []
  /// The times in which a container of its service was paused; nil without any.
  package var pauses: [Run]?
  package var probe: Probe?
  /// When the oldest of the failed probes that the engine keeps ended.
  package var probeFailsSince: Timestamp?
  /// When each of the last passed probes ran, oldest first.
  package var passedProbes: [ClosedRange<Timestamp>] = []
  /// The periods of the present run in which it was unhealthy, oldest first; nil without any.
  package var unhealthyPeriods: [ClosedRange<Timestamp>]?

  package init(_ phase: Phase) { self.phase = phase }

  /// Whether it was stopped on purpose, judged by events, restart policy or exit status.
  package var wasStopped: Bool {
    guard phase == .exited else { return false }
    if alwaysRestarts { return true }
    // Events may end before the inspection, and then their last end is that of an earlier run.
    let last = runs.last { run in run.end.map { $0 >= started ?? $0 } ?? false }
    return last?.isStopRequested ?? Self.signalStatuses.contains(exitCode)
  }

  /// Whether it keeps turning unhealthy, and has not yet stayed healthy for longer than in between.
  package func isFlapping(at now: Timestamp?) -> Bool {
    let periods = (unhealthyPeriods ?? []).suffix(HealthPolicy.recentAttempts)
    let pauses = zip(periods, periods.dropFirst()).map { earlier, later in
      later.lowerBound.seconds(since: earlier.upperBound)
    }
    let recent = pauses.reversed().prefix { pause in pause <= HealthPolicy.maxFlapPause.ofMore }
    guard let longest = recent.max(), let end = periods.last?.upperBound,
      recent.count > 1 || longest <= HealthPolicy.maxFlapPause.ofTwo
    else { return false }
    return !HealthPolicy.outlives(now?.seconds(since: end) ?? 0, longest)
  }

  /// Whether its program ended by itself, with status 0.
  var hasFinished: Bool { phase == .exited && exitCode == 0 && !wasStopped }
}
