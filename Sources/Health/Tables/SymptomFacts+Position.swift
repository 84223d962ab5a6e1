import Findings

/// Where a symptom stands in its log and in the runs of its container.
extension SymptomFacts {
  var recordsSince: Int { log.end.record - symptom.last.record }

  /// The engine's clock goes on while a running container is silent.
  ///
  /// Any other log ends where it ends.
  var secondsSince: Double? {
    let now = service.isRunning ? [stack.now, log.end.time].compactMap { $0 }.max() : log.end.time
    return seconds(from: symptom.last.time, to: now)
  }

  var isAmongLastWords: Bool { recordsSince < HealthPolicy.lastRecords }

  var isFatalAtEnd: Bool {
    symptom.level == .fatal && isAmongLastWords && service.container?.probe != .passing
  }

  /// An error and its retry are the last that the service wrote, and nothing has worked since.
  var endsLogTwice: Bool {
    isError && symptom.count > 1 && recordsSince <= 1 && isEstablished && !isAnsweredElsewhere
      && !isRare
      && (symptom.isAboutPeer || !symptom.isRoutine && !symptom.isAboutClient)
      && secondsSince ?? 0 < HealthPolicy.longTime
  }

  var hasGoneOn: Bool {
    service.isRunning
      || service.ordinaryRecords(after: symptom.last.record) >= HealthPolicy.minRepeats
  }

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

  /// A program that gets ready and dies in turns has not got over its error by the last ready line.
  var isBeforeReady: Bool {
    guard let ready = log.ready, ready.record > symptom.last.record else { return false }
    let diesEachRun =
      symptom.level == .fatal && symptom.count > 1 && log.starts > symptom.count
      && recordsSince < (symptom.last.record - symptom.first.record) / (symptom.count - 1)
    return !diesEachRun || service.isRunning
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

  /// The engine dates a start when the program may have written its first lines already.
  var isOfEarlierRun: Bool {
    if symptom.last.record <= log.earlierRunEnd ?? -1 { return true }
    let beforeStart = seconds(from: symptom.last.time, to: service.container?.started) ?? 0
    return beforeStart > HealthPolicy.sameAttempt
      && (service.isRunning && !goesOnAcrossRuns || service.isFinishedJob)
  }

  /// A restart by the policy repairs nothing, so the series must fall silent like any other.
  var goesOnAcrossRuns: Bool { service.container?.restarts != 0 && goesOn }

  /// What stopped an earlier start would have stopped this one at once.
  var hasWorkedInThisRun: Bool {
    // Any line of a run that nobody sees running may be its last one.
    guard service.isRunning else { return service.isFinishedJob || service.hasServed }
    return isStuck || isBeforeReady || service.container?.probe == .passing || isFollowedByWork
      || hasStopped && isShownOver
  }

  /// Whether a program that never got ready ends its log with this error.
  var isStuck: Bool {
    guard isError, isAmongLastWords, log.ready == nil, log.successes.isEmpty,
      service.container?.probe != .passing,
      symptom.first.record < HealthPolicy.manyRecords, !service.answers
    else { return false }
    return !isEstablished || recordsSince == 0 || isKnown && !symptom.isAboutPeer
  }

  /// A client that was early: its peer got ready afterwards.
  var isAnsweredByPeer: Bool {
    (symptom.isAboutPeer ? symptom.peers : isKnown ? [] : symptom.mentions).contains { peer in
      seconds(from: symptom.last.time, to: stack.readyTimes[peer]) ?? -1 >= 0
    }
  }

  var isErrorAtEndOfExcerpt: Bool {
    !isEstablished && isError && isAmongLastWords
  }

  /// A server that complains once of a peer still serves.
  var isComplaintOfServer: Bool {
    log.ready != nil && (symptom.isAboutPeer || symptom.level < .error)
  }

  /// In an excerpt that ends with an error, the errors before it may be its reason.
  var precedesEndOfExcerpt: Bool {
    !isEstablished && !isFarBack
      && service.symptoms.contains { other in
        other.level >= .error && !other.isRoutine && !other.isEnded
          && log.end.record - other.last.record < HealthPolicy.lastRecords
      }
  }
}
