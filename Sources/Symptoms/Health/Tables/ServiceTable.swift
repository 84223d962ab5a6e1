import Findings

/// Decides the state of a service from its container and the statuses of its symptoms.
///
/// The comment above each row gives a case that it is for.
enum ServiceTable {
  typealias ServiceRow = Row<ServiceFacts, Outcome>

  /// A state, and the function that describes its reason.
  typealias Outcome = (state: ServiceStatus.State, reason: @Sendable (ServiceFacts) -> Reason)

  static let rows: [ServiceRow] = [
    // `x-logtriage: {ignore: [container/crashes]}` on a crashed job.
    Row("accepted", (.unknown, Reason.accepted)) { $0.timeline.isAccepted },
    // `Bind for 0.0.0.0:15048 failed: port is already allocated`.
    Row(.startFailed, (.failing, Reason.startFailed)) { $0.startError != nil },
    // An application exits while its database starts, and its restart policy starts it again.
    Row("restarts-until-server", (.starting, Reason.awaitingServer)) { facts in
      facts.hasCrashed && !facts.awaitedServers.isEmpty
    },
    // PostgreSQL on data of another major version: 8 restarts, exit status 1.
    Row(.crashLoop, (.failing, Reason.crashLoop)) { $0.hasCrashed && $0.isLooping },
    // Node runs out of heap, exits with 139 and is not restarted.
    Row(.crashed, (.failing, Reason.crashed)) { $0.hasCrashed },
    // The one-shot service that creates a bucket has exited with 0.
    Row("job-done", (.completed, Reason.completed)) { $0.timeline.isFinishedJob },
    // A stopped container of a profile that is not in use.
    Row("left-over", (.unknown, Reason.stopped)) { $0.isDown && !$0.timeline.isWanted },
    // An `ImportError` at each start, and then Ctrl-C on `docker compose up`.
    Row("failed-until-stop", (.failing, Reason.symptom)) { facts in
      facts.stack.failingBeforeStop.contains(facts.timeline.name)
    },
    // The cache that the same Ctrl-C has stopped.
    Row("stopped-with-stack", (.unknown, Reason.stopped)) { facts in
      facts.container?.phase == .exited && !facts.stack.failingBeforeStop.isEmpty
    },
    // `docker stop` on a node of an etcd cluster.
    Row(.notRunning, (.stopped, Reason.stopped)) { $0.isDown },
    // An entry point has logged `Waiting for postgres...`, and a minute later nothing listens.
    Row("never-started", (.failing, Reason.waiting)) { $0.startWait?.progress == .overdue },
    // The health check runs `curl`, which the image lacks.
    Row("health-check-fails", (.failing, Reason.probe)) { $0.container?.probe == .failing },
    // Weaviate's API reports read-only shards.
    Row("fault-reported", (.failing, Reason.fault)) { !$0.timeline.faults.isEmpty },
    // Each checkout takes 18 s in place of half a second.
    Row(.inOutage, (.failing, Reason.outage)) { facts in
      facts.waitingWork != nil
        && !(facts.failsAtWork && facts.symptoms(.current).contains { $0.level >= .error })
    },
    // nginx has logged 36 failed requests, and no later success.
    Row("errors-go-on", (.failing, Reason.symptom)) { $0.failsAtWork },
    // The health check passes now, but turns unhealthy every minute.
    Row("health-check-flaps", (.failing, Reason.flappingProbe)) { facts in
      facts.container?.isFlapping(at: facts.stack.now) == true && !facts.isDependencyBack
    },
    // A server's saved log ends with `Waiting for the cache...`, and the cache is ready.
    Row("ends-with-wait", (.suspect, Reason.waiting)) { $0.startWait?.progress == .doubtful },
    // Twenty refused connections, and since then only lines about memory.
    Row(.onlyOtherWork, (.suspect, Reason.symptom)) { $0.hasOnlyOtherWorkSince },
    // An excerpt ends with `panic: runtime error: index out of range`.
    Row("errors-unresolved", (.suspect, Reason.symptom)) { $0.has(.current, .unconfirmed) },
    // The last error precedes a restart, and no request has come since.
    Row("not-retried", (.recovering, Reason.notRetried)) { $0.has(.awaitingRetry) },
    // An entry point has waited for its database for three seconds.
    Row("still-waiting", (.starting, Reason.waiting)) { $0.startWait != nil },
    // The engine reports `health: starting`.
    Row("check-pending", (.starting, Reason.starting)) { $0.container?.probe == .starting },
    // A program died 30 seconds after each start, and was recreated 10 seconds ago.
    Row("just-restarted", (.starting, Reason.justRestarted)) { $0.runs.isOnTrial },
    // An application applies its migrations, and does not listen yet.
    Row("still-starting", (.starting, Reason.preparing)) { $0.isBusyStarting },
    // Tomcat has run for eight seconds, and has no listening socket.
    Row("port-not-open", (.starting, Reason.opening)) { $0.runStart ?? .young != .young },
    // HAProxy has marked that Tomcat as down.
    Row("awaits-server", (.starting, Reason.awaitingServer)) { !$0.awaitedServers.isEmpty },
    // `docker compose up -d` has returned a second ago.
    Row("just-started", (.starting, Reason.justStarted)) { $0.runStart == .young },
    // In pasted logs, a development server exits with 0 because its standard input is closed.
    Row(.exitedAlone, (.unknown, Reason.exitedAlone)) { $0.hasExitedAlone },
    // A server has had five requests, and has answered each with 404.
    Row(.neverServed, (.unknown, Reason.neverServed)) { $0.timeline.hasOnlyRefused },
    // `logging: {driver: none}` on a service without a health check.
    Row(.logUnread, (.unknown, Reason.logUnread)) { facts in
      facts.timeline.isLogUnread && facts.timeline.isRunning && !facts.timeline.isProbed
    },
    // `ERROR could not save invoice`, among pages that are served.
    Row(.loggedErrors, (.healthy, Reason.otherError)) { $0.works && $0.otherError != nil },
    // A database logged 16 refused logins, and none since the repair.
    Row("works-again", (.recovered, Reason.recovered)) { $0.works && $0.pastTrouble != nil },
    // The container runs, or the log has `Ready to accept connections`.
    Row("works", (.healthy, Reason.healthy)) { $0.works },
  ]

