import Findings

/// Whether work has succeeded since a symptom; a probe, a banner and a restart are no work.
extension SymptomFacts {
  var successesSince: Int { service.successes(after: symptom.last.record) }
  var ordinarySince: Int { service.ordinaryRecords(after: symptom.last.record) }

  /// The seconds from the last occurrence to each later request that the service has helped to serve.
  private var servedSince: [Double] {
    (stack.served[service.name] ?? []).compactMap { seconds(from: symptom.last.time, to: $0) }
      .filter { $0 > 0 }
  }

  /// Whether it is a route that has not succeeded since it failed, and that still matters.
  var isOpenRoute: Bool { symptom.route != nil && stillMatters }

  /// The same for the server errors of any routes; a gateway's say nothing about their routes.
  var isOpenServerError: Bool {
    symptom.kind == .failedRequests && !symptom.isOfGateway && !log.signsOfLife.isEmpty
      && stillMatters
  }

  /// A busy site fails single requests all day, and nobody sends them again.
  private var stillMatters: Bool {
    let isRecent = secondsSince.map { $0 < HealthPolicy.longTime } ?? !isFarBack
    guard symptom.kind == .failedRequests else { return isRecent }
    if cadence != nil, isRecent || goesOn { return true }
    let isFresh = isRecent && !isBeforeLastStart
    return successesSince < (isFresh ? HealthPolicy.manyRecords : HealthPolicy.longSeries)
  }

  /// Whether a proxy did not reach its server, and has served requests since that was started.
  var isGatewayBack: Bool {
    guard symptom.isOfGateway else { return false }
    // Caddy logs only the requests that fail.
    if log.successes.isEmpty, cadence == nil { return precedesAnySuccess }
    return isBeforeLastStart
      && log.successes.count { seconds(from: stack.lastStart, to: $0.time) ?? 0 > 0 }
        >= HealthPolicy.minRepeats
  }

  /// Whether it came while some service started, and requests have been served without it since.
  var isOfFinishedStart: Bool {
    let served = servedSince
    guard symptom.kind == .line, !isFatal, isError || symptom.isAboutPeer,
      ![.dataDamaged, .dataVersion, .diskFull].contains(symptom.failureClass), !isBeforeReady,
      served.count >= HealthPolicy.minRepeats, let silence = served.max(),
      silence >= HealthPolicy.minQuiet, isAroundStart
    else { return false }
    if cameWithPastFailures {
      return isError && served.count >= HealthPolicy.longSeries
    }
    // Without failed requests of its own, the successes may be those of other work.
    let isOncePerRun = symptom.recent.count(where: runs.isInPresentRun) == 1
    return !isStored && !symptom.isKnownFault && !symptom.isException
      && (isOncePerRun || silence >= (cadence?.maxGap ?? 0) * HealthPolicy.quietGaps)
  }

  /// Whether the service has served since, or the requests that failed with it succeed again.
  var isServedAgain: Bool {
    cameWithPastFailures || seconds(from: symptom.last.time, to: log.successes.last?.time) ?? 0 > 0
  }

  private var cameWithPastFailures: Bool {
    stack.pastFailures.contains { burst in
      symptom.last.seconds(since: Moment(burst.first)) ?? -.infinity >= -HealthPolicy.sameEvent
        && symptom.last.seconds(since: Moment(burst.last)) ?? .infinity <= HealthPolicy.sameEvent
    }
  }

  private var isAroundStart: Bool {
    stack.starts.compactMap { seconds(from: symptom.last.time, to: $0) }
      .contains(where: (-HealthPolicy.startPeriod...HealthPolicy.repairDelay).contains)
  }

  /// Whether neither the service nor its clients show any work since.
  var isWithoutWorkSince: Bool {
    successesSince == 0 && ordinarySince < HealthPolicy.lastRecords
      && servedSince.allSatisfy { $0 <= HealthPolicy.sameEvent }
  }

  var looksLikeCrash: Bool {
    let goesOnLogging = service.symptoms.contains { other in
      other.isOnlyWorded && other.count(after: symptom.last.record) >= HealthPolicy.lastRecords
    }
    return !goesOnLogging
      && (symptom.isException || isFatal && !symptom.isAboutClient) && isError
      && isWithoutWorkSince && !service.endsWithWork
  }

  /// Whether the last thing that a server did ended in an error of its own.
  var endsLastWork: Bool {
    guard isError, !symptom.isRoutine, isWithoutWorkSince, !isBeforePeerReady else { return false }
    guard service.isLogOnly else {
      // A running server may log no success, so one exception of a library may be one mistyped address.
      let isOwn = symptom.group?.error.frame != nil && !symptom.isAboutPeer
      return symptom.isException && (symptom.count > 1 || isOwn) && !precedesAnySuccess
        && !isBeforeLastStart
        && secondsSince ?? 0 < HealthPolicy.longTime
    }
    return symptom.isException || isEstablished && !symptom.isAboutClient && !precedesAnySuccess
  }

  /// Whether only a ready line follows, which the program also wrote before it failed.
  var isBeforeMereBanner: Bool {
    guard service.isLogOnly, isError, isBeforeReady, !precedesAnySuccess, successesSince == 0,
      let first = log.firstReady, first.record < symptom.first.record,
      log.end.record - (log.ready?.record ?? 0) < HealthPolicy.minRepeats
    else { return false }
    let age = symptom.first.seconds(since: first) ?? .infinity
    return age < HealthPolicy.minQuiet && service.symptoms.contains { $0.kind == .gaveUp }
      || symptom.isAboutClient && cadence != nil
  }

  /// Whether it started without a server that it looked for in its own container.
  ///
  /// A peer that is late comes up by itself, but one at the wrong address never does.
  var hasStartedWithoutPeer: Bool {
    guard service.isLogOnly, symptom.isException, symptom.failureClass == .connectionRefused,
      isBeforeReady, log.starts == 1, successesSince == 0, !isFarBack
    else { return false }
    return service.symptoms.contains { other in
      (0...2).contains(symptom.last.record - other.last.record) && other.namesLoopback
    }
  }

  /// Whether it has come at the same time of each day up to the last, as from a scheduled job.
  var failsEachDay: Bool {
    guard isError, !symptom.isRoutine, !symptom.isAboutClient, symptom.count > 1,
      let span = symptom.last.seconds(since: symptom.first)
    else { return false }
    return abs(span / Double(symptom.count - 1) - HealthPolicy.day) < HealthPolicy.minQuiet
      && secondsSince ?? 0 < HealthPolicy.day
  }

  /// Whether a quiet server logged it once, and other logs that cover that time go on for long.
  var isOutlivedByStack: Bool {
    guard log.ready != nil, cadence == nil, !symptom.isException, !isFatal,
      !lastsForRun, let time = symptom.last.time
    else { return false }
    return !isEstablished
      && stack.spans.contains { span in
        span.contains(time) && span.upperBound.seconds(since: time) >= HealthPolicy.longTime
      }
  }
}
