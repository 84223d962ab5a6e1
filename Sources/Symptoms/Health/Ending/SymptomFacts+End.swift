import Findings

/// The work that a symptom interrupted, and whether the symptom has ended.
extension SymptomFacts {
  enum Work {
    /// Requests or jobs that have not succeeded since they failed.
    case requests
    /// A route or job that fails for a share of its attempts; `PartialFailure` ends that, by its rate.
    case shareOfRequests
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
    if symptom.route?.isPartial == true { return .shareOfRequests }
    if symptom.isRequests {
      // The errors of a gateway say nothing about a route, and `curl --fail` logs no success.
      let isPeerFailure =
        symptom.isGatewayError || (log.signsOfLife.isEmpty && symptom.route == nil)
      return symptom.kind == .failedRequests && isPeerFailure ? .peer : .requests
    }
    // Damage of which a run died has been repaired if the next run gets ready.
    if isStored, isLastingState || !isRestartedSince { return .storage }
    if requestsBeside != nil, symptom.hasTrace { return .requests }
    if isRestartedSince || isReplacedByNewError, !isFromStartedRun { return .start }
    if requestsBeside != nil { return .requests }
    if symptom.isAboutPeer || isBeforePeerReady || service.isHangUp(symptom) { return .peer }
    return symptom.isAboutClient ? .client : .task
  }

  /// Nil while it has not ended.
  func firstEnd() -> SymptomDecision.End? {
    if symptom.isIgnored { return .harmless }
    if isKnownToBeHarmless { return .harmless }
    if isOpenSettingError || work == .shareOfRequests { return nil }
    // After a crash, only the run that crashed last holds the reason.
    if hasCrashed { return isUnrelatedToCrash ? .laterRun : wasSurvived ? .harmless : nil }
    if isDuringShutdown || hasEndedWithShutdownOfNode { return .requestedStop }
    if hasLaterRunGotPast { return .laterRun }
    if hasGotThrough { return .gotThrough }
    return hasOwnWorkSucceeded ? .workSucceeded : nil
  }

  private var isKnownToBeHarmless: Bool {
    if symptom.isEnded { return !isOnSchedule || isOfFirstStartOfStack || isEndedByAPI }
    if symptom.isNewComplaint { return isServedDespiteChange }
    // Clients and health checks hang up on a server that answers them all.
    if service.isHangUp(symptom), goesOn, isOutweighed, !namesJob { return true }
    // A page that catches an exception at each request may show an error, whatever its status.
    if isHandled { return !goesOn || isOutweighed }
    return !hasCrashed && (isCausedByHealthCheck || symptom.isFromScanner || isBackgroundError)
  }

  /// The pauses between several restarts make errors that an API has ended look like a series that continues.
  private var isEndedByAPI: Bool {
    service.hasErrorsEndedByAPI
      && seconds(from: stack.lastStartByHand, to: symptom.last.time) ?? .infinity
        < HealthPolicy.startPeriod
  }

  /// Whether the service or its clients have succeeded since.
  private var isServedDespiteChange: Bool {
    seconds(until: service.lastSuccessOrResult?.time) ?? 0 > 0
      || servedSince.max() ?? 0 >= HealthPolicy.startPeriod
  }

  /// Whether a node logged it only while it shut down, and the cluster's clients have worked since.
  private var hasEndedWithShutdownOfNode: Bool {
    guard service.cluster != nil, isBeforeReady, !isAboutStoredData, !isFatal,
      servedSince.count >= HealthPolicy.minRepeats
    else { return false }
    let stopLines = service.activity.kinds.filter { kind in WorkSign.stop.isIn(kind.text) }
    let stops = stopLines.flatMap(\.bursts.kept).map { burst in Moment(burst.first) }
    return [symptom.first, symptom.last].allSatisfy { moment in
      stops.compactMap(moment.seconds(since:)).contains(
        where: (0...HealthPolicy.shutdownPeriod).contains)
    }
  }

  var isAboutStoredData: Bool {
    [.dataDamaged, .dataVersion, .diskFull].contains(symptom.failureClass)
  }

  /// Whether it kept a run from starting, and a later run has got further; or that run has served without it.
  private var hasLaterRunGotPast: Bool {
    guard work == .start else {
      let lastStart = max(symptom.last.record, log.ready?.record ?? 0)
      return isRestartedSince && ![.storage, .requests].contains(work) && !symptom.isRequests
        && !needsOwnRetry
        && !hasOutlastedRestart && service.successes(after: lastStart) > 0
    }
    if isReplacedByNewError { return true }
    if isBeforeReady { return !isLastingState && !isIncompleteStart }
    guard service.isRunning else { return service.isFinishedJob || service.hasServed }
    // A run without a ready line gets further by its work, or by outlasting runs that the error ended at once.
    let banner = symptom.isSeries ? HealthPolicy.minRepeats : HealthPolicy.lastRecords
    return service.isProbed || successesSince > 0 || ordinarySince >= banner || isStuck
      || hasLongSeriesEndedAtRestart
  }

  /// Whether its work is failing, untried or recovered.
  var recovery: Recovery {
    if end != nil { return .recovered }
    if !symptom.isRequests, work != .start, let requestsBeside { return requestsBeside }
    return mayBeRepairedByRestart ? .untried : .failing
  }

  /// How the report lists it once it has ended; a single error among working tasks was no fault.
  var statusAfterEnd: SymptomStatus {
    if symptom.isIgnored { return .ignored }
    if symptom.isEnded { return isOfFirstStartOfStack ? .startup : .past }
    if end == .harmless || end == .requestedStop && !isBeforeReady { return .background }
    if hasCrashed { return .past }
    if isOccasional { return .background }
    let isExplained =
      work == .start || isBeforeLastStart || isBeforePeerReady || hasEndedWithOutage
      || hasClusterGoneOn || isClientReplaced
    let isKnownInExcerpt = symptom.isKnown && service.isExcerpt
    guard symptom.isSeries || isExplained || isKnownInExcerpt else { return .background }
    // Without times, a client's few lines all seem to be those of its start.
    let isFromUntimedClient = symptom.isRequests && log.end.time == nil && !service.hasServed
    if isFromEarlierRun || isReplacedByNewError || isClientReplaced || isFromUntimedClient {
      return .past
    }
    let isPeerLate = isBeforePeerReady && work == .peer && !symptom.isSeries
    return isDuringStartup || isPeerLate || isOfFirstStartOfStack ? .startup : .past
  }

  private var mayBeRepairedByRestart: Bool {
    guard isError else { return false }
    if symptom.isRequests, isRefusedSinceReload { return true }
    if symptom.route != nil { return isBeforeLastStart }
    if isRestartedSince || (hasStopped && endsAtRestart) { return true }
    let waitsSilently = isStuck && symptom.isKnown && service.isRunning && !goesOn
    return isBeforeLastStart && (symptom.isRequests || hasOpenRequest || waitsSilently)
  }

  /// Whether the code was reloaded, and the failed route has since given a 4xx answer, which may be right.
  private var isRefusedSinceReload: Bool {
    let requests = service.activity.lastRequests.all
    guard let failed = requests.last(where: { request in request.record == symptom.last.record }),
      let retry = requests.last(where: { request in request.kind == failed.kind })
    else { return false }
    return failed.isServerError && retry.outcome == .refused && isReloadedSince
  }
}
