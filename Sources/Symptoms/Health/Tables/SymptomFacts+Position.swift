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

  var isFatalAtEnd: Bool {
    isFatal && recordsSince < HealthPolicy.lastRecords && service.container?.probe != .passing
  }

  /// Whether a program that never got ready ends its log with it.
  var isStuck: Bool {
    guard recordsSince < HealthPolicy.lastRecords, log.signsOfLife.isEmpty, !service.isProbed,
      symptom.first.record < HealthPolicy.manyRecords
    else { return false }
    if isError {
      let isOwnFault = symptom.isKnown && !symptom.isAboutPeer
      return service.isExcerpt || recordsSince == 0 || isOwnFault
    }
    // `'serve /data' is not a sub-command` has no level, and is all that a program says.
    guard symptom.mayBeReason, recordsSince == 0 else { return false }
    let hasErrors = service.symptoms.contains { other in other.level >= .error }
    return symptom.isSeries || (service.isLogOnly && !hasErrors)
  }

  var endsProgram: Bool {
    if symptom.kind == .gaveUp, !isFarBack { return true }
    guard !symptom.isRoutine else { return false }
    return isFatalAtEnd || (isStuck && !isBeforePeerReady)
  }

  /// Whether it is an error among the last records that is more than one failed attempt.
  ///
  /// Any error counts at the end of an excerpt, even one that a rule calls harmless.
  var isUnresolvedAtEnd: Bool {
    guard isError, recordsSince < HealthPolicy.lastRecords else { return false }
    let isRetried = symptom.count > 1 && recordsSince <= 1 && !precedesAnySuccess
    let isRecent = secondsSince ?? 0 < HealthPolicy.longTime
    let isEveryday = (symptom.isRoutine || symptom.isAboutClient) && !symptom.isAboutPeer
    if isRetried, isRecent, !isEveryday, !service.isExcerpt { return true }
    if symptom.isRoutine { return service.isExcerpt }
    return hasStopped || symptom.persistence == .run
  }

  /// Whether neither the service nor its clients show any work since.
  var isWithoutWorkSince: Bool {
    successesSince == 0 && ordinarySince < HealthPolicy.lastRecords
      && servedSince.max() ?? 0 <= HealthPolicy.sameEvent
  }

  /// Whether the last thing that a server did ended in an error of its own.
  var endsLastWork: Bool {
    guard isError, !symptom.isRoutine, isWithoutWorkSince, !isBeforePeerReady else { return false }
    if service.isLogOnly, symptom.isException { return true }
    guard !precedesAnySuccess else { return false }
    if service.isLogOnly { return !service.isExcerpt && !symptom.isAboutClient }
    // A running server may log no success, so one exception of a library may be one mistyped address.
    guard symptom.isException, symptom.count > 1 || symptom.isOfOwnCode else { return false }
    return !isBeforeLastStart && secondsSince ?? 0 < HealthPolicy.longTime
  }
}