  /// A log without an error, a ready line or a request, and no engine data.
  static let otherwise: ServiceRow = Row(.noSign, (.unknown, Reason.unknown)) { _ in true }

  static func row(for facts: ServiceFacts) -> ServiceRow {
    rows.first { $0.holds(facts) } ?? otherwise
  }
}

/// The conditions of the service table, for one service.
struct ServiceFacts {
  let timeline: ServiceTimeline
  let stack: StackActivity
  let hasCrashed: Bool
  /// One for each symptom of the timeline.
  let symptomFacts: [SymptomFacts]
  let decisions: [SymptomDecision]

  var container: ContainerTimeline? { timeline.container }

  var runs: ServiceRuns { ServiceRuns(timeline, at: stack.now) }

  /// The open period in which its work is slow, stands still, is abandoned or has lost its route.
  var waitingWork: Outage? {
    stack.outages.first { outage in
      outage.status == .ongoing && outage.isSilent && outage.services.contains(timeline.name)
    }
  }

  var startWait: StartWait? { stack.startWaits[timeline.name] }

  var runStart: RunStart? { stack.runStarts[timeline.name] }

  /// The starting servers to which it could not connect yet.
  var awaitedServers: [String] {
    let waiting = zip(symptomFacts, decisions).filter { _, decision in decision.awaitsServer }
    return Set(waiting.flatMap { facts, _ in facts.awaitedServers }).sorted()
  }

  /// Nil once it has finished starting; `state` is what its row has decided.
  func startPhase(in state: ServiceStatus.State) -> ServiceHealth.StartPhase? {
    if case .opening = runStart { return .opening }
    if !awaitedServers.isEmpty { return .waitingForServer }
    let isPreparing =
      startWait != nil || container?.probe == .starting || runs.isOnTrial || isBusyStarting
    if state == .starting, isPreparing, timeline.startSigns != nil { return .preparing }
    return runStart == nil ? nil : .young
  }

