import Findings

/// The run that a symptom belongs to.
extension SymptomFacts {
  /// Whether all occurrences came soon after the present run began, or else the log.
  var isDuringStartup: Bool {
    guard let last = symptom.last.time else {
      return symptom.first.record < HealthPolicy.manyRecords
    }
    let start = service.container?.started ?? log.start
    guard let first = seconds(from: start, to: symptom.first.time) else { return false }
    return first > -HealthPolicy.sameEvent
      && seconds(from: start, to: last) ?? 0 < HealthPolicy.startPeriod
  }

  /// Whether a ready line follows, unless the program gets ready and then fails in each run.
  var isBeforeReady: Bool {
    guard let ready = log.ready, ready.record > symptom.last.record else { return false }
    // The logs of replicas are joined one after the other.
    if !service.replicas.isEmpty, seconds(until: ready.time) ?? 0 < 0 { return false }
    guard !service.isRunning, isFatal || symptom.isException, symptom.count > 1, log.starts > 2,
      successesSince == 0
    else { return true }
    return recordsSince >= (symptom.last.record - symptom.first.record) / (log.starts - 2)
  }

  /// Whether the run that logged an error went on to get ready; an uncaught exception would have ended it.
  var precedesOwnReadyLine: Bool {
    guard isError, !isFatal, symptom.kind == .line, symptom.persistence != .state else {
      return false
    }
    // A logger may write its trace below the message.
    let followsMessage = service.symptoms.contains { other in
      other.hasLevel && other.level < .fatal && other.last.record + 1 == symptom.last.record
    }
    let isLogged = symptom.hasLevel || symptom.isCaughtByApplication || followsMessage
    guard service.container != nil, symptom.last.time != nil else {
      return isLogged && log.starts == 1 && log.lastBanner ?? 0 <= symptom.first.record
    }
    // A start script goes on after a step that has raised an exception.
    let precedesFirstReadyLine = log.firstReady?.record ?? 0 > symptom.last.record
    return (isLogged || precedesFirstReadyLine) && !isFromEarlierRun && !isReloadedSince
  }

  /// Whether a development server has loaded edited code since.
  var isReloadedSince: Bool {
    service.activity.kinds.contains { kind in
      kind.end > symptom.last.record && WorkSign.reload.isIn(kind.text)
    }
  }

  /// Whether a logger reported it after one good start, and again after the next.
  var hasOutlastedRestart: Bool {
    guard isError, symptom.hasLevel, !isFatal, !symptom.isAboutPeer, !symptom.isRoutine,
      log.firstReady?.record ?? .max < symptom.first.record
    else { return false }
    return service.readyLines.contains { ready in
      [ready.first.record, ready.last.record].contains { record in
        symptom.first.record < record && record < symptom.last.record
      }
    }
  }

  /// Whether any service was started or got ready afterwards.
  var isBeforeLastStart: Bool {
    isBeforeReady || seconds(until: stack.lastStart) ?? 0 > HealthPolicy.sameAttempt
  }

  /// Whether a service was started afterwards, while its own has kept running.
  var precedesOnlyStartOfOther: Bool {
    !isBeforeReady && !isFromEarlierRun && seconds(until: service.container?.started) ?? 0 <= 0
      && seconds(until: stack.lastStart) ?? 0 > 0
  }

  /// Whether the peer that it names got ready afterwards.
  var isBeforePeerReady: Bool {
    guard symptom.kind != .gaveUp, symptom.isAboutPeer || !symptom.isKnown else { return false }
    let peers = symptom.isAboutPeer ? symptom.peers : symptom.mentions
    return peers.contains { peer in
      peer != service.name && seconds(until: stack.readyTimes[peer]) ?? -1 >= 0
    }
  }

  /// Whether it predates the present run, allowing for the engine's late start time.
  var isFromEarlierRun: Bool {
    if symptom.last.record <= log.earlierRunEnd ?? -1 { return true }
    guard let container = service.container else {
      return symptom.persistence == .state && log.starts > 1 && isBeforeReady && successesSince > 0
    }
    guard seconds(until: container.started) ?? 0 > HealthPolicy.sameAttempt else { return false }
    // A restart by policy repairs nothing.
    let goesOnAcrossRuns = container.restarts > 0 && goesOn
    return service.isRunning ? !goesOnAcrossRuns : service.isFinishedJob
  }

