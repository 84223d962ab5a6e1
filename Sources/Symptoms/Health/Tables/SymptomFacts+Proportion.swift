import Findings

/// The frequency of a symptom relative to the service's normal activity.
extension SymptomFacts {
  /// The successful requests since the measured part of the series began.
  var successes: Int { service.successes(after: (cadence?.from ?? symptom.first).record) }

  /// The non-error records since the measured part of the series began.
  var ordinaryRecords: Int {
    service.ordinaryRecords(after: (cadence?.from ?? symptom.first).record)
  }

  var occurrences: Int { cadence?.count ?? symptom.count }

  /// Whether it is infrequent while the service works; a rarer one needs less activity.
  var isOccasional: Bool {
    guard !isStored, !isOpenRoute, symptom.kind != .gaveUp || service.hasServed,
      requestsBeside != .current
    else { return false }
    // A developer tries a broken route a few times, minutes apart.
    let isOpen = symptom.kind == .failedRequests || symptom.isException && isWithoutWorkSince
    guard !isOpen || symptom.count >= HealthPolicy.longSeries && isAllAlong && ordinarySince > 0
    else { return false }
    return isRare && isBesideSomeWork
      || cadence?.meanGap ?? 0 > HealthPolicy.maxRetryGap && !dominates
  }

  var isBesideSomeWork: Bool {
    ordinaryRecords >= occurrences || symptom.isAboutClient || symptom.isRoutine
  }

  /// Whether there are fewer than `workPerError` ordinary records for each occurrence.
  var dominates: Bool { ordinaryRecords < HealthPolicy.workPerError * (occurrences - 1) }

  /// Whether it began with the log, within a few of its own gaps.
  var isAllAlong: Bool {
    guard let gap = cadence?.meanGap, let delay = seconds(from: log.start, to: symptom.first.time)
    else { return false }
    return delay <= max(HealthPolicy.minQuiet, HealthPolicy.quietGaps * gap)
  }

  /// Whether it is an error, or a harmless error or known warning that fills the log.
  var isSeriousSeries: Bool {
    isError && !symptom.isRoutine || dominates && (isError || symptom.level == .warning && isKnown)
  }

  /// Whether successes outweigh it, or ordinary records have done so since the start.
  ///
  /// A fatal or lasting error is never outweighed, and one that names a peer only by successes.
  var isOutweighed: Bool {
    guard !isFatal, symptom.persistence == .attempt else { return false }
    // Probes cause errors too, so they count in the proportion while real work succeeds.
    let probes = successes < occurrences ? 0 : log.probes.count { $0.record > symptom.first.record }
    if successes + probes >= HealthPolicy.workPerError * (occurrences - 1) { return true }
    let errors = log.end.record - (cadence?.from ?? symptom.first).record - ordinaryRecords
    return isAllAlong && (isEstablished || isSeenAtWork) && symptom.peers.isEmpty
      && ordinaryRecords >= HealthPolicy.workPerError * max(errors, occurrences - 1)
  }

  /// Whether a working server rejects a client that the stack does not need.
  var isAboutOutsideClient: Bool { isAboutExternalClient || isRoutineRefusal }

  /// Whether a ready server keeps rejecting its own health check, or the same client for hours.
  private var isRoutineRefusal: Bool {
    guard goesOn, isAllAlong, log.ready != nil, !isBeforeReady, !isStored, !isRequests,
      requestsBeside != .current
    else { return false }
    return (symptom.isAboutClient || symptom.isRoutine && !symptom.isAboutPeer)
      && (symptom.isPeriodic && isEstablished || hasRunForLong)
  }

  /// Whether a server rejects a client from outside the stack.
  ///
  /// Such a client retries less than once a minute, or while the stack's requests succeed.
  private var isAboutExternalClient: Bool {
    guard let cadence, isAboutUnknownClient, log.ready != nil, isEstablished else { return false }
    // A web application logs such errors as the client of its database.
    guard log.successes.isEmpty else { return false }
    let successes = stack.successes.count { seconds(from: cadence.from.time, to: $0) ?? 0 > 0 }
    return cadence.isResumed || cadence.meanGap ?? 0 > HealthPolicy.maxRetryGap
      || successes >= HealthPolicy.workPerError * occurrences
  }

  /// Whether server errors form a series, or 4xx responses continue and outweigh successes.
  var failsEnoughRequests: Bool {
    guard symptom.kind == .refusedRequests else { return symptom.count >= HealthPolicy.minRepeats }
    // Only the last successes are known, so they are compared with the last refusals.
    guard symptom.route == nil, let first = symptom.recent.first else { return false }
    let refusals = symptom.recent.count
    // A refusal is no failure that needs clearing, so any answer counts against it.
    let answered = (log.successes + log.probes).count { $0.record > first.record }
    return refusals >= HealthPolicy.minRefusals && !hasStopped
      && refusals >= HealthPolicy.workPerError * answered
  }
}