  /// Whether a service that it needs has started since its health check last turned unhealthy.
  var isDependencyBack: Bool {
    guard let turn = container?.unhealthyPeriods?.last?.lowerBound else { return false }
    return stack.services.contains { server in
      timeline.dependencies.contains(server.name) && server.container?.started ?? turn > turn
    }
  }

  var startError: String? {
    if case .startFailed(let error) = container?.phase { error } else { nil }
  }

  var isLooping: Bool { container.map { $0.phase != .exited } ?? (timeline.log.loopStarts != nil) }

  /// Whether an exit, the engine or an error shows that its runs have crashed; starts alone do not.
  var hasEvidenceOfCrash: Bool {
    container != nil || timeline.activity.ends.contains { end in end.isCrash || end.isRestarting }
      || timeline.symptoms.contains { symptom in symptom.mayMatter && symptom.count > 1 }
      || timeline.log.exitCode != nil
  }

  var restarts: Int { max(container?.restarts ?? 0, (timeline.log.loopStarts ?? 1) - 1) }

  /// Whether it does not run; Ctrl-C ends many logs, so there a stop counts only if a client fails.
  var isDown: Bool {
    container.map { $0.phase != .running }
      ?? (endsWithStop && stack.unreached.contains(timeline.name))
  }

  var endsWithStop: Bool {
    timeline.isLogOnly && timeline.log.endsWithStop && timeline.log.ready != nil
  }

  /// Whether it has exited without logging a shutdown, and no other server has stopped with it.
  var hasExitedAlone: Bool {
    guard endsWithStop, stack.stopRequests[timeline.name] == nil else { return false }
    let others = stack.services.filter { other in
      other.name != timeline.name && other.log.ready != nil
    }
    return !others.isEmpty && !others.contains(where: \.log.endsWithStop)
  }

  func symptoms(_ statuses: SymptomStatus...) -> [Symptom] {
    zip(timeline.symptoms, decisions).filter { statuses.contains($1.status) }.map(\.0)
  }

  func has(_ statuses: SymptomStatus...) -> Bool {
    decisions.contains { statuses.contains($0.status) }
  }

  /// Whether its errors have stopped, and nothing shows that their work was tried again.
  var hasOnlyOtherWorkSince: Bool {
    guard !has(.current) else { return false }
    return decisions.contains { decision in decision.weight == .notTriedAgain }
  }

  /// The most frequent error line that is no fault by itself, and has not ended.
  ///
  /// A finding only sums up such lines, and the line above an exception is a part of that.
  var otherError: Symptom? {
    let exceptions = timeline.symptoms.filter(\.hasTrace)
    return zip(timeline.symptoms, decisions).filter { symptom, decision in
      decision.weight == .otherError && !symptom.isSummary
        && !exceptions.contains { exception in
          exception.count == symptom.count && exception.last.record == symptom.last.record + 1
        }
    }.map(\.0).max { left, right in left.count < right.count }
  }

  /// Whether work fails, the program ends in an exception, or it runs and logs severe errors.
  ///
  /// Other lines prove nothing: many working programs log the same error for years.
  var failsAtWork: Bool {
    zip(symptomFacts, decisions).contains { facts, decision in
      let symptom = facts.symptom
      guard decision.status == .current else {
        let hasDied = symptom.kind == .gaveUp && !timeline.hasServed
        return decision.status == .unconfirmed
          && (hasDied || (seemsToHaveDied(of: facts) && facts.isStuck))
      }
      let isSevere =
        symptom.count >= HealthPolicy.minRepeats || facts.isFatal
        || symptom.rejectsSetting
      if facts.needsOwnRetry || facts.hasOpenRequest { return true }
      if timeline.isRunning, facts.endsLogWithTrace { return true }
      return symptom.kind != .line || isSevere && timeline.isRunning || facts.failsEachDay
        || seemsToHaveDied(of: facts)
    }
  }

