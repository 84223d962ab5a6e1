import Findings

/// The work that a symptom interrupted, and whether that work succeeds again.
///
/// `WorkHistory` answers for the service's own log. Starts, peers and clients need the whole stack.
extension SymptomFacts {
  enum Work {
    /// Requests or jobs that have not succeeded since they failed.
    case requests
    case start
    /// Keeping data or a cluster intact.
    case storage
    /// Reaching another service.
    case peer
    /// The login or the query of a client.
    case client
    /// What the service did in its last good state.
    case usualWork
    case task
  }

  func interruptedWork() -> Work {
    if symptom.kind == .departure { return .usualWork }
    if symptom.isRequests {
      // The errors of a gateway say nothing about a route, and `curl --fail` logs no success.
      let isOfPeer = symptom.isOfGateway || (log.signsOfLife.isEmpty && symptom.route == nil)
      return symptom.kind == .failedRequests && isOfPeer ? .peer : .requests
    }
    // Damage of which a run died has been repaired if the next run gets ready.
    if isStored, isLastingState || !(isBeforeReady || isOfEarlierRun) { return .storage }
    if isBeforeReady || isOfEarlierRun || isReplacedByNewError, !isOfStartedRun { return .start }
    if requestsBeside != nil { return .requests }
    if symptom.isAboutPeer || isBeforePeerReady { return .peer }
    return symptom.isAboutClient ? .client : .task
  }

  func recoveryOfWork() -> Recovery {
    if hasSucceededSince { return .recovered }
    if !symptom.isRequests, work != .start, let requestsBeside { return requestsBeside }
    return mayBeRepairedByRestart ? .untried : .failing
  }

  /// A stray error among working tasks was no fault, so it is not told as one that has ended.
  var statusAfterRecovery: SymptomStatus {
    if work == .usualWork { return .background }
    let isExplained =
      work == .start || isBeforeLastStart || isBeforePeerReady || hasEndedWithOutage
      || hasEndedWithStart || isClientReplaced
    let isKnownInExcerpt = symptom.isKnown && service.isExcerpt
    guard symptom.isSeries || isExplained || isKnownInExcerpt else { return .background }
    let isOfUntimedClient = symptom.isRequests && log.end.time == nil && !service.hasServed
    if isOfEarlierRun || isReplacedByNewError || isClientReplaced || isOfUntimedClient {
      return .past
    }
    return isOfStart || (isBeforePeerReady && work == .peer && !symptom.isSeries) ? .startup : .past
  }

  private var hasSucceededSince: Bool {
    if hasEndedWithOutage || hasEndedWithStart { return true }
    switch work {
    case .requests: return false
    case .start: return hasStartGotFurther
    case .storage: return isStorageRepaired
    case .peer: return isPeerBack || hasOwnWorkSince || hasClientWorkSince
    case .client: return isClientReplaced || hasOwnWorkSince || hasClientWorkSince
    case .task: return !hasOnlyOtherWorkSince && (hasOwnWorkSince || hasClientWorkSince)
    case .usualWork:
      let hasServed = seconds(until: log.successes.last?.time) ?? 0 > 0
      let areClientsServed = servedSince.max() ?? 0 >= HealthPolicy.startPeriod
      return symptom.isNewComplaint && (hasServed || areClientsServed)
    }
  }

  private var mayBeRepairedByRestart: Bool {
    guard isError else { return false }
    if symptom.route != nil { return isBeforeLastStart }
    if isOfEarlierRun || isBeforeReady || (hasStopped && endsAtRestart) { return true }
    let waitsSilently = isStuck && symptom.isKnown && service.isRunning && !goesOn
    return isBeforeLastStart && (symptom.isRequests || hasOnlyOtherWorkSince || waitsSilently)
  }

  // MARK: The work of the stack

