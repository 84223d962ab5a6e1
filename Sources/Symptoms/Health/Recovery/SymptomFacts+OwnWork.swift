import Findings

/// The conditions of `RecoveryTable` that the service's own log decides.
extension SymptomFacts {
  /// Its error, unless it is old or everyday, or a route, a job or an API tells whether it is over.
  var taskError: ErrorGroup? {
    guard let error = symptom.group, isError, !symptom.isRoutine, !symptom.isAboutClient,
      service.cluster == nil, service.isLogOnly || service.isRunning,
      secondsSince ?? 0 < HealthPolicy.longTime, !hasEndedAtRestart
    else { return nil }
    return service.activity.work(failedBy: error).isEmpty ? error : nil
  }

  /// A long series, or that of a start, would have gone on after a restart if its work still failed.
  var hasEndedAtRestart: Bool {
    guard hasStopped, endsAtRestart else { return false }
    if isOfStart, !isBeforeReady { return true }
    guard symptom.count >= HealthPolicy.longSeries,
      service.isRunning || isBeforeReady
    else { return false }
    guard isOfEarlierRun || isBeforeReady else { return !isFatal }
    let pause = seconds(until: service.container?.finished ?? presentStart) ?? 0
    return pause <= (cadence?.maxGap ?? 0) * HealthPolicy.margin + HealthPolicy.minQuiet
  }

  private var presentStart: Timestamp? { service.container?.started ?? log.ready?.time }

  /// What the service's own log says about the routes, jobs or task of the error.
  private var loggedRecovery: Recovery {
    guard let history = stack.histories[service.name] else { return .untried }
    let isRestarted = isBeforeReady || isOfEarlierRun
    guard let error = symptom.group, work != .peer, !isRestarted || presentStart != nil else {
      let start = max(symptom.last.record, log.ready?.record ?? 0)
      return history.lastTaskLine(after: start) == nil ? .untried : .recovered
    }
    let recoveries = history.work(interruptedBy: error).map { work in
      history.recovery(of: work, since: isRestarted ? presentStart : nil)
    }
    return recoveries.first { recovery in recovery != .recovered } ?? .recovered
  }

  /// Whether the error has ceased, and successes or the lines of a task have taken its place.
  var hasOwnWorkSince: Bool {
    guard work != .task || !hasOnlyOtherWorkSince else { return false }
    // One route does not speak for another, unless its errors were those of the start or are old.
    guard !symptom.isRequests || isOfStart || isFarBack else { return false }
    if isBeforeReady || isOfEarlierRun {
      let start = max(symptom.last.record, log.ready?.record ?? 0)
      return service.successes(after: start) > 0 || loggedRecovery == .recovered
    }
    // Many programs put a time on their errors only, and then records are counted.
    let lastWork = log.work ?? log.successes.last
    let isWorkUntimed = service.isLogOnly && service.endsWithWork && lastWork?.time == nil
    let usualRecords = Int(HealthPolicy.quietGaps) * (cadence?.recordGap ?? 0)
    let hasCeased =
      isWorkUntimed
      ? recordsSince >= max(HealthPolicy.lastRecords, usualRecords)
      : !goesOn && secondsSince ?? .infinity >= HealthPolicy.minQuiet
    guard hasCeased else { return false }
    if cadence != nil { return successesSince > 0 || loggedRecovery == .recovered }

    // A full disk may be logged once and stay; work ends it only where the line was repeated.
    let isLoggedAtEachAttempt = service.symptoms.contains { other in
      other.failureClass == symptom.failureClass && other.isSeries
    }
    guard symptom.persistence != .run || isLoggedAtEachAttempt,
      ordinarySince >= HealthPolicy.lastRecords, service.endsWithWork || work == .peer
    else { return false }
    return successesSince >= HealthPolicy.minRepeats || loggedRecovery == .recovered
  }

  /// Whether requests have succeeded since, but not the request or the task that logged it.
  var hasOnlyOtherWorkSince: Bool {
    guard (1..<HealthPolicy.manyRecords).contains(successesSince), let error = taskError,
      !isBeforeLastStart || isOfStartedRun
    else { return false }
    let activity = service.activity
    guard let request = activity.request(endingAfter: error.last),
      request.record == error.last.record + 1
    else { return symptom.isOfOwnCode && activity.unit == .request && loggedRecovery != .recovered }
    let lastOfRoute = activity.lastRequests.all.last { other in other.kind == request.kind }
    let successes = activity.routes(hash: request.kind).map(\.successes).reduce(0, +)
    return request.isSuccess && request == lastOfRoute && successes <= error.count
  }
}
