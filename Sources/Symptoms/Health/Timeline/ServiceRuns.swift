package import Findings

/// The runs of one service: which one crashed, and whether the present one has got further.
///
/// The engine divides runs by time. Without it, the log does so by record.
package struct ServiceRuns: Sendable {
  private let service: ServiceTimeline
  private let now: Timestamp?

  package init(_ service: ServiceTimeline, at now: Timestamp?) {
    (self.service, self.now) = (service, now)
  }

  private var log: ServiceTimeline.Log { service.log }

  // MARK: A restart earns nothing

  /// Whether the program cannot start, or has crashed and not recovered since.
  package var hasCrashed: Bool {
    guard let container = service.container else {
      return log.exitCode != nil || log.loopStarts != nil
    }
    switch container.phase {
    case .startFailed, .restarting: return true
    case .exited: return container.exitCode != 0 && !container.wasStopped || service.hasDiedOfError
    default: return log.loopStarts != nil || container.isRestartedAfterCrash && !hasGotFurther
    }
  }

  /// Whether somebody started it again after a crash, and it has not got further yet.
  var isOnTrial: Bool {
    guard let container = service.container, container.phase == .running, container.restarts == 0,
      let length = container.crashBeforeManualStart?.length, let age = container.age(at: now),
      length < HealthPolicy.maxRetryGap
    else { return false }
    return signOfWork == nil && !isProbed && !HealthPolicy.outlives(age, length)
  }

  /// Whether the present run has done what the crashed ones did not.
  private var hasGotFurther: Bool {
    guard let container = service.container else { return false }
    guard let age = container.age(at: now), let length = container.longestCrashedRun else {
      return !container.isCrashLoop(at: now)
    }
    if HealthPolicy.outlives(age, length) { return true }
    // A server that its load has killed gets ready again, and is killed by the same load.
    if wasKilled, service.hasUnservedClient, age < HealthPolicy.maxLoopRun { return false }
    let isSingle = container.crashCount == 1
    let works = signOfWork.map { !hasErrorComeBack(after: $0) } ?? (isSingle && isProbed)
    guard length >= (isSingle ? HealthPolicy.maxRetryGap : HealthPolicy.longTime) else {
      return works && !haveCrashedRunsWorked
    }
    // A crash after a long run is no loop, so it is enough to start as well as before.
    let owesReadyLine = !log.signsOfLife.isEmpty
    return works || isProbed || age >= HealthPolicy.maxLoopRun
      || age >= HealthPolicy.startPeriod && !owesReadyLine && !hasErrorComeBack(after: nil)
  }

  private var isProbed: Bool { service.isProbed }

  /// Whether SIGKILL ended the last crashed run.
  var wasKilled: Bool {
    let container = service.container
    return (container?.crashes.last?.exitCode ?? container?.exitCode ?? log.exitCode) == 137
  }

  /// The last ready line or successful request, if it is of the present run.
  private var signOfWork: Moment? {
    log.signsOfLife.filter(isInPresentRun).max { $0.record < $1.record }
  }

  /// Whether the log has more ready lines than its other runs explain, or requests that succeeded
  /// in the crashed run.
  private var haveCrashedRunsWorked: Bool {
    let stopped = service.container?.runs.count(where: \.isStopRequested) ?? 0
    let present = log.ready.map(isInPresentRun) == true ? 1 : 0
    return log.starts > stopped + present
      || (log.successes + log.probes).contains { !isInPresentRun($0) && !isBeforeCrashedRun($0) }
  }

  /// Whether an error of an earlier run is in the present one too, later than a record.
  private func hasErrorComeBack(after moment: Moment?) -> Bool {
    service.symptoms.contains { symptom in
      symptom.level >= .error && !symptom.isRoutine && !isInPresentRun(symptom.first)
        && isInPresentRun(symptom.last) && symptom.last.record > moment?.record ?? 0
    }
  }

  // MARK: The run of a record

  /// Whether the engine's clock puts a record into the run that goes on.
  func isInPresentRun(_ moment: Moment) -> Bool {
    guard let time = moment.time, let start = service.container?.startOfPresentRun else {
      return false
    }
    return time > start
  }

  /// Whether a record was written before the last crashed run began.
  func isBeforeCrashedRun(_ moment: Moment) -> Bool {
    guard let time = moment.time, let start = startOfCrashedRun else {
      return moment.record <= log.endBeforeCrashedRun ?? -1
    }
    return time < start
  }

  /// Nil also where the log has nothing later, since its clock may be another than the engine's.
  var startOfCrashedRun: Timestamp? {
    service.container?.lastCrash?.start.flatMap { log.end.time ?? $0 >= $0 ? $0 : nil }
  }

  /// Whether a record is among the last before the last crash.
  func isJustBeforeCrash(_ moment: Moment, within seconds: Double) -> Bool {
    guard let time = moment.time, let end = service.container?.lastCrash?.end else { return false }
    return (-HealthPolicy.sameAttempt...seconds).contains(end.seconds(since: time))
  }
}
