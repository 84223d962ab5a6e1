import Findings

/// The frequency of a symptom relative to the service's normal activity.
extension SymptomFacts {
  /// The record with which the measured part of the series begins.
  private var seriesStart: Int { (cadence?.from ?? symptom.first).record }
  private var occurrences: Int { cadence?.count ?? symptom.count }
  private var ordinaryRecords: Int { service.ordinaryRecords(after: seriesStart) }
  /// The amount of work that outweighs the series.
  private var outweighingWork: Int { HealthPolicy.workPerError * (occurrences - 1) }

  /// The successes since `seriesStart`; beyond the last requests, by the rate of its whole burst.
  private var successesDuringSeries: Int {
    let listed = service.successes(after: seriesStart)
    guard service.activity.lastRequests.all.first?.record ?? 0 > seriesStart,
      let burst = symptom.group?.bursts.kept.last, burst.count > 1
    else { return listed }
    let share = min(1, Double(occurrences) / Double(burst.count))
    return max(listed, Int(Double(burst.successes) * share) + successesSince)
  }

  /// Whether it began with the log, within a few of its own gaps.
  private var beganWithLog: Bool {
    guard let gap = cadence?.meanGap, let delay = seconds(from: log.start, to: symptom.first.time)
    else { return false }
    return delay <= max(HealthPolicy.minQuiet, HealthPolicy.quietGaps * gap)
  }

  /// Whether it is infrequent while the service works; a rarer one needs less activity.
  var isOccasional: Bool {
    guard let gap = cadence?.meanGap, gap > HealthPolicy.maxRetryGap, !isStored,
      symptom.route == nil, requestsBeside != .failing, symptom.kind != .gaveUp || service.hasServed
    else { return false }
    // A developer tries a broken route a few times, minutes apart.
    let isOpen = symptom.kind == .failedRequests || (symptom.isException && isWithoutWorkSince)
    let isChronic = symptom.count >= HealthPolicy.longSeries && beganWithLog && ordinarySince > 0
    guard !isOpen || isChronic else { return false }
    guard gap > HealthPolicy.rareGap else { return ordinaryRecords >= outweighingWork }
    return ordinaryRecords >= occurrences || symptom.isAboutClient || symptom.isRoutine
  }

  /// Whether an error goes on, or a harmless error or known warning fills the log.
  var isSeriousSeries: Bool {
    guard goesOn, isError || (level == .warning && symptom.isKnown) else { return false }
    let fillsLog = ordinaryRecords < outweighingWork
    return fillsLog || (isError && !symptom.isRoutine)
  }

  /// Whether successes outweigh a series, or ordinary records have done so since the start.
  ///
  /// A fatal or lasting error is never outweighed, and one that names a peer only by successes.
  var isOutweighed: Bool {
    guard !isFatal, symptom.kind == .line, symptom.persistence == .attempt else { return false }
    // Clients and health checks hang up on a server that answers them all.
    let endsWithHangUp = service.symptoms.contains { other in
      (0...1).contains(other.last.record - symptom.last.record) && other.count == symptom.count
        && other.peers.isEmpty && WorkSign.hangUp.isIn(other.text)
    }
    let isHangUp = endsWithHangUp && log.lastServerError == nil
    let needed = isHangUp ? occurrences : outweighingWork
    if successesDuringSeries >= needed { return true }
    let isSeenAtWork = service.endsWithWork && (symptom.isRoutine || stack.atWork.count > 1)
    guard beganWithLog, symptom.peers.isEmpty, !service.isExcerpt || isSeenAtWork else {
      return false
    }
    let errors = log.end.record - seriesStart - ordinaryRecords
    return ordinaryRecords >= max(HealthPolicy.workPerError * errors, outweighingWork)
  }

  /// Whether so much other work or time has followed that it is only listed.
  var hasLapsed: Bool {
    guard level > .note, symptom.persistence != .run || cadence != nil else { return false }
    if symptom.kind == .gaveUp || isFatalAtEnd { return isFarBack && !service.isExcerpt }
    if cadence != nil, isFarBack || secondsSince ?? 0 >= HealthPolicy.longTime { return true }
    guard !service.isExcerpt, !symptom.isRoutine else { return false }
    let isQuiet = secondsSince ?? .infinity >= HealthPolicy.minQuiet
    let hasGoneOn = successesSince > 0 || ordinarySince >= HealthPolicy.lastRecords
    return (isQuiet && hasGoneOn) || (isFarBack && !endsLastWork)
  }

  /// Whether a working server rejects a client that the stack does not need.
  ///
  /// Such a client has always been rejected, retries rarely, or fails while the stack's requests succeed.
  var isAboutOutsideClient: Bool {
    guard let cadence, log.ready != nil, !service.isExcerpt else { return false }
    let isRejection = symptom.isAboutClient || (symptom.isRoutine && !symptom.isAboutPeer)
    let isChronic = goesOn && beganWithLog && (symptom.isPeriodic || service.hasRunForLong)
    if isRejection, isChronic, work == .client || work == .task { return true }
    // A web application logs such errors as the client of its database.
    guard service.rejectsUnknownClient(with: symptom), log.successes.isEmpty else { return false }
    let successes = stack.successes.count { time in
      seconds(from: cadence.from.time, to: time) ?? 0 > 0
    }
    return cadence.isResumed || cadence.meanGap ?? 0 > HealthPolicy.maxRetryGap
      || successes >= HealthPolicy.workPerError * occurrences
  }

  /// Whether failed or refused requests matter; a busy site fails single requests all day.
  var failsEnoughRequests: Bool {
    let isRecent = secondsSince.map { age in age < HealthPolicy.longTime } ?? !isFarBack
    if symptom.kind == .refusedRequests {
      guard symptom.route == nil, let first = symptom.recent.first else { return isRecent }
      let needed = HealthPolicy.workPerError * service.successes(after: first.record)
      return !hasStopped && symptom.recent.count >= max(HealthPolicy.minRefusals, needed)
    }
    guard symptom.isSeries || symptom.route != nil else { return false }
    if symptom.isSeries, isRecent || goesOn { return true }
    let isFresh = isRecent && !isBeforeLastStart
    return successesSince < (isFresh ? HealthPolicy.manyRecords : HealthPolicy.longSeries)
  }
}
