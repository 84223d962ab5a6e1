import Findings

/// The conditions of `RecoveryTable` for which the engine or other services have to speak.
extension SymptomFacts {
  // MARK: The work of the stack

  /// Whether it lasted as long as an outage that is over, and is no damage.
  var hasEndedWithOutage: Bool {
    let ownClass = symptom.isAboutPeer ? nil : symptom.failureClass
    // A full disk may lead to damage, but is none.
    let isDamage = ownClass.map { known in known.persistence == .stored } ?? isStored
    let goesOnWithOtherFault = stack.outages.contains { outage in
      outage.status == .ongoing && outage.isConcurrent
        && seconds(until: outage.last) ?? .infinity <= HealthPolicy.minQuiet
    }
    guard !isDamage, !goesOnWithOtherFault else { return false }
    // The outage of another service may have ended, while a route of this one still fails.
    if symptom.kind == .failedRequests, !symptom.isGatewayError, !log.successes.isEmpty,
      service.hasOpenFailures
    {
      return false
    }
    return stack.outages.contains { outage in
      let matchesOutageKind =
        symptom.kind == .failedRequests ? !outage.keepsClientsWaiting : symptom.kind == .line
      guard outage.status != .ongoing, matchesOutageKind,
        outage.contains(symptom.last, of: service.name)
      else { return false }
      // A worker that died of the outage is silent too.
      if ordinarySince >= HealthPolicy.minRepeats, !isFatal { return true }
      let slack = max(OutagePolicy.lead, (cadence?.maxGap ?? 0) * HealthPolicy.margin)
      return symptom.isSeries && seconds(until: outage.last) ?? 0 <= slack
    }
  }

  /// Whether it is a line that a program survives and that a start can bring, unlike damage or a full disk.
  private var mayBeTransient: Bool {
    symptom.kind == .line && !isFatal && (isError || symptom.isAboutPeer) && !isBeforeReady
      && !isAboutStoredData
  }

  private var isAboutStoredData: Bool {
    [.dataDamaged, .dataVersion, .diskFull].contains(symptom.failureClass)
  }

