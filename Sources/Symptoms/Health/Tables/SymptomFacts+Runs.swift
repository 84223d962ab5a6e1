import Findings

/// The run that a symptom belongs to.
extension SymptomFacts {
  /// Whether it only warns, and not of memory, in a run that was killed.
  var isWarningBeforeKill: Bool {
    let status =
      service.container.map { $0.crashes.last?.exitCode ?? $0.exitCode } ?? service.log.exitCode
    return status == 137 && symptom.level == .warning && !symptom.isSummary
      && symptom.failureClass != .outOfMemory
  }

  /// Whether it came only once the service, or else the stack around it, had been told to stop.
  var isOfShutdown: Bool {
    guard let stop = stack.stopRequests[service.name], symptom.kind == .line,
      symptom.persistence == .attempt, !isFatal, !isKnown || symptom.isAboutPeer
    else { return false }
    let period = 0...HealthPolicy.shutdownPeriod
    if symptom.first.record >= stop.record {
      // The next run may fail at once, so nothing may have started and the shutdown must go on.
      return period.contains(log.end.seconds(since: stop) ?? 0) && ordinarySince > 0
        && symptom.group?.error.frame == nil
        && !service.activity.kinds.contains { $0.role == .ready && $0.end > stop.record }
    }
    // People also stop a stack because of an error, so it must follow the stop of another service.
    let isBrief =
      stop.record - symptom.first.record < HealthPolicy.longSeries
      && symptom.first.record - (log.ready?.record ?? 0) > HealthPolicy.longSeries
    guard let time = symptom.first.time ?? (isBrief ? stop.time : nil) else { return false }
    return stack.stopRequests.contains { name, other in
      name != service.name && period.contains(seconds(from: other.time, to: time) ?? -1)
    }
  }

  /// Whether the crashed run did not write it, or went on for long afterwards.
  var isUnrelatedToCrash: Bool {
    if runs.isBeforeCrashedRun(symptom.last) || isReplacedByNewError { return true }
    return isFarBack && !isStored
      && !runs.isJustBeforeCrash(symptom.last, within: HealthPolicy.shutdownPeriod)
  }

  /// Whether the program began anew after it, and that run ends with an error of another kind.
  ///
  /// A repeated banner alone proves no repair: the log may end before the error comes again.
  var isReplacedByNewError: Bool {
    let starts = [log.lastBanner, service.isLogOnly ? log.earlierRunEnd : nil].compactMap { $0 }
    guard let start = starts.max(), symptom.last.record <= start, !isStored else { return false }
    return service.symptoms.contains { other in
      other.level >= .error && !other.isSummary && other.first.record > start
        && (!other.isRoutine || other.count >= HealthPolicy.minRepeats)
        && log.end.record - other.last.record < HealthPolicy.lastRecords
        && (!isKnown || other.failureClass != symptom.failureClass)
    }
  }

  /// Whether a run got ready in spite of it, and the crashed run has an error of its own.
  ///
  /// A peer that was only late then may be gone now.
  var isAlsoOfWorkingRun: Bool {
    guard let ready = log.ready, symptom.first.record < ready.record,
      ready.record < symptom.last.record || service.isLogOnly && !isStored, !symptom.isAboutPeer,
      !isFatal,
      runs.startOfCrashedRun == nil || runs.isBeforeCrashedRun(ready)
    else { return false }
    return service.symptoms.contains { other in
      other.level >= .error && !other.isRoutine && other.kind == .line
        && other.first.record > ready.record && other.last.record > symptom.last.record
    }
  }

  /// Whether a run died of it, and the next one fails in the same way although it started.
  var hasComeBackAsAnother: Bool {
    guard isError, isKnown, !symptom.isAboutPeer, service.isRunning,
      !runs.isInPresentRun(symptom.last),
      runs.isJustBeforeCrash(symptom.last, within: HealthPolicy.sameEvent)
    else { return false }
    return service.symptoms.contains { other in
      other.failureClass == symptom.failureClass && other.level >= .error
        && runs.isInPresentRun(other.first) && other.last.record > log.ready?.record ?? 0
        && seconds(from: other.last.time, to: stack.now) ?? 0 < HealthPolicy.freshTime
        && seconds(from: other.last.time, to: stack.lastSuccess) ?? 0 <= 0
    }
  }

  /// Whether a server logged it about a client before that client was started anew.
  var isAboutEarlierRunOfClient: Bool {
    if cadence == nil, isAboutUnknownClient, isBeforeRestartByHand { return true }
    return symptom.isAboutClient && !goesOn
      && seconds(from: symptom.last.time, to: stack.crashedClientStarts[service.name]) ?? 0 > 0
  }

  /// Whether it predates the current run, allowing for the engine's late start time.
  var isOfEarlierRun: Bool {
    if symptom.last.record <= log.earlierRunEnd ?? -1 || isStateBeforeNewStart { return true }
    let beforeStart = seconds(from: symptom.last.time, to: service.container?.started) ?? 0
    return beforeStart > HealthPolicy.sameAttempt
      && (service.isRunning && !goesOnAcrossRuns || service.isFinishedJob)
  }

  /// Whether no request has been served since, and it is fresh or requests fail.
  var isWithoutSuccessSince: Bool {
    let isFresh = secondsSince ?? 0 < HealthPolicy.freshTime && service.container?.probe != .passing
    return log.successes.last?.record ?? 0 < symptom.last.record
      && (isFresh
        || service.symptoms.contains { [.failedRequests, .refusedRequests].contains($0.kind) })
  }

  /// Whether the series continues after a restart by policy, which repairs nothing.
  var goesOnAcrossRuns: Bool { service.container?.restarts != 0 && goesOn }

  /// Whether the current run got past the point where the earlier one failed.
  var hasWorkedInThisRun: Bool {
    // Unless the container is known to run, any line may be its last.
    guard service.isRunning else { return service.isFinishedJob || service.hasServed }
    return isStuck || isBeforeReady || service.container?.probe == .passing || isFollowedByWork
      || hasStopped && isShownOver
  }
}
