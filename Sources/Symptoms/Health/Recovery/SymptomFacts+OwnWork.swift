import Findings

/// The conditions of `RecoveryTable` that the service's own log decides.
extension SymptomFacts {
  /// Its error, unless it is old or everyday, or a route, a job or an API tells whether it is over.
  var taskError: ErrorGroup? { symptom.isRoutine ? nil : errorOfAnyTask }

  private var errorOfAnyTask: ErrorGroup? {
    guard let error = symptom.group, isError, !symptom.isAboutClient,
      service.cluster == nil, service.isLogOnly || service.isRunning,
      secondsSince ?? 0 < HealthPolicy.longTime, !hasEndedAtRestart
    else { return nil }
    return service.activity.work(failedBy: error).isEmpty ? error : nil
  }

  // MARK: Restarts

  /// Whether the service has started or got ready since.
  var isRestartedSince: Bool { isBeforeReady || isFromEarlierRun }

  private var presentStart: Timestamp? { service.container?.started ?? log.ready?.time }

  var hasEndedAtRestart: Bool { hasEndedWithStackStart || hasLongSeriesEndedAtRestart }

  /// Whether it came only while the stack started, and stopped when the last service had.
  private var hasEndedWithStackStart: Bool {
    hasStopped && endsAtRestart && isDuringStartup && !isBeforeReady
  }

  /// A long series would have gone on after a restart if its work still failed.
  var hasLongSeriesEndedAtRestart: Bool {
    guard hasStopped, endsAtRestart, symptom.count >= HealthPolicy.longSeries,
      service.isRunning || isBeforeReady
    else { return false }
    guard isRestartedSince else { return !isFatal }
    let pause = seconds(until: service.container?.finished ?? presentStart) ?? 0
    return pause <= (cadence?.maxGap ?? 0) * HealthPolicy.margin + HealthPolicy.minQuiet
  }

  private var lastErrorOrReadyLine: Int { max(symptom.last.record, log.ready?.record ?? 0) }

  var hasServedInNewRun: Bool {
    isRestartedSince && mayBeEndedByLaterWork && service.successes(after: lastErrorOrReadyLine) > 0
  }

  var hasTaskRunInNewRun: Bool { isRestartedSince && mayBeEndedByLaterWork && hasTaskRecovered }

  // MARK: Within one run

  /// Whether a series has ceased within the present run.
  var hasSeriesCeased: Bool { cadence != nil && hasCeased }

  /// Whether the program has gone on for a while after one or two errors.
  var hasSingleErrorPassed: Bool {
    guard cadence == nil, hasCeased, !isFatalAtEnd, ordinarySince >= HealthPolicy.lastRecords,
      service.endsWithWork || work == .peer
    else { return false }
    // A full disk may be logged once and stay; work ends it only where the line was repeated.
    let isLoggedAtEachAttempt = service.symptoms.contains { other in
      other.failureClass == symptom.failureClass && other.isSeries
    }
    return symptom.persistence != .run || isLoggedAtEachAttempt
  }

  /// Whether a proxy could not pass a request on; that it logs later arrivals shows no answer.
  var isFailedForwarding: Bool {
    service.isProxy && work == .peer && WorkSign.request.isIn(symptom.text)
  }

  private var hasCeased: Bool {
    guard !isRestartedSince, mayBeEndedByLaterWork else { return false }
    // Many programs put a time on their errors only, and then records are counted.
    let lastWork = log.work ?? log.successes.last
    if service.isLogOnly, service.endsWithWork, lastWork?.time == nil {
      let usualRecords = Int(HealthPolicy.quietGaps) * (cadence?.recordGap ?? 0)
      return recordsSince >= max(HealthPolicy.lastRecords, usualRecords)
    }
    return !goesOn && secondsSince ?? .infinity >= HealthPolicy.minQuiet
  }

  /// One route does not speak for another, unless a gateway's errors were those of the start or are old.
  private var mayBeEndedByLaterWork: Bool {
    if symptom.isRequests { return isDuringStartup || isFarBack }
    if hasOpenRequest { return false }
    return work != .task || strongEvidence != nil || !hasOnlyOtherWorkSince
  }

