import Findings

/// The work that a symptom interrupted, and whether that work succeeds again.
///
/// `WorkHistory` answers for the service's own log, and `RecoveryTable` adds what the whole stack shows.
extension SymptomFacts {
  enum Work: CaseIterable {
    /// Requests or jobs that have not succeeded since they failed.
    case requests
    /// A route or job that fails for a share of its attempts.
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
    if isStored, isLastingState || !(isBeforeReady || isFromEarlierRun) { return .storage }
    if isBeforeReady || isFromEarlierRun || isReplacedByNewError, !isFromStartedRun {
      return .start
    }
    if requestsBeside != nil { return .requests }
    if symptom.isAboutPeer || isBeforePeerReady { return .peer }
    return symptom.isAboutClient ? .client : .task
  }

  func recoveryOfWork() -> Recovery {
    if recoveryProof != nil { return .recovered }
    if !symptom.isRequests, work != .start, let requestsBeside { return requestsBeside }
    return mayBeRepairedByRestart ? .untried : .failing
  }

  /// A stray error among working tasks was no fault, so it is not told as one that has ended.
  var statusAfterRecovery: SymptomStatus {
    if work == .usualWork { return .background }
    let hasEndedWithEvent =
      hasEndedWithOutage || hasEndedWithRequests || hasEndedWithStart || isPassingAnswer
    let isExplained =
      work == .start || isBeforeLastStart || isBeforePeerReady || hasEndedWithEvent
      || isClientReplaced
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

  /// Whether the code was reloaded, and the failed route has since given a 4xx answer, which may be right.
  private var isRefusedSinceReload: Bool {
    let requests = service.activity.lastRequests.all
    guard let failed = requests.last(where: { request in request.record == symptom.last.record }),
      let retry = requests.last(where: { request in request.kind == failed.kind }),
      failed.isServerError, retry.outcome == .refused
    else { return false }
    return service.activity.kinds.contains { kind in
      kind.end > failed.record && WorkSign.reload.isIn(kind.text)
    }
  }

  private var mayBeRepairedByRestart: Bool {
    guard isError else { return false }
    if symptom.isRequests, isRefusedSinceReload { return true }
    if symptom.route != nil { return isBeforeLastStart }
    if isFromEarlierRun || isBeforeReady || (hasStopped && endsAtRestart) { return true }
    let waitsSilently = isStuck && symptom.isKnown && service.isRunning && !goesOn
    return isBeforeLastStart
      && (symptom.isRequests || hasOpenRequest || hasOnlyOtherWorkSince || waitsSilently)
  }
}
