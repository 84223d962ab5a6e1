import Findings

/// Tells strong evidence from other error lines; only its own recovery clears strong evidence.
///
/// Crashes, health checks and failing routes are strong too, and have rows of their own.
extension SymptomFacts {
  enum StrongEvidence {
    /// An exception with an application frame, after start-up.
    case exception
    /// A job that logs an error at each scheduled run.
    case failingJob
    /// A login that one service of the stack keeps refusing to another.
    case refusedLogin
  }

  func classifyStrength() -> StrongEvidence? {
    guard symptom.kind == .line, isError, !hasCrashed, [.task, .peer, .client].contains(work) else {
      return nil
    }
    if isRefusedLoginWithinStack { return .refusedLogin }
    guard let group = symptom.group, !symptom.concernsRefusedRequest,
      service.isRunning || service.isLogOnly, service.cluster == nil
    else { return nil }
    let isFailingJob = isScheduled && symptom.hasLevel && !symptom.isRoutine && namesJob
    guard group.error.frame != nil || isFailingJob, !isJudgedWithRequests(group), !isOfStartup,
      !isDuringShutdown, !WorkSign.hangUp.isIn(group.error.message) || namesJob,
      stack.histories[service.name]?.isStray(group, ofServer: service.acceptsRequests) != true
    else { return nil }
    return group.error.frame == nil ? .failingJob : .exception
  }

  /// Whether strong evidence still occurs, and is more than an occasional accident.
  var keepsFailing: Bool {
    guard strongEvidence != .refusedLogin else { return true }
    return goesOn && !isRestartedSince && !isAccidental
  }

  /// Whether strong evidence that does not continue is old enough to be only listed.
  var hasExpired: Bool {
    // The log of an earlier run may have local times, which would make its successor look hours old.
    guard service.isRunning || ordinarySince > 0 || recordsSince >= HealthPolicy.lastRecords else {
      return false
    }
    guard !isOld else { return true }
    guard isAccidental, !namesJob else { return false }
    // The log does not name the route of the exception, so any of these may have been a retry.
    let laterWork = max(successesSince, ordinarySince, servedSince.count)
    return laterWork >= HealthPolicy.manyRecords
      && secondsSince ?? .infinity >= HealthPolicy.freshTime
  }

  /// Whether it comes at a fixed interval, as from a timer.
  var isScheduled: Bool {
    guard let mean = cadence?.meanGap, let longest = cadence?.maxGap else { return false }
    return mean >= HealthPolicy.minQuiet && longest <= mean * HealthPolicy.scheduleTolerance
  }

  var namesJob: Bool {
    guard let error = symptom.group?.error else { return false }
    return (error.type == nil ? [error.message] + error.outer : error.outer).contains(
      where: WorkSign.job.isIn)
  }

  /// Whether it is a single error, or comes rarely and at no fixed interval.
  private var isAccidental: Bool {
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
    guard !namesJob, !isScheduled, let request = activity.request(endingAfter: group.last) else {
      return false
    }
    return request.record <= group.last.record + 1
      && seconds(from: group.last.time, to: request.time) ?? 0 < HealthPolicy.sameRequest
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
