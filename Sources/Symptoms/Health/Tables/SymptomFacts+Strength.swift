import Findings

/// Tells the errors of a particular piece of work from other error lines.
extension SymptomFacts {
  /// Whether it is an exception of the application, a job's error, or a login that the stack refuses to itself.
  func isOfOwnWork() -> Bool {
    guard symptom.kind == .line, isError, !hasCrashed, [.task, .peer, .client].contains(work) else {
      return false
    }
    if isRefusedLoginWithinStack || isOfDeadPart { return true }
    guard let group = symptom.group, !symptom.concernsRefusedRequest,
      service.isRunning || service.isLogOnly, service.cluster == nil
    else { return false }
    let isFailingJob = symptom.hasLevel && !symptom.isRoutine && namesJob
    return (group.error.frame != nil || isFailingJob) && !isJudgedWithRequests(group)
      && !isOfStartup && (!WorkSign.hangUp.isIn(group.error.message) || namesJob)
      && stack.histories[service.name]?.isStray(group, ofServer: service.acceptsRequests) != true
  }

  /// Whether such an error still occurs, and is more than an occasional accident.
  var keepsFailing: Bool {
    guard needsOwnRetry else { return false }
    return isRefusedLoginWithinStack || goesOn && !isRestartedSince && !isAccidental && !isHandled
  }

  /// Whether it says that a thread or a worker has ended, which nothing else in the log need show.
  var isOfDeadPart: Bool {
    guard isError, symptom.kind == .line, !symptom.isRoutine, !symptom.isSeries else {
      return false
    }
    return ([symptom.text] + (symptom.group?.error.outer ?? [])).contains(
      where: WorkSign.deadPart.isIn)
  }

  /// Whether it comes at a fixed interval, as from a timer.
  var isScheduled: Bool {
    guard let mean = cadence?.meanGap, let longest = cadence?.maxGap else { return false }
    return mean >= HealthPolicy.minQuiet && longest <= mean * HealthPolicy.scheduleTolerance
  }

  var namesJob: Bool {
    guard let error = symptom.group?.error else { return false }
    return (error.type == nil ? [error.message] + error.outer : error.outer).contains { text in
      WorkSign.job.isIn(text) || WorkSign.jobName.isIn(text)
    }
  }

  /// Whether it is a single error, or comes rarely and at no fixed interval.
  var isAccidental: Bool {
    guard let cadence, let errors = symptom.group?.lastSeries else { return true }
    guard !isScheduled else { return false }
    if cadence.isResumed || cadence.meanGap ?? 0 > HealthPolicy.rareGap { return true }
    let between = errors.last.record - errors.first.record + 1 - errors.count
    return !namesJob && FailureRate(failures: errors.count, successes: between).isStray
  }

  /// Whether it ended with the first seconds of a program that may log no ready line.
  private var isOfStartup: Bool {
    guard isDuringStartup, !goesOn else { return false }
    let hadStarted = log.ready != nil || log.successes.first?.record ?? .max < symptom.last.record
    // A saved log may begin at any moment of a run.
    return work == .peer && !(hadStarted && cameAfterItsServers)
      || (!hadStarted && !namesJob && service.container != nil)
  }

  /// Whether a running server has failed at a peer that was ready by then, which is no race of two starts.
  private var cameAfterItsServers: Bool {
    let servers = service.servers(missedBy: symptom)
    guard service.isRunning, service.acceptsRequests, !servers.isEmpty else { return false }
    return servers.allSatisfy { server in
      seconds(from: stack.readyTimes[server], to: symptom.first.time) ?? 0
        > HealthPolicy.sameAttempt
    }
  }

  /// Whether its errors belong to logged requests or jobs, whose outcomes say more.
  private func isJudgedWithRequests(_ group: ErrorGroup) -> Bool {
    let activity = service.activity
    // The error of a timer may lie beside a failed request by chance.
    if 2 * activity.failures.count >= group.count, !activity.work(failedBy: group).isEmpty {
      return true
    }
    return ownRequest != nil
  }

  /// The request in which it last came.
  var ownRequest: Activity.Request? {
    guard !namesJob, !isScheduled, !isOfDeadPart, let last = symptom.group?.last,
      let request = service.activity.request(endingAfter: last), request.record <= last.record + 1,
      seconds(from: last.time, to: request.time) ?? 0 < HealthPolicy.sameRequest
    else { return nil }
    return request
  }

  // MARK: Errors that a client and its server both log

  /// The errors of the same class that other services logged at the same moments.
  var counterparts: [(service: ServiceTimeline, symptom: Symptom)] {
    guard symptom.failureClass?.isAboutClient == true else { return [] }
    return stack.services.filter { other in other.name != service.name }.compactMap { other in
      let same = other.symptoms.first { error in
        error.failureClass == symptom.failureClass && error.level >= .error
          && (error.accompanies(symptom.last) || symptom.accompanies(error.last))
      }
      return same.map { error in (other, error) }
    }
  }

  private var isRefusedLoginWithinStack: Bool {
    guard symptom.failureClass == .wrongCredentials, !isRestartedSince, isDue(symptom) else {
      return false
    }
    return !symptom.peers.isEmpty && !isBeforePeerReady
      || counterparts.contains { other in isDue(other.symptom) }
  }

  /// Whether the next error of a series is not overdue yet; an idle server's log shows no time passing.
  func isDue(_ error: Symptom) -> Bool {
    let present = [stack.now, stack.end].compactMap(\.self).max()
    guard let cadence = Cadence(error), !cadence.isResumed, let gap = cadence.maxGap,
      let silence = seconds(from: error.last.time, to: present)
    else { return false }
    return silence < max(HealthPolicy.minQuiet, gap * HealthPolicy.margin)
  }
}

extension Symptom {
  /// Whether one of its last occurrences has the time of a record in another log.
  fileprivate func accompanies(_ other: Moment) -> Bool {
    (recent.suffix(HealthPolicy.minRepeats) + [last]).contains { own in
      abs(own.seconds(since: other) ?? .infinity) <= HealthPolicy.sameEvent
    }
  }
}