  /// Whether a node logged it only while it shut down, and the cluster's clients have worked since.
  var hasEndedWithShutdownOfNode: Bool {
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

  /// The seconds for which requests have been served since; nil unless it came while some service started.
  private var secondsServedSinceStart: Double? {
    let served = servedSince
    let aroundStart = -HealthPolicy.startPeriod...HealthPolicy.repairDelay
    guard mayBeTransient, served.count >= HealthPolicy.minRepeats, let silence = served.max(),
      silence >= HealthPolicy.minQuiet,
      stack.starts.compactMap(seconds(until:)).contains(where: aroundStart.contains)
    else { return nil }
    return silence
  }

  /// Whether it came during a start, together with failed requests that succeed again.
  var hasEndedWithRequests: Bool {
    isError && secondsServedSinceStart != nil && cameWithPastFailures
      && servedSince.count >= HealthPolicy.longSeries
  }

  private var cameWithPastFailures: Bool {
    stack.pastFailures.values.joined().contains { failures in failures.covers(symptom.last) }
  }

  /// Whether its last errors came while its own or a client's requests failed, and those have recovered.
  var haveRoutesOfClientRecovered: Bool {
    guard strongEvidence != nil, !isFatal else { return false }
    let attempts = symptom.recent.suffix(goesOn ? HealthPolicy.minRepeats : 0) + [symptom.last]
    return stack.services.contains { client in
      let failures = stack.pastFailures[client.name] ?? []
      // Logs alone do not say who calls whom, so there the failures must begin with the error.
      let beganTogether = failures.contains { run in
        let onsets = symptom.group?.bursts.kept.map(\.first) ?? []
        return onsets.contains { onset in
          abs(onset.seconds(since: run.first) ?? .infinity) <= HealthPolicy.sameEvent
        }
      }
      let isOwnLog = client.name == service.name
      let mayCall =
        isOwnLog || client.dependencies.contains(service.name)
        || (client.isProxy && client.isLogOnly)
      guard beganTogether || (mayCall && !namesJob) else { return false }
      return attempts.allSatisfy { attempt in
        failures.contains { run in
          let isAmongRecords =
            run.first.record <= attempt.record && attempt.record <= run.last.record
          return run.covers(attempt) || (isOwnLog && isAmongRecords)
        }
      }
    }
  }

  /// Whether a server's refusals have stopped, and the clients that logged them too have worked since.
  var hasRefusedClientSucceeded: Bool {
    guard strongEvidence == nil, !symptom.isException, !isDue(symptom) else { return false }
    let clients = counterparts
    return !clients.isEmpty && service.activity.requests == 0
      && clients.allSatisfy { client, error in
        let lastTask = stack.histories[client.name]?.lastWorkLine(after: error.last.record)
        let lastWork = client.log.successes.last ?? lastTask
        let wrapsMessage = error.isException || error.text.count > symptom.text.count
        return wrapsMessage && lastWork?.seconds(since: symptom.last) ?? 0 > HealthPolicy.minQuiet
      }
  }

  /// Whether it came during a start, and requests have been served without it since.
  ///
  /// Those may be other work than its own, so they end no exception and no known fault.
  var hasEndedWithStart: Bool {
    guard let silence = secondsServedSinceStart, !cameWithPastFailures, !isStored,
      !symptom.isKnownFault, !symptom.isException
    else { return false }
    let isOncePerRun = symptom.recent.count(where: runs.isInPresentRun) == 1
    return isOncePerRun || silence >= (cadence?.maxGap ?? 0) * HealthPolicy.quietGaps
  }

  /// Whether it is the answer of a starting node to a client that has worked since.
  var isPassingAnswer: Bool {
    mayBeTransient && !symptom.isSeries
      && stack.passingAnswers.contains { ending in symptom.text.contains(ending) }
  }

  /// How long after the error a related service has last handled a request.
  ///
  /// Without a known link, a service is related only if it failed or started while the error lasted
  /// or later. One that worked all along says nothing about the error.
  private var secondsOfRelatedWork: Double {
    let names = service.dependencies.union(symptom.peers + [service.name])
    let related = stack.services.filter { other in
      let events = [other.log.start, other.log.ready?.time, other.log.lastServerError?.time]
      let delays = events.compactMap { event in seconds(from: symptom.first.time, to: event) }
      return names.contains(other.name) || other.dependencies.contains(service.name)
        || delays.contains { delay in delay > -HealthPolicy.sameEvent }
    }
    return seconds(until: related.compactMap(\.log.successes.last?.time).max()) ?? 0
  }

  /// Whether a client logs only its failed requests, and its servers have answered since.
  var areServersAnswering: Bool {
    guard symptom.isRequests, log.successes.isEmpty else { return false }
    guard log.end.time != nil else { return !service.hasServed && stack.servesAgain }
    return secondsOfRelatedWork > 0 && (cadence == nil || (hasStopped && endsAtRestart))
  }

  private var mayBeEndedByClients: Bool {
    !isFatal && !symptom.isRequests && !hasOpenRequest && (work != .task || !hasOnlyOtherWorkSince)
  }

  /// Whether it has stopped in a running service, whose clients have succeeded since.
  var areClientsServedSince: Bool {
    service.isRunning && hasStopped && servedSince.max() ?? 0 > HealthPolicy.minQuiet
      && mayBeEndedByClients
  }

  /// Whether it ended at a repair, and other services have succeeded since.
  ///
  /// A worker that died is quiet too, so the program must be known to have survived the error.
  var isStackServingSinceRepair: Bool {
    guard !service.isRunning, mayBeEndedByClients else { return false }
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
    return secondsOfRelatedWork
      >= max(HealthPolicy.minQuiet, (cadence?.maxGap ?? 0) * HealthPolicy.quietGaps)
  }

  /// Whether it is only a new complaint, and the service or its clients have succeeded since.
  var isServedDespiteChange: Bool {
    let hasServed = seconds(until: log.successes.last?.time) ?? 0 > 0
    let areClientsServed = servedSince.max() ?? 0 >= HealthPolicy.startPeriod
    return symptom.isNewComplaint && (hasServed || areClientsServed)
  }

  // MARK: Starts, storage, peers and clients

  /// Whether the service is known to run, and has no ready line after the error.
  var runsWithoutReadyLine: Bool { service.isRunning && !isBeforeReady }

  var hasLoggedMoreThanBanner: Bool {
    ordinarySince >= (symptom.isSeries ? HealthPolicy.minRepeats : HealthPolicy.lastRecords)
  }

  /// Whether the peer has started since, and the program has gone on without the complaint.
  var isPeerBack: Bool {
    guard !isFatal, !symptom.isRequests else { return false }
    let isServerReady = service.dependencies.contains { server in
      seconds(until: stack.readyTimes[server]) ?? 0 > 0
    }
    let hasPeerStarted = isBeforePeerReady || isServerReady || (hasStopped && endsAtRestart)
    let usualLines = Int(HealthPolicy.quietGaps) * ordinaryRecordsInLastGap
    let hasComplaintStopped = !goesOn || ordinarySince > usualLines
    let isKnownToRun = service.isProbed || (cadence == nil && service.isRunning)
    let hasGoneOn =
      isKnownToRun || ordinarySince >= (isServerReady && hasStopped ? 1 : HealthPolicy.minRepeats)
    return hasPeerStarted && hasComplaintStopped && hasGoneOn
  }

  /// Whether the program now fails for another reason, and so has got past its peer.
  var isOutlasted: Bool {
    guard !isFatal, !symptom.isRequests, service.isExcerpt, !goesOn else { return false }
    return service.symptoms.contains { other in
      other.level >= .error && !other.isRoutine
        && other.count(after: symptom.last.record) >= HealthPolicy.minRepeats
        && other.last.seconds(since: symptom.last) ?? 0 >= HealthPolicy.minQuiet
    }
  }

  /// The ordinary records between its last two occurrences; the other errors of an outage do not count.
  private var ordinaryRecordsInLastGap: Int {
    let previous = symptom.recent.dropLast().last ?? symptom.first
    return service.ordinaryRecords(after: previous.record) - ordinarySince
  }

  /// Whether the client that a server rejected has been started anew, and not rejected again.
  var isClientReplaced: Bool {
    work == .client && (isBeforeCrashedRunOfClient || hasRefusalEndedWithClient)
  }

  var isBeforeCrashedRunOfClient: Bool {
    !goesOn && seconds(until: stack.crashedClientStarts[service.name]) ?? 0 > 0
  }

  var hasRefusalEndedWithClient: Bool {
    guard !goesOn, service.isRunning else { return false }
    if cadence != nil { return endsAtRestart && !isFatal }
    guard service.rejectsUnknownClient(with: symptom) else { return false }
    return seconds(until: stack.lastReplacement) ?? 0 > 0
      || seconds(until: stack.lastStartByHand) ?? 0 > HealthPolicy.minQuiet
  }
}

extension Burst {
  /// Whether a record of any log was written during it.
  fileprivate func covers(_ moment: Moment) -> Bool {
    Moment(first).seconds(since: moment) ?? .infinity <= HealthPolicy.sameEvent
      && moment.seconds(since: Moment(last)) ?? .infinity <= HealthPolicy.sameEvent
  }
}