  /// Whether it lasted as long as an outage that is over, and is no damage.
  private var hasEndedWithOutage: Bool {
    let ownClass = symptom.isAboutPeer ? nil : symptom.failureClass
    // A full disk may lead to damage, but is none.
    let isDamage = ownClass.map { known in known.persistence == .stored } ?? isStored
    let goesOnWithOtherFault = stack.outages.contains { outage in
      outage.status == .ongoing && outage.isConcurrent
        && seconds(until: outage.last) ?? .infinity <= HealthPolicy.minQuiet
    }
    guard !isDamage, !goesOnWithOtherFault else { return false }
    return stack.outages.contains { outage in
      let isOfItsKind =
        symptom.kind == .failedRequests ? !outage.isOfWaiting : symptom.kind == .line
      guard outage.status != .ongoing, isOfItsKind, outage.contains(symptom.last, of: service.name)
      else { return false }
      // A worker that died of the outage is silent too.
      if ordinarySince >= HealthPolicy.minRepeats, !isFatal { return true }
      let slack = max(OutagePolicy.lead, (cadence?.maxGap ?? 0) * HealthPolicy.margin)
      return symptom.isSeries && seconds(until: outage.last) ?? 0 <= slack
    }
  }

  /// Whether it came while some service started, and requests have been served without it since.
  private var hasEndedWithStart: Bool {
    guard symptom.kind == .line, !isFatal, isError || symptom.isAboutPeer, !isBeforeReady,
      ![.dataDamaged, .dataVersion, .diskFull].contains(symptom.failureClass)
    else { return false }
    let isPassingAnswer = stack.passingAnswers.contains { ending in symptom.text.hasSuffix(ending) }
    if isPassingAnswer, !symptom.isSeries { return true }
    let served = servedSince
    let aroundStart = -HealthPolicy.startPeriod...HealthPolicy.repairDelay
    guard served.count >= HealthPolicy.minRepeats, let silence = served.max(),
      silence >= HealthPolicy.minQuiet,
      stack.starts.compactMap(seconds(until:)).contains(where: aroundStart.contains)
    else { return false }
    if cameWithPastFailures { return isError && served.count >= HealthPolicy.longSeries }
    // Without failed requests of its own, the successes may be those of other work.
    guard !isStored, !symptom.isKnownFault, !symptom.isException else { return false }
    let isOncePerRun = symptom.recent.count(where: runs.isInPresentRun) == 1
    return isOncePerRun || silence >= (cadence?.maxGap ?? 0) * HealthPolicy.quietGaps
  }

  private var cameWithPastFailures: Bool {
    stack.pastFailures.contains { burst in
      seconds(until: burst.first.time) ?? .infinity <= HealthPolicy.sameEvent
        && seconds(until: burst.last.time) ?? -.infinity >= -HealthPolicy.sameEvent
    }
  }

  /// Whether others have succeeded since, for a service that logs no success of its own.
  ///
  /// A worker that died is quiet too, so the program must be known to have survived the error.
  private var hasClientWorkSince: Bool {
    guard !isFatal else { return false }
    if symptom.isRequests {
      guard log.successes.isEmpty else { return false }
      if log.end.time == nil { return !service.hasServed && stack.servesAgain }
      return precedesAnySuccess && (cadence == nil || (hasStopped && endsAtRestart))
    }
    if service.isRunning { return hasStopped && servedSince.max() ?? 0 > HealthPolicy.minQuiet }
    let hasSurvived =
      switch work {
      case .client: log.ready != nil && !symptom.isException
      case .peer: log.lastServerError?.record == symptom.last.record
      default: isBeforeReady
      }
    // The bound also leaves out logs whose clocks are in different time zones.
    let repairs = [stack.lastStart, stack.endOfFailedRequests].compactMap(seconds(until:))
    guard hasSurvived, symptom.persistence == .attempt,
      repairs.contains(where: (-HealthPolicy.sameEvent...HealthPolicy.maxLoopRun).contains)
    else { return false }
    let silence = seconds(until: stack.lastSuccess) ?? 0
    return silence >= max(HealthPolicy.minQuiet, (cadence?.maxGap ?? 0) * HealthPolicy.quietGaps)
  }

  // MARK: Starts, storage, peers and clients

