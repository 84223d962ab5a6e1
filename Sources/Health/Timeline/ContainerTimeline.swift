package import Findings

/// The engine's record of one container: its runs, their exits and its health check.
package struct ContainerTimeline: Equatable, Sendable {
  package enum Phase: Equatable, Sendable {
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

  package enum Probe: Sendable {
    case starting, passing, failing
  }

  /// One run, according to the engine's events.
  package struct Run: Equatable, Sendable {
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
  package var probe: Probe?
  /// When the oldest of the failed probes that the engine keeps ended.
  package var probeFailsSince: Timestamp?

  package init(_ phase: Phase) { self.phase = phase }

  /// The runs that ended without a stop request.
  package var crashes: [Run] { runs.filter { $0.end != nil && !$0.isStopRequested } }

  /// The runs of this and of earlier containers that ended with an error.
  var pastCrashes: [Run] {
    (earlierRuns + (hasCrashedAfterStartup ? runs : []))
      .filter { $0.end != nil && !$0.isStopRequested && $0.exitCode != 0 }
  }

  /// Whether it crashed after the start period, in which it may wait for dependencies.
  var hasCrashedAfterStartup: Bool {
    guard restarts > 0 || !crashes.isEmpty else { return false }
    return created.flatMap { started?.seconds(since: $0) } ?? .infinity > HealthPolicy.startPeriod
  }

  /// Whether it was stopped on purpose, judged by events, restart policy or exit status.
  package var wasStopped: Bool {
    guard phase == .exited else { return false }
    if alwaysRestarts { return true }
    // Events may end before the inspection, and then their last end is that of an earlier run.
    let last = runs.last { run in run.end.map { $0 >= started ?? $0 } ?? false }
    return last?.isStopRequested ?? Self.signalStatuses.contains(exitCode)
  }

  /// Whether its program ended by itself, with status 0.
  var hasFinished: Bool { phase == .exited && exitCode == 0 && !wasStopped }

  /// Whether it keeps crashing.
  package func isCrashLoop(at now: Timestamp?) -> Bool {
    phase == .restarting || max(restarts, crashes.count) > 1 && mayCrashAgain(at: now)
  }

  /// Whether it runs after a crash, and this run has not yet outlasted the runs that failed.
  func mayCrashAgain(at now: Timestamp?) -> Bool {
    guard phase == .running, max(restarts, crashes.count) > 0 else { return false }
    guard let started, let now else { return restarts >= HealthPolicy.minRepeats }
    // A manual start resets the restart count, and earlier crashes no longer count.
    if restarts == 0, created != nil, runs.last(where: { $0.end != nil })?.isStopRequested == true {
      return false
    }
    // Events may be newer than the inspection, and show how the inspected run ended.
    let latest = runs.last { $0.start != nil }
    let since = max(started, latest?.start ?? started)
    let until = latest?.end.flatMap { $0 > since ? $0 : nil } ?? now
    guard let failed = longestFailedRun else { return false }
    let needed = max(HealthPolicy.minQuiet, failed * HealthPolicy.margin + HealthPolicy.sameEvent)
    // Crashes that are hours apart are single crashes.
    return failed < HealthPolicy.longTime && until.seconds(since: since) <= needed
  }

  /// The longest of the last crashed runs; without events, the mean run since creation.
  private var longestFailedRun: Double? {
    let lengths = crashes.suffix(HealthPolicy.minRepeats).compactMap { run in
      run.start.flatMap { run.end?.seconds(since: $0) }
    }
    if let longest = lengths.max() { return longest }
    return created.flatMap { started?.seconds(since: $0) }.map { $0 / Double(max(restarts, 1)) }
  }
}
