package import Findings

/// The outages of a stack, past and present, and what they say about the symptoms of its services.
package struct StackOutages {
  private var all: [Outage] = []
  /// How many the user accepts.
  package private(set) var ignored: Int = 0
  private let rules: any LineInterpreter

  /// Finds and explains the outages of work, apart from those that the user accepts.
  package init(
    _ services: [ServiceTimeline], rules: any LineInterpreter, now: Timestamp?,
    isIgnored: (Outage) -> Bool
  ) {
    self.rules = rules
    all = explained(OutagePeriods(services: services).ofWork(rules, now: now), services)
    ignored = all.count(where: isIgnored)
    all.removeAll(where: isIgnored)
  }

  private func explained(_ periods: [Outage], _ services: [ServiceTimeline]) -> [Outage] {
    periods.map { period in
      let onset = OutageOnset(period, among: all + periods, services, rules)
      var outage = RootTable.explained(onset)
      if outage.status == .over, outage.kind == .failed, Self.isInterruption(outage, onset) {
        outage.status = .interruption
      }
      return outage
    }
  }

  /// Whether something started at its end, and it took no longer than such a start does.
  private static func isInterruption(_ outage: Outage, _ onset: OutageOnset) -> Bool {
    guard let seconds = outage.failures.seconds, !onset.restarted.isEmpty,
      onset.lines.allSatisfy({ $0.passesOn || onset.isStopping($0.service) }),
      !onset.ended.contains(where: \.hasCrashedOnce)
    else { return false }
    let start = onset.services.compactMap(\.log.start).min()
    let age = start.flatMap { outage.last?.seconds(since: $0) } ?? .infinity
    let isFirstStart =
      outage.failures.first.successes == 0 && age <= OutagePolicy.maxFirstStart
      && onset.restarted.contains { onset.isFirstRun(of: $0) }
    return isFirstStart || outage.countsRequests && seconds <= OutagePolicy.maxInterruption
  }

  /// The timelines, with what the outages show about their symptoms and connections.
  package func applied(to services: [ServiceTimeline], now: Timestamp?) -> [ServiceTimeline] {
    var services = services
    for outage in all where outage.status != .ongoing {
      for index in services.indices { services[index].markEnded(by: outage) }
    }
    let end = services.compactMap(\.log.end.time).max()
    for index in services.indices { services[index].endLoop(among: all, end: end) }
    let ongoing = all.filter { $0.status == .ongoing }
    guard !ongoing.isEmpty else { return services }
    for outage in ongoing where !outage.isOfWaiting {
      guard let front = services.firstIndex(where: { $0.name == outage.front }) else { continue }
      services[front].addIntermittentFailures(of: outage)
    }
    // What began with an outage is a fault only while the requests fail.
    let states = ServiceStates(services, now: now).services
    for outage in ongoing where outage.isOfWaiting || states[outage.front]?.status.state == .failing
    {
      for index in services.indices { services[index].takePart(in: outage) }
    }
    return services
  }

  /// Completes the list once the health of the services is known.
  ///
  /// An outage in which no incident takes part is over. Errors that have ended are outages too,
  /// where no requests show them.
  func concluded(_ services: [ServiceTimeline], _ health: StackHealth) -> [Outage] {
    var result = all
    for (index, outage) in all.enumerated() where outage.status == .ongoing {
      guard health.services[outage.front]?.incident == nil else { continue }
      result[index].status = .over
      let routes = services.first { $0.name == outage.front }?.activity.routes ?? []
      result[index].isRouteUntried = routes.contains {
        $0.text == outage.route && $0.openFailures != nil
      }
    }
    let errors = OutagePeriods(services: services).ofErrors(
      { service, burst in
        health.services[service.name].map { Self.isEnded(burst, service, $0) } ?? false
      },
      besides: all)
    return (result + explained(errors, services))
      .sorted { $0.first?.nanoseconds ?? .max < $1.first?.nanoseconds ?? .max }
  }

  /// Whether a burst of errors belongs to a symptom from which its service has recovered.
  private static func isEnded(_ burst: Burst, _ service: ServiceTimeline, _ health: ServiceHealth)
    -> Bool
  {
    guard health.status.state == .recovered, health.pastTrouble?.wasCrash == false else {
      return false
    }
    return zip(service.symptoms, health.symptoms).contains { symptom, decision in
      decision.status == .past && symptom.level >= .error
        && symptom.first.record <= burst.last.record && burst.last.record <= symptom.last.record
    }
  }

  /// When a service started after the stack had begun: deployments and restarts.
  package func laterStarts(of service: ServiceTimeline, since begin: Timestamp) -> [Timestamp] {
    OutageOnset.starts(of: service, rules).compactMap(\.last.time)
      .filter { $0.seconds(since: begin) > HealthPolicy.repairDelay }.sorted()
  }
}

extension OutageOnset {
  /// A server that is stopped logs errors about the sessions that it ends.
  fileprivate func isStopping(_ service: ServiceTimeline) -> Bool {
    restarted.contains { $0.name == service.name }
      && lines.allSatisfy {
        $0.service.name != service.name || $0.burst.seconds ?? 0 <= HealthPolicy.sameEvent
      }
  }

