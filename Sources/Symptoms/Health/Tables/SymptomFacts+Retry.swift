import Findings

/// Whether the work behind an error has been done since, where no route or job names that work.
extension SymptomFacts {
  /// Whether a serving run logged it, and the next run has only started.
  var isBeforeMereRestart: Bool {
    guard let error = errorWithoutFailedWork, isBeforeReady || isOfEarlierRun, isOfServingRun,
      error.error.frame != nil || cadence != nil, !symptom.isAboutPeer,
      !hasEndedWithRun
    else { return false }
    let isServed =
      log.successes.contains { isBeforeReady && $0.record > log.ready?.record ?? 0 }
      || stack.served[service.name]?.contains { $0 > presentStart ?? $0 } == true
    return !isServed && successesSince < HealthPolicy.minRepeats && !hasWorkedInBackground
      && !isFarBack
  }

  /// Whether the work that it came with has not been done without it, whatever else succeeds.
  ///
  /// An error belongs to the request that ends with it. Any other exception is of work in the
  /// background, for which only jobs and ordinary lines that repeat can speak.
  var isBeforeOtherWork: Bool {
    guard let error = errorWithoutFailedWork,
      (1..<HealthPolicy.manyRecords).contains(successesSince),
      !isBeforeLastStart || isOfServingRun && !symptom.isAboutPeer && !hasEndedWithRun
    else { return false }
    let activity = service.activity
    if let request = activity.request(endingAfter: error.last),
      request.record == error.last.record + 1
    {
      return log.successes.contains { $0.record == request.record }
        && activity.lastRequests.all.last { $0.kind == request.kind } == request
        && activity.routes(hash: request.kind).allSatisfy { $0.successes <= error.count }
    }
    return error.error.frame != nil && !symptom.isAboutPeer && activity.unit == .request
      && !hasWorkedInBackground
  }

  /// Its error, unless it is old, or a failed route, a job or an API tells whether it is over.
  private var errorWithoutFailedWork: ErrorGroup? {
    guard isError, !symptom.isRoutine, !symptom.isAboutClient, !symptom.isOfRefusal,
      service.cluster == nil,
      service.isLogOnly || service.isRunning, secondsSince ?? 0 < HealthPolicy.longTime
    else { return nil }
    return symptom.group.flatMap { service.activity.work(failedBy: $0).isEmpty ? $0 : nil }
  }

  private var presentStart: Timestamp? { service.container?.started ?? log.ready?.time }

  /// A long series that lasted until the restart would have gone on, so its work succeeds now.
  private var hasEndedWithRun: Bool {
    let end = isOfEarlierRun ? service.container?.finished ?? presentStart : stack.lastStart
    guard let gap = cadence?.maxGap, let pause = seconds(from: symptom.last.time, to: end) else {
      return false
    }
    return hasStopped && symptom.count >= HealthPolicy.longSeries
      && pause <= gap * HealthPolicy.margin + HealthPolicy.minQuiet
  }

  /// Whether the run that logged it went on serving; a good start does clear the error of a failed one.
  private var isOfServingRun: Bool {
    guard let ready = log.firstReady, let last = log.ready, ready.record < symptom.first.record
    else { return false }
    // A new run writes some line before its logger reports an error.
    let since = symptom.first.record - (symptom.hasLevel && !isFatal ? 1 : 0)
    let hasAnswered = (log.successes + log.probes).contains { answer in
      answer.record >= since && (answer.record < last.record || !isBeforeReady)
    }
    // With more ready lines, the run that ended last may be a later one.
    let hasRunOn =
      log.starts <= 2
      && seconds(from: symptom.first.time, to: service.container?.finished) ?? 0
        > HealthPolicy.minQuiet
      && seconds(from: symptom.last.time, to: service.container?.finished) ?? 0
        > HealthPolicy.sameEvent
    return hasAnswered || hasRunOn
  }

  /// Whether an ordinary line has repeated since, apart from those of a stop and a start.
  private var hasWorkedInBackground: Bool {
    let isRestarted = isBeforeReady || isOfEarlierRun
    return service.activity.kinds.contains { kind in
      guard kind.role == .ordinary, kind.end > symptom.last.record else { return false }
      guard isRestarted, let age = seconds(from: presentStart, to: kind.bursts.kept.last?.last.time)
      else {
        return isRestarted ? log.work?.record ?? 0 > log.ready?.record ?? 0 : kind.bursts.count > 1
      }
      return age > HealthPolicy.minQuiet
        || age < -HealthPolicy.shutdownPeriod && kind.bursts.count > 1
    }
  }
}