  /// Whether an exception or a fatal line was the last thing that the program did.
  private func seemsToHaveDied(of facts: SymptomFacts) -> Bool {
    guard facts.isError, facts.isWithoutWorkSince, !timeline.endsWithWork else { return false }
    let symptom = facts.symptom
    let goesOnLogging = timeline.symptoms.contains { other in
      other.isOnlyWorded && other.count(after: symptom.last.record) >= HealthPolicy.lastRecords
    }
    let isFatalToProgram = facts.isFatal && !symptom.isAboutClient
    return !goesOnLogging && (symptom.isException || isFatalToProgram)
  }

  /// The symptom that best explains the failure; the timeline lists the most specific first.
  var leadingSymptom: Symptom? {
    let current = symptoms(.current)
    return current.first(where: \.mayMatter) ?? symptoms(.unconfirmed).first
      ?? symptoms(.awaitingRetry).first
  }

  /// Whether the program is dead or dying, by the engine or by the last words of its log.
  var isDead: Bool {
    hasCrashed || !timeline.isRunning && symptoms(.current).contains(where: timeline.mayDie)
  }

  /// Whether a symptom has been silent for longer than its own gaps explain.
  func hasStopped(_ symptom: Symptom) -> Bool {
    symptomFacts.first { $0.symptom == symptom }?.hasStopped ?? false
  }

  /// Whether it still prepares itself, and no request of its clients has succeeded since its start.
  var isBusyStarting: Bool {
    guard timeline.isPreparing, container?.probe == nil, let started = container?.started,
      let age = stack.now?.seconds(since: started)
    else { return false }
    let isServedSince = stack.served[timeline.name, default: []].contains { time in time > started }
    return !isServedSince && age < OutagePolicy.maxFirstStart
  }

  var works: Bool {
    timeline.isRunning || timeline.hasServed
      || pastTrouble != nil && timeline.log.earlierRunEnd == nil
  }

  /// The last trouble that is over: crashes, or a series of errors after the first start.
  var pastTrouble: Incident? {
    func past(_ kind: Incident.Kind, _ text: String, _ first: Timestamp?, _ last: Timestamp?)
      -> Incident
    {
      var incident = Incident(root: timeline.name, since: first, until: last)
      incident.kind = kind
      incident.cause = .init(kind == .down ? "container/crashes" : FailureID.unexplained, text)
      return incident
    }
    if let container, container.hasCrashedAfterStartup || !container.pastCrashes.isEmpty {
      let crashes = container.pastCrashes
      let status = crashes.last?.exitCode.map { " with exit status \($0)" } ?? ""
      let lastCrash = crashes.last?.end ?? container.finished
      // It was down until its next start, for which a crash loop waits longer each time.
      let starts = (container.earlierRuns + container.runs).map(\.start) + [container.started]
      let back = starts.compactMap(\.self).filter { start in start >= lastCrash ?? start }.min()
      return past(.down, "crashed\(status)", crashes.first?.end, lastCrash.map { back ?? $0 })
    }
    if let end = timeline.log.earlierRunEnd,
      let last = symptoms(.past).first(where: { symptom in
        symptom.level >= .error
          && (0..<HealthPolicy.lastRecords).contains(end - symptom.last.record)
      })
    {
      return past(.down, "ended its earlier run with an error", last.first.time, last.last.time)
    }
    let series = symptoms(.past).filter { symptom in
      let age = timeline.log.start.flatMap { symptom.last.time?.seconds(since: $0) }
      // A burst, as when a peer is restarted, is no outage.
      let length = symptom.last.seconds(since: symptom.first)
      return symptom.level >= .error && symptom.count >= HealthPolicy.minRepeats
        && length ?? .infinity > HealthPolicy.sameEvent
        && age ?? .infinity >= HealthPolicy.startPeriod
    }
    return series.max { $0.last.record < $1.last.record }.map { symptom in
      past(.failed, "logged an error \(symptom.count) times", symptom.first.time, symptom.last.time)
    }
  }
}
