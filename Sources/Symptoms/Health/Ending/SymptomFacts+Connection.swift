import Findings

/// Errors about a connection, which end when that client gets through.
extension SymptomFacts {
  var hasGotThrough: Bool {
    if hasClusterGoneOn { return true }
    // A start that tried again, or only warned, has got through when it is ready.
    if symptom.kind == .line, isBeforeReady, !isFromStartedRun, !isLastingState, !isIncompleteStart,
      !isError || work == .peer || work == .client && !isFailedStatement || isRetried
    {
      return true
    }
    if isClientReplaced { return true }
    guard !isFatal, !hasOpenRequest else { return false }
    switch work {
    case .peer where symptom.isRequests: return haveRequestsGotThrough
    case .peer: return isPeerBack || hasServedSinceConnecting || isOutlasted
    case .client: return hasRefusedClientWorked
    // Silence alone ends no damage, but elections that fail are about connections.
    case .storage:
      return hasStopped && symptom.count >= HealthPolicy.longSeries && !isDuringStartup
        && ordinarySince >= HealthPolicy.minRepeats
    default: return false
    }
  }

  /// A statement that a database has rejected once shows that the connection works.
  private var isFailedStatement: Bool {
    symptom.failureClass == .databaseNotPrepared && symptom.hasTrace && symptom.count == 1
  }

  private var isRetried: Bool {
    WorkSign.retry.isIn(symptom.text) || symptom.isSeries && !symptom.isException
  }

  /// Whether it has ceased for longer than its own gaps explain, by time or else by records.
  var hasCeased: Bool {
    // Many programs put a time on their errors only.
    let lastWork = log.work ?? log.successes.last
    if service.isLogOnly, service.endsWithWork, lastWork?.time == nil {
      let usualRecords = Int(HealthPolicy.quietGaps) * (cadence?.recordGap ?? 0)
      return recordsSince >= max(HealthPolicy.lastRecords, usualRecords)
    }
    return !goesOn && secondsSince ?? .infinity >= HealthPolicy.minQuiet
  }

  /// A long series would have gone on after a restart if its client still failed.
  var hasLongSeriesEndedAtRestart: Bool {
    guard hasStopped, endsAtRestart, symptom.count >= HealthPolicy.longSeries,
      service.isRunning || isBeforeReady
    else { return false }
    guard isRestartedSince else { return !isFatal }
    let pause = seconds(until: service.container?.finished ?? presentStart) ?? 0
    return pause <= (cadence?.maxGap ?? 0) * HealthPolicy.margin + HealthPolicy.minQuiet
  }

  // MARK: The client's own errors

  /// Whether the peer has started since, and the program has gone on without the complaint.
  private var isPeerBack: Bool {
    let isServerReady = service.dependencies.contains { server in
      seconds(until: stack.readyTimes[server]) ?? 0 > 0
    }
    let hasPeerStarted = isBeforePeerReady || isServerReady || (hasStopped && endsAtRestart)
    let previous = symptom.recent.dropLast().last ?? symptom.first
    let linesInLastGap = service.ordinaryRecords(after: previous.record) - ordinarySince
    let hasComplaintStopped =
      !goesOn || ordinarySince > Int(HealthPolicy.quietGaps) * linesInLastGap
    let isKnownToRun =
      !endsLogWithTrace
      && (service.isProbed || cadence == nil && service.isRunning || hasLongSeriesEndedAtRestart)
    let hasGoneOn =
      isKnownToRun || ordinarySince >= (isServerReady && hasStopped ? 1 : HealthPolicy.minRepeats)
    return hasPeerStarted && hasComplaintStopped && hasGoneOn
  }

  /// Requests say nothing about the connection of a job, or of code that has raised an exception.
  private var hasServedSinceConnecting: Bool {
    guard !needsOwnRetry else { return false }
    if isBeforeLastStart, successesSince >= HealthPolicy.minRepeats { return true }
    return hasCeased && successesSince > 0 || areClientsServedSince
  }

  /// Whether the program now fails for another reason, and so has got past its peer.
  private var isOutlasted: Bool {
    guard service.isExcerpt, !goesOn else { return false }
    return service.symptoms.contains { other in
      other.level >= .error && !other.isRoutine
        && other.count(after: symptom.last.record) >= HealthPolicy.minRepeats
        && other.last.seconds(since: symptom.last) ?? 0 >= HealthPolicy.minQuiet
    }
  }

