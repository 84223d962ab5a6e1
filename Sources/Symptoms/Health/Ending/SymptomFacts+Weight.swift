import Findings

/// What a symptom that has not ended says about its service.
extension SymptomFacts {
  var weight: SymptomDecision.Weight {
    if awaitsServer { return .serverStarting }
    if hasCrashed || work == .usualWork || isOpenSettingError { return .failing }
    if let wait = startWait, wait.progress != .pending {
      return wait.progress == .overdue ? .failing : .noWorkSince
    }
    if symptom.isRequests { return weightOfRequests }
    if recurs { return .failing }
    if isLastingFault { return .noWorkSince }
    if isLastingState { return .listed }
    if recovery == .untried { return .restarted }
    if isFailingNow { return .failing }
    if isStray { return .listed }
    if isUntried { return isWithoutWorkSince && !needsOwnRetry ? .noWorkSince : .notTriedAgain }
    if isLastWord { return .noWorkSince }
    let mayBeProse = symptom.isOnlyWorded && !symptom.isSeries
    return isError && !symptom.isRoutine && !mayBeProse ? .otherError : .listed
  }

  private var weightOfRequests: SymptomDecision.Weight {
    if symptom.isMixedRefusals, !refusesMostRequests {
      return turnsAllAway ? .noWorkSince : .listed
    }
    // A busy site fails single requests all day.
    guard symptom.isMixedRefusals || failsEnoughRequests, !isOccasional || isOfOpenPeriod
    else { return .listed }
    if recovery == .untried { return .restarted }
    return isOld && successesSince > 0 ? .notTriedAgain : .failing
  }

  /// Whether it comes whenever its work is due, so that no restart of another service can have repaired it.
  private var recurs: Bool {
    failsEachDay || beganWithOutage && !isRestartedSince && !isHandled || keepsFailing
  }

  private var isFailingNow: Bool {
    if work == .requests { return !isOld || successesSince == 0 }
    if hasOpenRequest && isError { return true }
    if endsProgram && !isChronic || endsLogWithTrace { return true }
    guard !isBesideWork, !isHandled else { return false }
    // Somebody has chosen an excerpt for a reason, but a ready server tolerates a missing peer.
    let endsExcerpt =
      service.isExcerpt && mayBeFault && isNearEnd && !isUnresolvedAtEnd && !isUntried
      && (log.ready == nil || !symptom.isAboutPeer)
      && !service.symptoms.contains { $0.isRaisedInOwnCode && $0.last.record > symptom.last.record }
    return isSeriousSeries || endsExcerpt
  }

  /// Whether it is an exception, a fatal line or failed work.
  private var isUntried: Bool {
    if work == .requests || hasOpenRequest || hasRefusedIdleClient || hasFailedEachAttempt {
      return true
    }
    if isRecurringKnownWarning || isWarningOfBug { return true }
    guard isError, !symptom.isRoutine, !mayBeBadRequest else { return false }
    return symptom.hasTrace || isFatal || symptom.kind == .gaveUp || isOfDeadPart || namesJob
      || hasSpoiledRequest
  }

  /// Whether its request got an answer, and that route has never succeeded without it.
  private var hasSpoiledRequest: Bool {
    guard let request = ownRequest, request.isSuccess else { return false }
    return service.activity.routes(hash: request.kind).map(\.successes).reduce(0, +)
      <= symptom.count
  }

  /// Whether a task failed at each attempt for a while, and then fell silent.
  private var hasFailedEachAttempt: Bool {
    // One refused connection is everyday, but a series is not.
    guard isError, !symptom.isRoutine || symptom.isAboutPeer, ordinarySince > 0 else {
      return false
    }
    guard hasStopped, successesSince == 0, !isOld, !symptom.isOnlyWorded, !symptom.isAboutClient,
      service.cluster == nil, let errors = symptom.group?.lastSeries,
      errors.count >= HealthPolicy.minRepeats, errors.seconds ?? .infinity > HealthPolicy.sameEvent
    else { return false }
    let between = errors.last.record - errors.first.record + 1 - errors.count
    return between < HealthPolicy.workPerError * (errors.count - 1)
  }

  /// Whether the log ends with it, or somebody may have chosen the lines for it.
  private var isLastWord: Bool {
    !isBesideWork && (isUnresolvedAtEnd || service.isExcerpt && mayBeFault)
  }

  /// Whether the service has survived it now and then for long, so that it may be last by chance.
  private var isChronic: Bool { symptom.count >= HealthPolicy.longSeries && isOccasional }

  /// Whether it is an accident of a service that has run and served for hours.
  private var isStray: Bool {
    let age = seconds(from: log.start, to: service.isRunning ? stack.now : service.lastActive)
    guard age ?? 0 >= HealthPolicy.longTime, !isOfDeadPart, !namesJob, symptom.kind != .gaveUp,
      !isWithoutWorkSince || isChronic || service.isRunning && isOld
    else { return false }
    return isAccidental || isAboutOutsideClient
  }

  /// Whether the service does so much other work that the symptom is no evidence of a present fault.
  var isBesideWork: Bool {
    if symptom.isRequests || isOccasional || isAboutOutsideClient { return true }
    guard !isLastingState else { return false }
    guard !goesOn else { return isOutweighed }
    guard level > .note, !endsLogWithTrace else { return false }
    let isServed = successesSince > 0 || servedSince.max() ?? 0 > HealthPolicy.minQuiet
    guard service.isExcerpt else {
      return isFarBack && symptom.persistence != .run
        || hasCeased && (isServed || ordinarySince >= HealthPolicy.lastRecords)
    }
    // A client that cannot connect goes on logging too.
    let lastWork = work == .peer && isError ? nil : service.lastSuccessOrResult
    return symptom.persistence != .run && hasCeased && service.endsWithWork
      && (isServed || lastWork?.record ?? 0 > symptom.last.record)
  }
}
