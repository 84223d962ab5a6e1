import Findings

/// The position of a symptom in its log, and what has followed it.
extension SymptomFacts {
  var recordsSince: Int { log.end.record - symptom.last.record }
  var successesSince: Int {
    let afterGroup = symptom.group.map { group in
      (service.activity.served ?? 0) - group.last.successes
    }
    return max(afterGroup ?? 0, service.successes(after: symptom.last.record))
  }
  var ordinarySince: Int { service.ordinaryRecords(after: symptom.last.record) }

  /// The seconds since the last occurrence: until now if it runs, else until its last activity.
  var secondsSince: Double? {
    guard service.isRunning else { return seconds(until: service.lastActive) }
    return seconds(until: [stack.now, log.end.time].compactMap(\.self).max())
  }

  /// The seconds until each later success of the service or its clients.
  var servedSince: [Double] {
    let delays = stack.served[service.name, default: []].compactMap(seconds(until:))
    return delays.filter { delay in delay > 0 }
  }

  /// The request that raised an exception may itself get 200, as in JSON-RPC.
  var precedesAnySuccess: Bool {
    seconds(until: stack.lastSuccess) ?? 0 > (symptom.isException ? HealthPolicy.sameEvent : 0)
  }

  /// Whether it is in the last quarter of the log, of which at most `manyRecords` count.
  var isNearEnd: Bool {
    let quarter = min(log.end.record, HealthPolicy.manyRecords) / 4
    return recordsSince < max(isError ? HealthPolicy.longSeries : HealthPolicy.lastRecords, quarter)
  }

  /// Whether the program went on for long after the last occurrence.
  var isFarBack: Bool {
    let isFar = recordsSince >= HealthPolicy.manyRecords
    // A probe is no work, but it does show that the program had not crashed yet.
    let end = hasCrashed ? log.end.time : service.lastActive
    guard let age = seconds(until: end) else { return isFar }
    return age >= (isFar ? HealthPolicy.shutdownPeriod : HealthPolicy.longTime)
  }

  /// Whether it has lapsed with age; without times, each record counts as a second.
  var isOld: Bool { secondsSince ?? Double(recordsSince) >= HealthPolicy.longTime }

  var isFatalAtEnd: Bool {
    isFatal && (recordsSince < HealthPolicy.lastRecords || hasFailedLastAttempts)
      && service.container?.probe != .passing
  }

  /// Whether it came in several attempts, and all later lines belong to the last of them.
  private var hasFailedLastAttempts: Bool {
    service.isRunning && successesSince == 0 && !isOld
      && symptom.last.seconds(since: symptom.first) ?? 0 > HealthPolicy.sameEvent
      && seconds(until: service.lastActive) ?? .infinity < HealthPolicy.sameAttempt
  }

  /// Whether a program that never got ready ends its log with it.
  var isStuck: Bool {
    guard recordsSince < HealthPolicy.lastRecords, log.signsOfLife.isEmpty, !service.isProbed,
      symptom.first.record < HealthPolicy.manyRecords
    else { return false }
    // `'serve /data' is not a sub-command` has no level, and is all that a program says.
    let hasErrors = service.symptoms.contains { other in other.level >= .error }
    let isOnlyReason =
      symptom.mayBeReason && (symptom.isSeries || (service.isLogOnly && !hasErrors))
    let mayBeFollowed = isError && (service.isExcerpt || (symptom.isKnown && !symptom.isAboutPeer))
    return (isError || isOnlyReason) && (recordsSince == 0 || mayBeFollowed)
  }

  /// Whether it is the last thing that the program, or its supervisor, has to say.
  var endsProgram: Bool {
    let isGivenUp = symptom.kind == .gaveUp && !isFarBack
    let isLastWord = isFatalAtEnd || (isStuck && !isBeforePeerReady)
    return isGivenUp || (isLastWord && !symptom.isRoutine)
  }

  /// Whether it is an error among the last records that is more than one failed attempt.
  ///
  /// Any error counts at the end of an excerpt, even one that a rule calls harmless.
  var isUnresolvedAtEnd: Bool {
    guard isError, recordsSince < HealthPolicy.lastRecords else { return false }
    let isEveryday = (symptom.isRoutine || symptom.isAboutClient) && !symptom.isAboutPeer
    let isRetried =
      symptom.count > 1 && recordsSince <= 1 && !precedesAnySuccess && !isEveryday
      && !service.isExcerpt && secondsSince ?? 0 < HealthPolicy.longTime && !wasSurvivedBefore
    // A log alone does not show that the program has survived its last line, however long it ran.
    let endsLongLog =
      service.isLogOnly && !service.isExcerpt && hasOnlyWarningsSince && symptom.hasLevel
      && !isEveryday && seconds(until: stack.end) ?? 0 <= HealthPolicy.sameEvent
    let isLasting = hasStopped || symptom.persistence == .run || endsLongLog
    return isRetried || (symptom.isRoutine ? service.isExcerpt : isLasting)
  }

  /// Whether no record follows it, or only warnings, which show no work.
  private var hasOnlyWarningsSince: Bool {
    let warnings = service.activity.kinds.count { kind in
      kind.role == .warning && kind.end > symptom.last.record
    }
    return recordsSince <= warnings
  }

  /// Whether neither the service nor its clients show any work since.
  var isWithoutWorkSince: Bool {
    successesSince == 0 && ordinarySince < HealthPolicy.lastRecords
      && servedSince.max() ?? 0 <= HealthPolicy.sameEvent
  }

  /// Whether the service served many requests after the time before, so that the error is last by chance.
  private var wasSurvivedBefore: Bool {
    guard let previous = symptom.recent.dropLast().last else { return false }
    return log.successes.count { success in success.record > previous.record }
      >= HealthPolicy.longSeries
  }

  /// Whether the log ends in its traceback, and nothing has been served since.
  var endsLogWithTrace: Bool {
    guard isError, symptom.hasTrace, !symptom.isRoutine, isWithoutWorkSince,
      !service.isHangUp(symptom)
    else { return false }
    let isInOwnCode = !service.isLogOnly && symptom.group?.error.frame != nil
    return isInOwnCode || !isBeforePeerReady && !mayBeBadRequest
  }

  /// Whether a running server has failed one request outside of the user's code, as for a mistyped address.
  var mayBeBadRequest: Bool {
    guard service.isRunning, symptom.count == 1, !isFatal, !isOfDeadPart,
      let error = symptom.group?.error, error.frame == nil
    else { return false }
    return error.outer.contains { text in
      WorkSign.unhandled.isIn(text) || WorkSign.request.isIn(text)
    }
  }
}
