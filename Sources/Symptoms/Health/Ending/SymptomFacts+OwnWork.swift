import Findings

/// Errors whose own route, job or task has succeeded since.
extension SymptomFacts {
  var hasOwnWorkSucceeded: Bool {
    if hasEndedWithOutage { return true }
    // The successes of a client are not logged as requests, so its other lines have to tell.
    guard [.peer, .client, .task].contains(work), !hasOpenRequest || log.signsOfLife.isEmpty else {
      return false
    }
    let hasSurvived = !isFatal || successesSince > 0
    if hasSurvived, haveRoutesRecovered || haveRoutesOfClientRecovered { return true }
    if hasRefusedRouteSucceeded { return true }
    guard !symptom.isRequests || isDuringStartup || isFarBack else { return false }
    if isRestartedSince { return hasTaskRecovered }
    guard hasCeased, !isFatalAtEnd, !failsEachDay else { return false }
    return hasInterruptedWorkResumed || hasOwnRequestSucceeded || haveClientsSucceededSinceRepair
      || isLoggedAtEachAttempt && hasTaskRecovered && !isFailedForwarding
  }

  var presentStart: Timestamp? { service.container?.started ?? log.ready?.time }

  /// A full disk may be logged once and stay; work ends it only where the line was repeated.
  private var isLoggedAtEachAttempt: Bool {
    symptom.persistence != .run
      || service.symptoms.contains { other in
        other.failureClass == symptom.failureClass && other.isSeries
      }
  }

  /// Whether a proxy could not pass a request on; that it logs later arrivals shows no answer.
  private var isFailedForwarding: Bool {
    service.isProxy && work == .peer && cadence == nil && WorkSign.request.isIn(symptom.text)
  }

