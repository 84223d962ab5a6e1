import Findings

/// The frequency of a symptom relative to the service's normal activity.
extension SymptomFacts {
  /// The record with which the measured part of the series begins.
  private var seriesStart: Int { (cadence?.from ?? symptom.first).record }
  private var occurrences: Int { cadence?.count ?? symptom.count }
  private var ordinaryRecords: Int { service.ordinaryRecords(after: seriesStart) }
  /// The amount of work that outweighs the series.
  private var outweighingWork: Int { HealthPolicy.workPerError * (occurrences - 1) }

  /// The successes since `seriesStart`; beyond the last ones, by the rate of its whole burst.
  private var successesDuringSeries: Int {
    let listed = service.successes(after: seriesStart)
    guard log.successes.first?.record ?? 0 > seriesStart,
      let burst = symptom.group?.bursts.kept.last, burst.count > 1
    else { return listed }
    let share = min(1, Double(occurrences) / Double(burst.count))
    return max(listed, Int(Double(burst.successes) * share) + successesSince)
  }

  /// Whether it began with the log, within a few of its own gaps.
  var beganWithLog: Bool {
    guard let gap = cadence?.meanGap, let delay = seconds(from: log.start, to: symptom.first.time)
    else { return false }
    return delay <= max(HealthPolicy.minQuiet, HealthPolicy.quietGaps * gap)
  }

  /// Whether it is infrequent while the service works; a rarer one needs less activity.
  var isOccasional: Bool {
    guard let gap = cadence?.meanGap, gap > HealthPolicy.maxRetryGap, !isStored,
      symptom.route == nil, requestsBeside != .failing, symptom.kind != .gaveUp || service.hasServed
    else { return false }
    let isRouteFailing = stack.outages.contains { outage in
      outage.status == .ongoing && outage.front == service.name && outage.route != nil
    }
    if symptom.kind == .failedRequests, isRouteFailing || service.activity.unit != .request {
      return false
    }
    // A developer tries a broken route a few times, minutes apart.
    let isShutOut =
      symptom.isMixedRefusals && !log.successes.isEmpty
      && service.successes(after: symptom.first.record) == 0 && refusesMostRequests
    let isOpen =
      symptom.kind == .failedRequests || isShutOut || (symptom.isException && isWithoutWorkSince)
    if comesWithEachRequest { return false }
    let isChronic = symptom.count >= HealthPolicy.longSeries && beganWithLog && ordinarySince > 0
    let needed = gap > HealthPolicy.rareGap ? occurrences : outweighingWork
    return (!isOpen || isChronic) && ordinaryRecords >= needed
  }

  /// Whether an error goes on, or a harmless error or known warning fills the log.
  var isSeriousSeries: Bool {
    guard goesOn, isError || (level == .warning && symptom.isKnown) else { return false }
    let fillsLog = ordinaryRecords < outweighingWork
    return fillsLog || (isError && !symptom.isRoutine)
  }

  /// Whether much more work than errors has come since a series began.
  ///
  /// A fatal or lasting error is never outweighed.
  var isOutweighed: Bool {
    guard !isFatal, symptom.kind == .line, symptom.persistence == .attempt else { return false }
    let isHangUp = service.isHangUp(symptom) && log.lastServerError == nil
    return max(successesDuringSeries, linesOfWork) >= (isHangUp ? occurrences : outweighingWork)
  }

  /// The ordinary records that count as work beside an error that has always come and names no peer.
  private var linesOfWork: Int {
    let isSeenAtWork = service.endsWithWork && (symptom.isRoutine || stack.atWork.count > 1)
    let errors = log.end.record - seriesStart - ordinaryRecords
    guard beganWithLog, symptom.peers.isEmpty, !service.isExcerpt || isSeenAtWork,
      ordinaryRecords >= HealthPolicy.workPerError * errors
    else { return 0 }
    return ordinaryRecords
  }

  /// Whether a working server rejects a client that the stack does not need.
  ///
  /// Such a client has always been rejected, retries rarely, or fails while the stack's requests succeed.
  var isAboutOutsideClient: Bool {
    // A web application logs such errors as the client of its database.
    guard let cadence, log.ready != nil, !service.isExcerpt, log.successes.isEmpty,
      service.rejectsUnknownClient(with: symptom)
    else { return false }
    let isChronic = goesOn && beganWithLog && (symptom.isPeriodic || service.hasRunForLong)
    let retriesRarely = cadence.isResumed || cadence.meanGap ?? 0 > HealthPolicy.maxRetryGap
    let successes = stack.successes.count { time in
      seconds(from: cadence.from.time, to: time) ?? 0 > 0
    }
    return isChronic || retriesRarely || successes >= HealthPolicy.workPerError * occurrences
  }

  /// Whether failed requests matter; a busy site fails single requests all day.
  var failsEnoughRequests: Bool {
    guard symptom.isSeries || symptom.route != nil else { return false }
    // Neither other routes nor time say anything about this one.
    if isOfOpenPeriod { return true }
    let isRouteFailure = symptom.kind == .failedRequests && !symptom.isGatewayError
    if isRouteFailure, !isOld, symptom.count > 1 || cameWithBug { return true }
    let isRecent = secondsSince.map { age in age < HealthPolicy.longTime } ?? !isFarBack
    let lapse = isRecent ? HealthPolicy.manyRecords : HealthPolicy.longSeries
    return goesOn || (symptom.isSeries && isRecent) || successesSince < lapse
  }

  /// Whether its requests failed in a period that has not recovered.
  var isOfOpenPeriod: Bool {
    symptom.kind == .failedRequests
      && stack.outages.contains { outage in
        outage.status == .ongoing && outage.front == service.name
          && outage.contains(symptom.last, of: service.name)
      }
  }

  private var cameWithBug: Bool {
    service.symptoms.contains { error in
      error.isRaisedInOwnCode && error.last.isBeside(symptom.last)
    }
  }

  /// Whether the present run has lately refused requests, and the service has never served one.
  var turnsAllAway: Bool {
    service.hasOnlyRefused && service.activity.turnsAllAway && !isOld && !isRestartedSince
  }

  /// Whether refusals have taken the place of the successes, since they began or lately.
  var refusesMostRequests: Bool {
    // A client that logs only its failures shows no success even when all is well.
    let isLastWork =
      !log.successes.isEmpty && successesSince == 0 && secondsSince ?? 0 < HealthPolicy.freshTime
    guard !hasStopped || isLastWork else { return false }
    let whole = (start: symptom.first, refusals: symptom.count)
    let lately = symptom.recent.prefix(1).map { start in (start, symptom.recent.count) }
    // Docker calls a container unhealthy after three failed checks.
    let needed =
      symptom.isMisdirectedHealthCheck ? HealthPolicy.minRepeats : HealthPolicy.minRefusals
    return ([whole] + lately).contains { start, refusals in
      let successes = service.successes(after: start.record)
      return successes < HealthPolicy.manyRecords
        && refusals >= max(needed, HealthPolicy.workPerError * successes)
    }
  }
}
