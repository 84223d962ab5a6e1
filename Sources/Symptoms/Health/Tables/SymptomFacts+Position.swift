import Findings

/// The position of a symptom in its log and in the runs of its container.
extension SymptomFacts {
  /// The later records, without the probes.
  var recordsSince: Int {
    log.end.record - symptom.last.record - log.probes.count { $0.record > symptom.last.record }
  }

  /// The seconds since the last occurrence: until now if it runs, else until the log ends.
  var secondsSince: Double? {
    let now = service.isRunning ? [stack.now, log.end.time].compactMap { $0 }.max() : log.end.time
    return seconds(from: symptom.last.time, to: now)
  }

  var isInLogTail: Bool { recordsSince < HealthPolicy.lastRecords }

  var isFatalAtEnd: Bool {
    isFatal && isInLogTail && service.container?.probe != .passing
  }

  /// Whether the log ends with it, and it is fatal or the program never got past it.
  var endsProgram: Bool {
    !symptom.isRoutine && (isFatalAtEnd || isStuck && !isBeforePeerReady)
  }

  /// Whether it is an error among the last records that is more than one failed attempt.
  ///
  /// Any error counts at the end of an excerpt, even one that a rule calls harmless.
  var isUnresolvedAtEnd: Bool {
    guard isError, isInLogTail else { return false }
    if endsLogTwice { return true }
    return symptom.isRoutine ? !isEstablished : hasStopped || lastsForRun || isBeforePeerReady
  }

  /// Whether the log ends with an error and its retry, and nothing has succeeded since.
  private var endsLogTwice: Bool {
    symptom.count > 1 && recordsSince <= 1 && isEstablished && !precedesAnySuccess
      && !isRare
      && (symptom.isAboutPeer || !symptom.isRoutine && !symptom.isAboutClient)
      && secondsSince ?? 0 < HealthPolicy.longTime
  }

  /// Whether the service runs, or has logged ordinary records since.
  var hasGoneOn: Bool {
    service.isRunning
      || ordinarySince >= HealthPolicy.minRepeats
  }

  /// Whether it is in the last quarter of the log, of which at most `manyRecords` count.
  var isNearEnd: Bool {
    let quarter = min(log.end.record, HealthPolicy.manyRecords) / 4
    return recordsSince < max(isError ? HealthPolicy.longSeries : HealthPolicy.lastRecords, quarter)
  }

  /// Whether the program went on for long after the last occurrence.
  var isFarBack: Bool {
    let isFar = recordsSince >= HealthPolicy.manyRecords
    guard let age = log.end.seconds(since: symptom.last) else { return isFar }
    return age >= (isFar ? HealthPolicy.shutdownPeriod : HealthPolicy.longTime)
  }

  /// Whether a ready line follows, unless the program gets ready and crashes in each run.
  var isBeforeReady: Bool {
    guard let ready = log.ready, ready.record > symptom.last.record else { return false }
    let crashesEachRun =
      isFatal && symptom.count > 1 && log.starts > symptom.count
      && recordsSince < (symptom.last.record - symptom.first.record) / (symptom.count - 1)
    return !crashesEachRun || service.isRunning
  }

  /// Whether all occurrences came soon after the present run began, or else the log.
  var isOfStart: Bool {
    guard let last = symptom.last.time else {
      return symptom.first.record < HealthPolicy.manyRecords
    }
    let start = service.container?.started ?? log.start
    guard let first = seconds(from: start, to: symptom.first.time) else { return false }
    return first > -HealthPolicy.sameEvent
      && seconds(from: start, to: last) ?? 0 < HealthPolicy.startPeriod
  }

  /// Whether a program that never got ready ends its log with this error.
  var isStuck: Bool {
    guard isError, isInLogTail, log.signsOfLife.isEmpty,
      service.container?.probe != .passing,
      symptom.first.record < HealthPolicy.manyRecords, !service.isAPIReady
    else { return false }
    return !isEstablished || recordsSince == 0 || isKnown && !symptom.isAboutPeer
  }

  /// Whether it is no error, but the likely reason why a log ends before the program has served.
  var isLastLineOfStart: Bool {
    symptom.mayBeReason && !symptom.isRoutine && recordsSince == 0
      && (service.isLogOnly || symptom.isSeries && !isProbed) && log.signsOfLife.isEmpty
      && symptom.first.record < HealthPolicy.manyRecords
      && (symptom.isSeries || !service.symptoms.contains { $0.level >= .error })
  }

  /// Whether the peer that it names got ready afterwards.
  var isBeforePeerReady: Bool {
    (symptom.isAboutPeer ? symptom.peers : isKnown ? [] : symptom.mentions).contains { peer in
      seconds(from: symptom.last.time, to: stack.readyTimes[peer]) ?? -1 >= 0
    }
  }

  /// Whether it is a peer error of a server that got ready.
  var isToleratedByServer: Bool { log.ready != nil && symptom.isAboutPeer }
}