  /// Whether the run that logged it had started well, so that another good start proves nothing.
  var isFromStartedRun: Bool {
    if isFromTruncatedRun || endedWorkingRun || hasOutlastedRestart { return true }
    let followsFirstStart = log.firstReady?.record ?? .max < symptom.first.record
    if followsFirstStart, !symptom.isAboutPeer, comesWithEachRequest { return true }
    guard isError, !symptom.isAboutPeer, let firstReady = log.firstReady, let ready = log.ready,
      firstReady.record < symptom.first.record, !isFarBack
    else { return false }
    // gunicorn logs `Listening at` before each `Worker failed to boot`.
    let hasGivenUp = service.symptoms.contains { other in other.kind == .gaveUp }
    let isNewRunUntried =
      service.isLogOnly && !precedesAnySuccess
      && log.end.record - ready.record < HealthPolicy.minRepeats
      && (hasGivenUp || (symptom.isAboutClient && symptom.isSeries))
    // A new run writes some line before its logger reports an error.
    let since = symptom.first.record - (symptom.hasLevel && !isFatal ? 1 : 0)
    let endOfRun = isBeforeReady ? ready.record : .max
    let answers = log.successes.map(\.record) + log.probes.map { probe in probe.record - 1 }
    let hasFailedRequest = symptom.group.map(service.activity.work(failedBy:))?.isEmpty == false
    let hasRunAnswered =
      hasFailedRequest || answers.contains { record in record >= since && record < endOfRun }
    // With more ready lines, the run that ended last may be a later one.
    let end = log.starts <= 2 ? service.container?.finished : nil
    let hasRunGoneOn =
      seconds(from: symptom.first.time, to: end) ?? 0 > HealthPolicy.minQuiet
      && seconds(until: end) ?? 0 > HealthPolicy.sameEvent
    let isTask = !symptom.isRoutine && !symptom.isAboutClient && service.cluster == nil
    let isBug = symptom.isRaisedInOwnCode || (isTask && symptom.group != nil && symptom.isSeries)
    return isNewRunUntried || (isBug && (hasRunAnswered || hasRunGoneOn))
      || (symptom.isRaisedInOwnCode && !hasGivenUp && !isFatal && wasLoggedLongAfterStart)
  }

  /// Whether it is an exception of a run that answered later, and whose ready line the log lacks.
  ///
  /// A run is ready before it answers, so the log was cut after the start of that run.
  private var isFromTruncatedRun: Bool {
    guard isError, symptom.isException, !symptom.isAboutPeer, service.isLogOnly,
      let firstReady = log.firstReady
    else { return false }
    return (log.successes + log.probes).contains { answer in
      symptom.last.record <= answer.record && answer.record < firstReady.record - 1
    }
  }

  /// Whether a program that had worked for a while died of it, as far as its log alone shows.
  private var endedWorkingRun: Bool {
    guard service.isLogOnly, isFatal, !isStored, !isFarBack, log.starts <= 2, let ready = log.ready,
      (1...HealthPolicy.lastRecords).contains(ready.record - symptom.last.record),
      let start = ([log.firstReady, log.successes.first].compactMap { $0?.time }).min()
    else { return false }
    return seconds(from: start, to: symptom.first.time) ?? 0 > HealthPolicy.startPeriod
  }

  /// Whether a logger reported it well into the first run, and not during a shutdown or a reload.
  private var wasLoggedLongAfterStart: Bool {
    guard symptom.hasLevel, log.starts <= 2, service.isLogOnly, let start = log.firstReady else {
      return false
    }
    let isLate =
      symptom.first.seconds(since: start).map { age in age > HealthPolicy.startPeriod }
      ?? (symptom.first.record - start.record > HealthPolicy.minRepeats)
    let followsStop = service.activity.kinds.contains { kind in
      (start.record..<symptom.first.record).contains(kind.first.place.record)
        && (WorkSign.stop.isIn(kind.text) || WorkSign.reload.isIn(kind.text))
    }
    let isNewRunsError = log.lastBanner ?? .max < symptom.first.record || log.earlierRunEnd != nil
    return isLate && !followsStop && !isNewRunsError && symptom.group?.error.outer.isEmpty == false
  }

