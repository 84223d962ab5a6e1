import Findings

/// Whether a symptom continues, and the evidence that it is over.
extension SymptomFacts {
  var goesOn: Bool { cadence != nil && !hasStopped }

  /// Whether a long series is still on schedule, which overrides a ready API.
  var isStillComing: Bool {
    guard isError, cadence?.attempts ?? 0 >= HealthPolicy.longSeries, service.isRunning,
      symptom.last.seconds(since: symptom.first) ?? 0 >= HealthPolicy.startPeriod,
      let gap = cadence?.maxGap, let silence = secondsSince
    else { return false }
    return silence <= gap * HealthPolicy.margin + HealthPolicy.sameEvent
      && ordinarySince < HealthPolicy.minRepeats
  }

  var isRare: Bool { cadence?.meanGap ?? 0 > HealthPolicy.rareGap }

  /// Whether a series has been silent for longer than its own gaps explain.
  var hasStopped: Bool {
    guard let cadence else { return false }
    guard let mean = cadence.meanGap, let longest = cadence.maxGap, let silence = secondsSince
    else {
      let usual = Int(HealthPolicy.quietGaps) * cadence.recordGap
      return recordsSince >= max(HealthPolicy.lastRecords, usual)
        || service.isRunning && secondsSince ?? 0 >= HealthPolicy.minQuiet
    }
    // After a restart, silence is the expected result of a repair and needs less proof.
    let gaps = followsRestart ? 0 : HealthPolicy.quietGaps
    return silence >= max(HealthPolicy.minQuiet, longest * HealthPolicy.margin, mean * gaps)
  }

  /// Whether some service was started or got ready during or after the last occurrences.
  var followsRestart: Bool {
    guard let sinceLast = seconds(from: symptom.last.time, to: stack.lastStart) else {
      return false
    }
    // Once its servers are ready, a client that still fails has not been repaired by their start.
    let isReady =
      !service.dependencies.isEmpty
      && service.dependencies.allSatisfy { stack.readyTimes[$0] != nil }
    let isDue = isReady && symptom.isAboutPeer && service.cluster == nil && !isFollowedByWork
    return sinceLast > -(isDue ? HealthPolicy.minQuiet : HealthPolicy.repairDelay)
      && seconds(from: symptom.first.time, to: stack.lastStart) ?? 0 > 0
  }

  /// Whether requests have succeeded since a restart, which shows that the peer is back.
  var isServedSinceRestart: Bool {
    symptom.isAboutPeer && !isOfStart
      && seconds(from: symptom.last.time, to: stack.lastStart) ?? 0 > 0
      && successesSince >= HealthPolicy.minRepeats
  }

  /// Whether a client that logs no requests has worked since a server that it needs got ready.
  ///
  /// The client must have written many more ordinary records than lay between two of its errors.
  var hasWorkedSinceServerReady: Bool {
    guard let cadence, service.isRunning, !isFatal, !isOfStart, log.successes.isEmpty,
      service.dependencies.contains(where: { server in
        seconds(from: symptom.last.time, to: stack.readyTimes[server]) ?? 0 > 0
      })
    else { return false }
    let since = ordinarySince
    let between = service.ordinaryRecords(after: cadence.from.record) - since
    let usual = Double(between) / Double(max(1, cadence.count - 1))
    return since >= (hasStopped && symptom.isAboutPeer ? 1 : HealthPolicy.minRepeats)
      && Double(since) > usual * HealthPolicy.quietGaps
  }

  /// Whether a job that uses the service has ended with success, well after the last occurrence.
  var isBeforeCompletedJob: Bool {
    let completion = stack.completionsOfClients[service.name]
    return service.isRunning && symptom.persistence == .attempt && !goesOn
      && seconds(from: symptom.last.time, to: completion) ?? 0 > HealthPolicy.minQuiet
  }

  var isBeforeRestartByHand: Bool {
    guard service.isRunning, isKnown, symptom.persistence == .attempt else { return false }
    return seconds(from: symptom.last.time, to: stack.lastReplacement) ?? 0 > 0
      || seconds(from: symptom.last.time, to: stack.lastStartByHand) ?? 0 > HealthPolicy.minQuiet
  }

  var isBeforeLastStart: Bool {
    seconds(from: symptom.last.time, to: stack.lastStart) ?? 0 > HealthPolicy.sameAttempt
      || isBeforeReady
  }

  var isBeforeRestart: Bool { isBeforeLastStart || hasStopped && followsRestart }

  /// Whether something besides silence shows that a series is over.
  var isShownOver: Bool {
    if isFollowedByWork || followsRestart && isOfStart { return true }
    guard service.isRunning, !isFatal else { return false }
    // Many clients log nothing but their errors, and many servers log no success.
    if precedesAnySuccess || secondsSince ?? 0 >= HealthPolicy.longTime { return true }
    let isLong = symptom.count >= HealthPolicy.longSeries
    if followsRestart { return isLong || symptom.isAboutClient || isProbed }
    // The errors of a test run stop with the run, so silence alone ends only a few first retries.
    return isOfStart && symptom.isAboutPeer && !isLong
  }