  private var hasStartGotFurther: Bool {
    if isReplacedByNewError { return true }
    if isBeforeReady { return !isLastingState && !isIncompleteStart }
    // Unless the container is known to run, any line may be its last.
    guard service.isRunning else { return service.isFinishedJob || service.hasServed }
    // A few lines may be only the banner of the new run.
    let needed = symptom.isSeries ? HealthPolicy.minRepeats : HealthPolicy.lastRecords
    return isStuck || service.isProbed || successesSince > 0
      || ordinarySince >= needed || hasOwnWorkSince
  }

  /// Silence alone ends no damage: it takes a restart by hand, or work in the place of a long series.
  private var isStorageRepaired: Bool {
    guard hasStopped else { return false }
    let ageAtRestart = seconds(from: symptom.first.time, to: stack.lastStartByHand) ?? 0
    if endsAtRestart, ageAtRestart > HealthPolicy.startPeriod { return true }
    return symptom.count >= HealthPolicy.longSeries && !isOfStart
      && ordinarySince >= HealthPolicy.minRepeats
  }

  /// Whether the peer has started since, and the program has gone on without the complaint.
  private var isPeerBack: Bool {
    guard !isFatal else { return false }
    if isBeforeLastStart, successesSince >= HealthPolicy.minRepeats { return true }
    guard !symptom.isRequests else { return false }
    // A program that now fails for another reason has got past its peer.
    let isOutlasted = service.symptoms.contains { other in
      other.level >= .error && !other.isRoutine
        && other.count(after: symptom.last.record) >= HealthPolicy.minRepeats
        && other.last.seconds(since: symptom.last) ?? 0 >= HealthPolicy.minQuiet
    }
    if isOutlasted, service.isExcerpt, !goesOn { return true }
    let hasGoneOn = ordinarySince >= HealthPolicy.minRepeats
    guard let cadence else { return isBeforePeerReady && (service.isRunning || hasGoneOn) }
    let isServerReady = service.dependencies.contains { server in
      seconds(until: stack.readyTimes[server]) ?? 0 > 0
    }
    guard hasStopped else {
      let usual = Int(HealthPolicy.quietGaps) * (cadence.recordGap - 1)
      return isServerReady && hasGoneOn && ordinarySince > usual
    }
    if endsAtRestart, hasGoneOn || service.isProbed || (isServerReady && ordinarySince > 0) {
      return true
    }
    // The errors of a test run stop with the run, so silence alone ends only a few first retries.
    return isOfStart && (service.isRunning ? symptom.count < HealthPolicy.longSeries : hasGoneOn)
  }

  /// Whether the client that a server rejected has been started anew, and not rejected again.
  private var isClientReplaced: Bool {
    guard work == .client, !goesOn else { return false }
    if seconds(until: stack.crashedClientStarts[service.name]) ?? 0 > 0 { return true }
    guard service.isRunning else { return false }
    if cadence != nil { return endsAtRestart && !isFatal }
    guard service.rejectsUnknownClient(with: symptom) else { return false }
    return seconds(until: stack.lastReplacement) ?? 0 > 0
      || seconds(until: stack.lastStartByHand) ?? 0 > HealthPolicy.minQuiet
  }

  // MARK: The service's own work

  /// Its error, unless it is old or everyday, or a route, a job or an API tells whether it is over.
  var taskError: ErrorGroup? {
    guard let error = symptom.group, isError, !symptom.isRoutine, !symptom.isAboutClient,
      service.cluster == nil, service.isLogOnly || service.isRunning,
      secondsSince ?? 0 < HealthPolicy.longTime, !hasEndedAtRestart
    else { return nil }
    return service.activity.work(failedBy: error).isEmpty ? error : nil
  }

  /// A long series, or that of a start, would have gone on after a restart if its work still failed.
  private var hasEndedAtRestart: Bool {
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
  private var hasOwnWorkSince: Bool {
    if hasEndedAtRestart { return true }
    if symptom.isRequests {
      let isQuiet = secondsSince.map { silence in silence >= HealthPolicy.minQuiet } ?? hasStopped
      return isQuiet && successesSince > 0 && (isOfStart || isFarBack)
    }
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