  // MARK: Which work has succeeded

  /// Whether its last error failed routes or jobs, and all of them have recovered.
  var haveRoutesRecovered: Bool {
    guard !isFatal, let error = symptom.group, let history = stack.histories[service.name] else {
      return false
    }
    let routes = service.activity.work(failedBy: error)
    let failures = routes.map(\.failures.count).reduce(0, +)
    let endsWithFailure = routes.flatMap(\.failures.kept).contains { run in
      symptom.last.isBeside(Moment(run.last))
    }
    guard endsWithFailure, failures >= error.count else { return false }
    return routes.allSatisfy { route in history.recovery(of: .named(route.text)) == .recovered }
  }

  /// Whether the service's own log shows that the routes, jobs or task of the error have recovered.
  var hasTaskRecovered: Bool {
    guard let history = stack.histories[service.name] else { return false }
    let restart = isRestartedSince ? presentStart : nil
    let isBugOfServer = strongEvidence != nil && work != .peer && service.acceptsRequests
    if isRestartedSince, !isBugOfServer, restart == nil || work == .peer || symptom.group == nil {
      return history.lastWorkLine(after: lastErrorOrReadyLine) != nil
    }
    let error = work == .peer ? nil : symptom.group
    let routes = strongEvidence == nil ? error.map(service.activity.work(failedBy:)) ?? [] : []
    guard routes.isEmpty else {
      return routes.allSatisfy { route in
        history.recovery(of: .named(route.text), since: restart) == .recovered
      }
    }
    var task = error.map { error in history.task(with: error) } ?? FailedTask(symptom)
    task.isOneOfMany = isBugOfServer
    task.mayEndAtRepair = endsAtRestart || symptom.last.time == nil
    return history.recovery(of: task, since: restart) == .recovered
  }

  /// Whether nothing succeeded while a series of errors lasted, and successes have taken its place.
  var hasInterruptedWorkResumed: Bool {
    guard strongEvidence != nil, hasStopped, let errors = symptom.group?.lastSeries else {
      return false
    }
    let isOnlyWork = work != .task || service.activity.unit == .job
    return isOnlyWork && errors.successes == 0 && successesSince >= HealthPolicy.minRepeats
  }

  /// Whether the request that logged it was answered, and only other routes have succeeded since.
  var hasOnlyOtherWorkSince: Bool {
    let activity = service.activity
    guard (1..<HealthPolicy.manyRecords).contains(successesSince), let error = taskError,
      !isBeforeLastStart || isFromStartedRun,
      let request = activity.request(endingAfter: error.last),
      request.record == error.last.record + 1
    else { return false }
    let lastOfRoute = activity.lastRequests.all.last { other in other.kind == request.kind }
    let successes = activity.routes(hash: request.kind).map(\.successes).reduce(0, +)
    return request.isSuccess && request == lastOfRoute && successes <= error.count
  }

  /// Whether a task failed at each attempt for a while, and only lines of other subjects have followed.
  var hasOnlyOtherLinesSince: Bool {
    // One refused connection is everyday, but a series is not.
    let error = symptom.isAboutPeer ? errorOfAnyTask : taskError
    guard hasStopped, successesSince == 0, ordinarySince > 0, !isOld, !symptom.isOnlyWorded,
      let errors = error?.lastSeries, errors.count >= HealthPolicy.minRepeats,
      errors.seconds ?? .infinity > HealthPolicy.sameEvent
    else { return false }
    let between = errors.last.record - errors.first.record + 1 - errors.count
    return between < HealthPolicy.workPerError * (errors.count - 1)
  }
}

extension FailedTask {
  /// The task of a complaint about a peer, or of a line without an error group.
  fileprivate init(_ symptom: Symptom) {
    let first = Occurrence(record: symptom.first.record, line: 0, time: symptom.first.time)
    let last = Occurrence(record: symptom.last.record, line: 0, time: symptom.last.time)
    var errors = symptom.group?.lastSeries ?? Burst(first: first, last: last, count: symptom.count)
    errors.last = last
    self.init(message: symptom.text, isBug: false, errors: errors)
  }
}