  /// Whether a service's log began before the failures, so that no repair has replaced it.
  fileprivate func isFirstRun(of service: ServiceTimeline) -> Bool {
    let delay = outage.first.flatMap { service.log.start?.seconds(since: $0) } ?? .infinity
    return delay <= OutagePolicy.lead && service.container?.finished == nil
  }
}

extension ServiceTimeline {
  fileprivate var hasCrashedOnce: Bool {
    container?.pastCrashes.isEmpty == false || log.starts >= HealthPolicy.minLoopStarts
  }

  /// Marks the symptoms that ended with an outage whose requests succeed again.
  fileprivate mutating func markEnded(by outage: Outage) {
    for (index, symptom) in symptoms.enumerated() where hasEnded(symptom, with: outage) {
      symptoms[index].endedWithOutage = true
    }
  }

  /// Whether a symptom ended with the outage.
  ///
  /// A worker that died of the outage is silent too. So the service must have logged since, or have
  /// repeated its error for as long as the requests failed.
  private func hasEnded(_ symptom: Symptom, with outage: Outage) -> Bool {
    guard isWithin(symptom.last, outage), symptom.kind != .gaveUp, symptom.kind != .refusedRequests,
      symptom.kind == .line || !outage.isOfWaiting
    else { return false }
    let secondsBeforeEnd = Moment(outage.failures.last).seconds(since: symptom.last) ?? 0
    let usualGap = Cadence(symptom)?.maxGap ?? 0
    let lastedToEnd =
      symptom.count >= HealthPolicy.minRepeats
      && secondsBeforeEnd <= max(OutagePolicy.lead, usualGap * HealthPolicy.margin)
    let hasGoneOn = ordinaryRecords(after: symptom.last.record) >= HealthPolicy.minRepeats
    return lastedToEnd || hasGoneOn && symptom.level < .fatal
  }

  /// Without times, only a line of the front's own log can be placed.
  private func isWithin(_ moment: Moment, _ outage: Outage) -> Bool {
    guard outage.first == nil else {
      return outage.overlaps(moment.time, nil, within: HealthPolicy.minQuiet)
    }
    return name == outage.front && outage.failures.first.record <= moment.record
      && moment.record <= outage.failures.last.record
  }

  /// Ends a restart loop that only the log shows, if its last start ended the only outage that it caused.
  ///
  /// A program that crashes every few minutes serves between its crashes too.
  fileprivate mutating func endLoop(among outages: [Outage], end: Timestamp?) {
    let own = outages.filter { $0.restarted.contains(name) }
    guard isLogOnly, log.loopStarts != nil, own.count == 1, let outage = own.first,
      outage.status != .ongoing, let ready = log.ready?.time,
      outage.overlaps(ready, nil, within: OutagePolicy.lead),
      let quiet = end?.seconds(since: ready),
      quiet > max(HealthPolicy.maxRetryGap, outage.failures.seconds ?? 0)
    else { return }
    log.loopStarts = nil
  }

  /// Adds the failed requests of a route that also succeeds, which no run of failures shows.
  fileprivate mutating func addIntermittentFailures(of outage: Outage) {
    guard OutagePeriods.isIntermittent(outage, in: activity),
      outage.failures.count >= HealthPolicy.longSeries,
      let request = activity.lastRequests.lastFailure
    else { return }
    let failures = outage.failures
    var symptom = Symptom(
      .error, request.text, count: failures.count,
      first: Moment(failures.first), last: Moment(failures.last))
    symptom.kind = .failedRequests
    // The indexes of the other symptoms must stay, so a shorter run is replaced in its place.
    if let index = symptoms.firstIndex(where: { $0.kind == .failedRequests }) {
      symptoms[index] = symptom
    } else {
      symptoms.append(symptom)
    }
  }

  /// Joins an open outage that it shows or causes, and marks the line that shows the cause.
  fileprivate mutating func takePart(in outage: Outage) {
    if name == outage.root || outage.affected.contains(name) {
      self.outage = self.outage ?? outage
      let behind = [outage.root] + (name == outage.front ? [outage.line?.service] : [])
      dependencies.formUnion(behind.compactMap { $0 }.filter { $0 != name })
    }
    guard let line = outage.line, line.service == name, name != outage.front, !outage.isOfWaiting
    else { return }
    for (index, symptom) in symptoms.enumerated() where symptom.text == line.evidence.text {
      let silence = symptom.last.time.flatMap { outage.last?.seconds(since: $0) } ?? 0
      if symptom.count >= HealthPolicy.minRepeats, silence <= OutagePolicy.lead {
        symptoms[index].beganWithOutage = true
      }
    }
  }

  /// Whether an open outage makes it fail, although it may log no error.
  ///
  /// That clients cannot reach a server says nothing against it, if it runs or has started since.
  var failsByOutage: Bool {
    guard let outage, !outage.isOfWaiting else { return outage != nil }
    let isReached = outage.line?.failureClass?.isAboutPeer == false && outage.basis == .named
    return name == outage.root && [.named, .ended].contains(outage.basis)
      && !outage.restarted.contains(name)
      && (isReached || isLogOnly && outage.failures.first.successes > 0)
  }
}