  /// Whether it ended with an outage, and is neither damage nor the state of a server that is down.
  ///
  /// A full disk may lead to damage, but is none.
  var isEndedByWork: Bool {
    guard stack.outages.contains(where: hasEnded) else { return false }
    guard let known = symptom.failureClass, !known.isAboutPeer else { return !isStored }
    return known.persistence != .stored
  }

  /// A worker that died of an outage is silent too, so the service must have logged since, or have
  /// repeated its error for as long as the work failed.
  private func hasEnded(with outage: Outage) -> Bool {
    let (first, last) = (outage.failures.first, Moment(outage.failures.last))
    // Without times, only a line of the front's own log can be placed.
    let isWithin =
      first.time != nil
      ? outage.overlaps(symptom.last.time, nil, within: HealthPolicy.minQuiet)
      : service.name == outage.front && first.record <= symptom.last.record
        && symptom.last.record <= last.record
    guard outage.status != .ongoing, isWithin,
      symptom.kind == .line || symptom.kind == .failedRequests && !outage.isOfWaiting
    else { return false }
    let slack = max(OutagePolicy.lead, (cadence?.maxGap ?? 0) * HealthPolicy.margin)
    let lastedToEnd = symptom.isSeries && last.seconds(since: symptom.last) ?? 0 <= slack
    let hasGoneOn = service.ordinaryRecords(after: symptom.last.record) >= HealthPolicy.minRepeats
    return lastedToEnd || hasGoneOn && !isFatal
  }

  /// Whether it began with the work that fails now, and best explains that.
  var beganWithOutage: Bool {
    stack.leadingLines.contains { $0.name == service.name && $0.symptom.text == symptom.text }
  }

  /// Whether a persistent fault was repaired; silence alone does not show that.
  var isShownRepaired: Bool {
    seconds(from: symptom.first.time, to: stack.lastStartByHand) ?? 0 > HealthPolicy.startPeriod
      && followsRestart
      || symptom.count >= HealthPolicy.longSeries && isFollowedByWork && !isOfStart
  }

  var isProbed: Bool { service.isAPIReady || service.container?.probe == .passing }

  /// The request that raised an exception may itself get 200, as in JSON-RPC.
  var precedesAnySuccess: Bool {
    seconds(from: symptom.last.time, to: stack.lastSuccess) ?? 0
      > (symptom.isException ? HealthPolicy.sameEvent : 0)
  }

  /// Whether the service has written ordinary records or served requests since.
  var isFollowedByWork: Bool {
    guard secondsSince ?? .infinity >= HealthPolicy.minQuiet else { return false }
    return successesSince > 0
      || ordinarySince
        >= (cadence == nil ? HealthPolicy.lastRecords : HealthPolicy.minRepeats)
  }

  /// Whether an excerpt shows failed attempts to reach a peer that do not go on.
  var isPassingPeerError: Bool {
    symptom.isAboutPeer && !isFatal && !isEstablished && !goesOn
      && secondsSince.map { $0 >= HealthPolicy.minQuiet } ?? (log.end.time != nil && !isNearEnd)
  }

  /// Whether a series of successes, or a long one of ordinary records, has come since.
  var hasWorkedOn: Bool {
    successesSince >= HealthPolicy.minRepeats
      || ordinarySince >= HealthPolicy.longSeries
  }

  /// Whether a series of another error has come since.
  var isOutlasted: Bool {
    service.symptoms.contains { other in
      other.level >= .error && !other.isRoutine
        && other.count(after: symptom.last.record) >= HealthPolicy.minRepeats
        && other.last.seconds(since: symptom.last) ?? .infinity >= HealthPolicy.minQuiet
    }
  }

  /// Whether the service has worked since a single line that says nothing about its whole run.
  var isLeftBehind: Bool {
    isEstablished && !symptom.isRoutine && !lastsForRun && (isFollowedByWork || isFarBack)
  }

  /// Whether a restart may have repaired it, which only the next attempt can show.
  var awaitsRetry: Bool {
    if requestsBeside == .awaitingRetry { return true }
    guard isError else { return false }
    return isOfEarlierRun || hasStopped && followsRestart
      || isStuck && isBeforeRestartByHand && !goesOn && !isBeforePeerReady
  }

  /// Whether failed requests are obsolete: of the start, long past, or steady until a restart.
  var areRequestsOver: Bool {
    // Without times, a success of another request may come between any two failures.
    if isOfStart, isFollowedByWork, symptom.last.time != nil || hasStopped { return true }
    guard hasStopped else { return false }
    if isFarBack { return successesSince > 0 }
    // A client such as `curl --fail` logs no success.
    return followsRestart
      && (symptom.count >= HealthPolicy.longSeries || log.successes.isEmpty && precedesAnySuccess)
  }
}