  /// Whether the program got ready with a fault that waiting cannot end, and has served nobody.
  var isIncompleteStart: Bool {
    guard service.isExcerpt, !isFromEarlierRun, !(isFarBack && service.endsWithWork) else {
      return false
    }
    // A peer that is late comes up by itself, but one at the wrong address never does.
    let isWrongAddress =
      symptom.isException && symptom.failureClass == .connectionRefused
      && service.symptoms.contains { other in
        (0...2).contains(symptom.last.record - other.last.record) && other.namesLoopback
      }
    let lacksModule = symptom.failureClass == .moduleMissing && symptom.isSeries
    let isDuringOnlyStartup = isError && isBeforeReady && log.starts == 1 && successesSince == 0
    return symptom.failureClass == .listensElsewhere
      || (isDuringOnlyStartup && (isWrongAddress || lacksModule || isFailedPartOfStart))
  }

  /// Whether a part of the program gave up with an exception, for which no peer is to blame.
  private var isFailedPartOfStart: Bool {
    guard symptom.isException, !symptom.isAboutPeer, !symptom.isRoutine, symptom.count == 1 else {
      return false
    }
    let retries = service.activity.kinds.contains { kind in
      kind.end >= symptom.last.record && WorkSign.retry.isIn(kind.text)
    }
    return !retries
      && service.symptoms.contains { other in
        (0...1).contains(symptom.last.record - other.last.record)
          && WorkSign.failedStart.isIn(other.text)
      }
  }

  /// Whether it came only once the service, or else the stack around it, had been told to stop.
  var isDuringShutdown: Bool {
    guard let stop = stack.stopRequests[service.name], symptom.kind == .line,
      symptom.persistence == .attempt, !isFatal, !symptom.isKnown || symptom.isAboutPeer
    else { return false }
    let period = 0...HealthPolicy.shutdownPeriod
    if symptom.first.record >= stop.record {
      // The next run may fail at once, so nothing may have started and the shutdown must go on.
      return period.contains(log.end.seconds(since: stop) ?? 0) && ordinarySince > 0
        && symptom.group?.error.frame == nil
        && !service.activity.kinds.contains { $0.role == .ready && $0.end > stop.record }
    }
    // People also stop a stack because of an error, so it must follow the stop of another service.
    let isBrief =
      stop.record - symptom.first.record < HealthPolicy.longSeries
      && symptom.first.record - (log.ready?.record ?? 0) > HealthPolicy.longSeries
    guard let time = symptom.first.time ?? (isBrief ? stop.time : nil) else { return false }
    return stack.stopRequests.contains { name, other in
      name != service.name && period.contains(seconds(from: other.time, to: time) ?? -1)
    }
  }

  /// Whether the crashed run did not write it, or went on for long afterwards.
  var isUnrelatedToCrash: Bool {
    let isJustBefore = runs.isJustBeforeCrash(symptom.last, within: HealthPolicy.shutdownPeriod)
    let isLongBefore = isFarBack && !isStored && !isJustBefore
    return runs.isBeforeCrashedRun(symptom.last) || isReplacedByNewError || isLongBefore
  }

  /// Whether the program began anew after it, and that run ends with an error of another kind.
  ///
  /// A repeated banner alone proves no repair: the log may end before the error comes again.
  var isReplacedByNewError: Bool {
    let starts = [log.lastBanner, service.isLogOnly ? log.earlierRunEnd : nil].compactMap { $0 }
    guard let start = starts.max(), symptom.last.record <= start, !isStored else { return false }
    return service.symptoms.contains { other in
      other.level >= .error && !other.isSummary && other.first.record > start
        && (!other.isRoutine || other.count >= HealthPolicy.minRepeats)
        && log.end.record - other.last.record < HealthPolicy.lastRecords
        && (!symptom.isKnown || other.failureClass != symptom.failureClass)
    }
  }

  /// Whether the program ran in spite of it, and a kill or another error ended the crashed run.
  ///
  /// A peer that was only late then may be gone now.
  var wasSurvived: Bool {
    guard !isFatal, !symptom.isSummary, symptom.failureClass != .outOfMemory else { return false }
    let ready = log.ready ?? Moment(record: 0)
    let precedesSuccessfulStart =
      symptom.first.record < ready.record && !symptom.isAboutPeer
      && (ready.record < symptom.last.record || (service.isLogOnly && !isStored))
      && (runs.startOfCrashedRun == nil || runs.isBeforeCrashedRun(ready))
    let hasLaterError = service.symptoms.contains { other in
      log.ready != nil && other.level >= .error && !other.isRoutine && other.kind == .line
        && other.first.record > ready.record && other.last.record > symptom.last.record
    }
    return (level == .warning || precedesSuccessfulStart) && (runs.wasKilled || hasLaterError)
  }
}