  // MARK: Routes and jobs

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
      // Other work may have failed during the outage by chance.
      if needsOwnRetry {
        guard !isOfDeadPart, !namesJob, !keepsFailing, outage.services.contains(service.name),
          let onset = symptom.group?.lastSeries?.first,
          outage.contains(Moment(onset), of: service.name)
        else { return false }
      }
      // A worker that died of the outage is silent too.
      if isAboutOneSession || ordinarySince >= HealthPolicy.minRepeats && !isFatal { return true }
      let slack = max(OutagePolicy.lead, (cadence?.maxGap ?? 0) * HealthPolicy.margin)
      return symptom.isSeries && seconds(until: outage.last) ?? 0 <= slack
    }
  }

  /// Whether a database has refused or ended a session, which it may call fatal, and goes on without a word.
  private var isAboutOneSession: Bool {
    log.ready != nil && service.activity.requests == 0 && !symptom.hasTrace
      && (symptom.failureClass == .limitReached || symptom.isAboutClient)
  }

  /// Whether its last error failed routes or jobs, and all of them have recovered.
  private var haveRoutesRecovered: Bool {
    guard let error = symptom.group, let history = stack.histories[service.name] else {
      return false
    }
    let routes = service.activity.work(failedBy: error)
    let failures = routes.map(\.failures.count).reduce(0, +)
    let endsWithFailure = routes.flatMap(\.failures.kept).contains { run in
      symptom.last.isBeside(Moment(run.last))
    }
    guard endsWithFailure, failures >= error.count else { return false }
    return routes.allSatisfy { route in history.recovery(of: .named(route.text)) == .recovered }
  }

  /// Whether its last errors came while its own or a client's requests failed, and those have recovered.
  private var haveRoutesOfClientRecovered: Bool {
    guard symptom.kind == .line, !isOfDeadPart else { return false }
    let attempts = symptom.recent.suffix(goesOn ? HealthPolicy.minRepeats : 0) + [symptom.last]
    let onsets = symptom.group?.bursts.kept.map(\.first) ?? []
    return stack.services.contains { client in
      let failures = stack.pastFailures[client.name] ?? []
      // Logs alone do not say who calls whom, so there the failures must begin with the error.
      let beganTogether = failures.contains { run in
        onsets.contains { onset in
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

  /// Whether it came in an answered request, whose route has succeeded without it since.
  private var hasOwnRequestSucceeded: Bool {
    guard let request = ownRequest, request.isSuccess, isLoggedAtEachAttempt else { return false }
    let later = service.activity.lastRequests.successes.count { other in
      other.kind == request.kind && other.record > request.record
    }
    let rate = FailureRate(
      failures: symptom.count, successes: symptom.group?.lastSeries?.successes ?? 0)
    return later >= min(rate.successesNeeded, HealthPolicy.manyRecords)
  }

  /// Whether it came with a refusal, and that route has succeeded since.
  private var hasRefusedRouteSucceeded: Bool {
    guard !goesOn || isRestartedSince, let error = symptom.group else { return false }
    let routes = service.activity.work(refusedWith: error)
    return !routes.isEmpty
      && routes.allSatisfy { route in route.lastSuccess?.record ?? 0 > symptom.last.record }
  }

  /// Whether a server's long series ended at a repair, and its clients have been served since.
  private var haveClientsSucceededSinceRepair: Bool {
    !needsOwnRetry && hasLongSeriesEndedAtRestart && !isRestartedSince
      && servedSince.count >= HealthPolicy.minRepeats
      && symptom.group?.lastSeries?.successes ?? 0 == 0
  }

  // MARK: Work without a name

  /// Whether nothing succeeded while a series of errors lasted, and successes have taken its place.
  private var hasInterruptedWorkResumed: Bool {
    guard cadence != nil, let errors = symptom.group?.lastSeries, errors.successes == 0,
      !isOfDeadPart
    else { return false }
    let isOnlyWork = work != .task || service.activity.unit == .job || !needsOwnRetry
    return isOnlyWork && successesSince >= HealthPolicy.minRepeats
  }

  /// Whether the service's own log shows that the routes, jobs or task of the error have recovered.
  private var hasTaskRecovered: Bool {
    guard let history = stack.histories[service.name] else { return false }
    let restart = isRestartedSince ? presentStart : nil
    let mayBeFault = isError && !symptom.isRoutine || symptom.failureClass == .programBug
    // A client may log only those of its calls that fail.
    let isClient = log.signsOfLife.isEmpty && !service.isServer && !service.declaresPorts
    let isOneOfMany = mayBeFault && work != .peer && service.acceptsRequests && !isClient
    if isRestartedSince, !isOneOfMany, restart == nil || work == .peer || symptom.group == nil {
      return history.lastWorkLine(after: max(symptom.last.record, log.ready?.record ?? 0)) != nil
    }
    let error = work == .peer ? nil : symptom.group
    let routes =
      needsOwnRetry || log.successes.isEmpty
      ? [] : error.map(service.activity.work(failedBy:)) ?? []
    guard routes.isEmpty else {
      return routes.allSatisfy { route in
        history.recovery(of: .named(route.text), since: restart) == .recovered
      }
    }
    var task = error.map { error in history.task(with: error) } ?? FailedTask(symptom)
    task.isOneOfMany = isOneOfMany
    task.isAboutPeer = work == .peer
    task.mayEndAtRepair = endsAtRestart || symptom.last.time == nil
    return history.recovery(of: task, since: restart) == .recovered
  }
}

extension FailedTask {
  /// The task of a complaint about a peer, or of a line without an error group.
  fileprivate init(_ symptom: Symptom) {
    let first = Occurrence(record: symptom.first.record, line: 0, time: symptom.first.time)
    let last = Occurrence(record: symptom.last.record, line: 0, time: symptom.last.time)
    var errors = symptom.group?.lastSeries ?? Burst(first: first, last: last, count: symptom.count)
    errors.last = last
    self.init(message: symptom.text, isBug: false, errors: errors)
  }
}

extension Burst {
  /// Whether a record of any log was written during it.
  func covers(_ moment: Moment) -> Bool {
    Moment(first).seconds(since: moment) ?? .infinity <= HealthPolicy.sameEvent
      && moment.seconds(since: Moment(last)) ?? .infinity <= HealthPolicy.sameEvent
  }
}
