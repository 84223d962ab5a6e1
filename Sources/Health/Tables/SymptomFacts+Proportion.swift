import Findings

/// How a symptom compares with the work that is done beside it.
extension SymptomFacts {
  var successes: Int { service.successes(after: (cadence?.from ?? symptom.first).record) }

  var work: Int {
    service.ordinaryRecords(after: (cadence?.from ?? symptom.first).record)
  }

  var occurrences: Int { cadence?.count ?? symptom.count }

  /// Whether it comes now and then while the service does its work.
  ///
  /// The rarer, the less work it takes.
  var isOccasional: Bool {
    guard !isStored else { return false }
    return isRare && isBesideSomeWork
      || cadence?.meanGap ?? 0 > HealthPolicy.maxRetryGap && !dominates
  }

  var isBesideSomeWork: Bool {
    work >= occurrences || symptom.isAboutClient || symptom.isRoutine
  }
  var dominates: Bool { work < HealthPolicy.workPerError * (occurrences - 1) }

  /// Whether it began with the log, as far as its own gaps can tell.
  var isAllAlong: Bool {
    guard let gap = cadence?.meanGap, let delay = seconds(from: log.start, to: symptom.first.time)
    else { return false }
    return delay <= max(HealthPolicy.minQuiet, HealthPolicy.quietGaps * gap)
  }

  /// A service that cannot reach a part of its own stack, or cannot write, is not at work.
  var mayBeBackground: Bool {
    isEstablished && symptom.level < .fatal && symptom.persistence == .attempt
      && symptom.peers.isEmpty
  }

  var isOutweighedByWork: Bool {
    let errors = log.end.record - (cadence?.from ?? symptom.first).record - work
    return mayBeBackground && work >= HealthPolicy.workPerError * max(errors, occurrences - 1)
  }

  var isOutweighedBySuccesses: Bool {
    symptom.level < .fatal && symptom.persistence == .attempt
      && successes >= HealthPolicy.workPerError * (occurrences - 1)
  }

  /// A server that turns away its own health check, or the same stranger for hours, works.
  var isRoutineRefusal: Bool {
    (symptom.isAboutClient || symptom.isRoutine && !symptom.isAboutPeer) && log.ready != nil
      && isAllAlong
      && (symptom.isPeriodic && isEstablished || hasRunForLong)
  }

  /// A client that needs the server tries at least once a minute.
  ///
  /// One that tries less often, or while the requests of the stack succeed, is a stranger.
  var isAboutStranger: Bool {
    guard let cadence, isAboutUnknownClient, log.ready != nil, isEstablished else { return false }
    // A web application logs such errors as the client of its database.
    guard log.successes.isEmpty else { return false }
    let successes = stack.successes.count { seconds(from: cadence.from.time, to: $0) ?? 0 > 0 }
    return cadence.isResumed || cadence.meanGap ?? 0 > HealthPolicy.maxRetryGap
      || successes >= HealthPolicy.workPerError * occurrences
  }

  var failsEnoughRequests: Bool {
    guard symptom.kind == .refusedRequests else { return symptom.count >= HealthPolicy.minRepeats }
    return symptom.count >= HealthPolicy.minRefusals && !hasStopped
      && symptom.count >= HealthPolicy.workPerError * service.successes(after: symptom.first.record)
  }
}
