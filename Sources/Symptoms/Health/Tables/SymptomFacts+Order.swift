import Findings

/// What the order of lines shows about a symptom, where the engine's state is unknown.
extension SymptomFacts {
  /// Whether the service has returned to its ordinary work, and keeps at it until its log ends.
  var isBeforeOwnWork: Bool {
    guard service.isLogOnly, service.endsWithWork, !isBesideFailedRequests, !isPartOfOpenSeries,
      symptom.kind == .line, isLoggedAtEachAttempt
    else { return false }
    return hasFallenSilent
      && ordinarySince >= HealthPolicy.lastRecords
  }

  /// Whether the work since has lasted longer than a pause between two occurrences.
  ///
  /// Many programs put a time on their errors only, and then records are counted.
  private var hasFallenSilent: Bool {
    guard let seconds = (log.work ?? log.successes.last)?.seconds(since: symptom.last) else {
      return recordsSince >= Int(HealthPolicy.quietGaps) * (cadence?.recordGap ?? 0)
    }
    return seconds >= HealthPolicy.minQuiet && !goesOn
  }

  /// A full disk may be logged once and stay; silence ends it only where the line was repeated.
  private var isLoggedAtEachAttempt: Bool {
    !lastsForRun
      || service.symptoms.contains {
        $0.failureClass == symptom.failureClass && $0.count >= HealthPolicy.minRepeats
      }
  }

  /// Other work proves nothing about a request that has not succeeded since.
  private var isBesideFailedRequests: Bool {
    service.symptoms.contains { $0.kind == .failedRequests && cameWith($0) }
  }

  /// Whether it came together with another kind of line, which still repeats.
  private var isPartOfOpenSeries: Bool {
    service.symptoms.contains { other in
      other.level >= .warning && other.last.record > symptom.last.record && cameWith(other)
        && other.count >= HealthPolicy.minRepeats
        && !SymptomFacts(other, of: service, in: stack, hasCrashed: hasCrashed).hasFallenSilent
    }
  }

  private func cameWith(_ other: Symptom) -> Bool {
    other.recent.contains { abs($0.record - symptom.last.record) < HealthPolicy.minRepeats }
  }

  /// Whether a quiet server logged it until a repair, and the stack has served requests since.
  ///
  /// A worker that died is quiet too, so the program must be known to survive the error.
  var isBeforeWorkOfStack: Bool {
    guard service.isLogOnly, !isFatal, symptom.persistence == .attempt, isSurvived,
      let silence = seconds(from: symptom.last.time, to: stack.lastSuccess)
    else { return false }
    // The bound also leaves out logs whose clocks are in different time zones.
    let endsAtRepair = [stack.lastStart, stack.endOfFailedRequests].contains { repair in
      seconds(from: symptom.last.time, to: repair).map {
        (-HealthPolicy.sameEvent...HealthPolicy.maxLoopRun).contains($0)
      } ?? false
    }
    return endsAtRepair
      && silence >= max(HealthPolicy.minQuiet, (cadence?.maxGap ?? 0) * HealthPolicy.quietGaps)
  }

  /// Whether it rejected a client, answered a request, or has written since the last start.
  private var isSurvived: Bool {
    if symptom.isAboutClient { return log.ready != nil && !symptom.isException }
    return symptom.isAboutPeer
      && (log.lastServerError?.record == symptom.last.record
        || service.ordinaryRecords(after: log.end.record - 1) > 0
          && seconds(from: stack.lastStart, to: log.end.time) ?? -1 > -HealthPolicy.sameEvent)
  }

  /// Whether a client logs only failures, without times, and the servers' logs show that they ended.
  var isContradictedByServers: Bool {
    service.isLogOnly && symptom.kind == .failedRequests && log.end.time == nil
      && !service.hasServed && stack.servesAgain
  }

  /// Whether the program was started anew after it logged a state, and has served since.
  var isStateBeforeNewStart: Bool {
    guard service.isLogOnly, symptom.persistence == .state, log.starts > 1, let ready = log.ready
    else { return false }
    return ready.record > symptom.last.record && service.successes(after: ready.record) > 0
  }

  /// Whether its log shows that it keeps working, as the engine's state otherwise would.
  var isSeenAtWork: Bool {
    service.isLogOnly && service.endsWithWork && (symptom.isRoutine || stack.atWork.count > 1)
  }
}