  /// The errors of a gateway, or of a client that logs only its failed requests.
  private var haveRequestsGotThrough: Bool {
    if hasLongSeriesEndedAtRestart { return true }
    guard log.successes.isEmpty else {
      return isBeforeLastStart && successesSince >= HealthPolicy.minRepeats
        || (isDuringStartup || isFarBack) && hasCeased && successesSince > 0
    }
    guard log.end.time != nil else { return !service.hasServed && stack.servesAgain }
    return secondsOfRelatedWork > 0 && (cadence == nil || (hasStopped && endsAtRestart))
  }

  // MARK: A server's errors about its client

  /// Whether the client that a server rejected has been started anew, and not rejected again.
  var isClientReplaced: Bool {
    guard work == .client, !goesOn else { return false }
    if seconds(until: stack.crashedClientStarts[service.name]) ?? 0 > 0 { return true }
    guard service.isRunning, !needsOwnRetry else { return false }
    if cadence != nil { return endsAtRestart && !isFatal }
    guard service.rejectsUnknownClient(with: symptom) else { return false }
    return seconds(until: stack.lastReplacement) ?? 0 > 0
      || seconds(until: stack.lastStartByHand) ?? 0 > HealthPolicy.minQuiet
  }

  /// Whether the refusals have stopped, and the clients have worked since.
  private var hasRefusedClientWorked: Bool {
    guard !needsOwnRetry, !hasRefusedIdleClient else { return false }
    if hasCeased && successesSince > 0 || areClientsServedSince { return true }
    let clients = counterparts
    return !clients.isEmpty && !symptom.isException && !isDue(symptom)
      && clients.allSatisfy { client, error in
        let lastTask = stack.histories[client.name]?.lastWorkLine(after: error.last.record)
        let lastWork = client.log.successes.last ?? lastTask
        let wrapsMessage = error.isException || error.text.count > symptom.text.count
        return wrapsMessage && lastWork?.seconds(since: symptom.last) ?? 0 > HealthPolicy.minQuiet
      }
  }

  // MARK: The work of other services

  /// Whether it has stopped, and the service's clients have succeeded since.
  ///
  /// Logs alone do not name the clients, and a worker that died is quiet too. So there the program
  /// must have survived the error, and the error must have ended at a repair.
  private var areClientsServedSince: Bool {
    guard !service.isRunning else {
      return !goesOn && servedSince.max() ?? 0 > HealthPolicy.minQuiet
    }
    let hasSurvived =
      work == .client
      ? log.ready != nil && !symptom.isException
      : log.lastServerError?.record == symptom.last.record
    // The bound also leaves out logs whose clocks are in different time zones.
    let repairs = [stack.lastStart, stack.endOfFailedRequests].compactMap(seconds(until:))
    return hasSurvived
      && repairs.contains(where: (-HealthPolicy.sameEvent...HealthPolicy.maxLoopRun).contains)
      && secondsOfRelatedWork
        >= max(HealthPolicy.minQuiet, (cadence?.maxGap ?? 0) * HealthPolicy.quietGaps)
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

  /// Whether it came in a cluster while a node started, and the cluster's clients have been served since.
  ///
  /// Nodes word a missing peer in countless ways, and their clients repeat those words.
  var hasClusterGoneOn: Bool {
    guard symptom.kind == .line, !isFatal, !isBeforeReady, !isAboutStoredData else { return false }
    if !symptom.isSeries, stack.passingAnswers.contains(where: symptom.text.contains) {
      return true
    }
    let served = servedSince
    let aroundStart = -HealthPolicy.startPeriod...HealthPolicy.repairDelay
    guard service.cluster != nil, isError || symptom.isAboutPeer,
      served.count >= HealthPolicy.minRepeats, let silence = served.max(),
      silence >= HealthPolicy.minQuiet,
      stack.starts.compactMap(seconds(until:)).contains(where: aroundStart.contains)
    else { return false }
    if stack.pastFailures.values.joined().contains(where: { $0.covers(symptom.last) }) {
      return served.count >= HealthPolicy.longSeries
    }
    guard !isStored, !symptom.isKnownFault, !symptom.isException else { return false }
    let isOncePerRun = symptom.recent.count(where: runs.isInPresentRun) == 1
    return isOncePerRun || silence >= (cadence?.maxGap ?? 0) * HealthPolicy.quietGaps
  }
}
