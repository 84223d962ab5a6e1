import Findings

/// The connection errors of a client whose server is starting, or was at that time.
extension SymptomFacts {
  /// Whether it began with the start of a server, and the client has had no time to connect since.
  var awaitsServer: Bool { !awaitedServers.isEmpty }

  var awaitedServers: [String] {
    // A client that has ended stays down, however soon its server gets ready.
    let triesAgain = [.running, .restarting].contains(service.container?.phase ?? .running)
    guard triesAgain, !isOver, !service.log.endsWithStop, service.log.exitCode == nil,
      !hasCrashed || service.container != nil && !runs.isBeforeCrashedRun(symptom.last)
    else { return [] }
    return service.servers(missedBy: symptom).sorted().filter { server in
      guard let start = stack.serverStarts[server], start.hasBegun(by: symptom.first) else {
        return false
      }
      if stack.runStarts[server] != nil, start.ready == nil { return true }
      return service.startSigns != nil && isJustBefore(readyAt: start.ready)
        || awaitsNextCheck(of: start)
    }
  }

  /// Whether a proxy has the right ports, and has missed its server since they started together.
  ///
  /// A proxy logs that a server is down once, and corrects that only after some later checks.
  var precedesOpenPort: Bool {
    guard service.isProxy, service.startSigns?.asksOnlyOpenPorts == true,
      symptom.failureClass != .nameNotResolved
    else { return false }
    return isOfFirstStartOfStack
  }

  private func awaitsNextCheck(of start: ServerStart) -> Bool {
    guard precedesOpenPort, let age = seconds(from: start.ready ?? start.began, to: stack.now)
    else { return false }
    return age < (start.ready == nil ? HealthPolicy.maxStartWait : HealthPolicy.startPeriod)
  }

  /// Whether it has ended, and came only while a server was starting.
  var endedWithStartOfServer: Bool {
    isOver
      && service.servers(missedBy: symptom).contains { server in
        stack.serverStarts[server]?.covers(symptom) == true
      }
  }

  /// Whether it came only during the first start of a server, with which its own service started.
  var isOfFirstStartOfStack: Bool {
    guard let own = service.startOfRun, !isFromEarlierRun else { return false }
    return service.servers(missedBy: symptom).contains { server in
      guard let start = stack.serverStarts[server], start.isFirst else { return false }
      return start.covers(symptom)
        && abs(own.seconds(since: start.began)) < HealthPolicy.startPeriod
    }
  }

  private var isOver: Bool { symptom.isEnded || !hasCrashed && end != nil }

  /// Whether the server has got ready since, and so lately that the client may not have tried again.
  private func isJustBefore(readyAt ready: Timestamp?) -> Bool {
    guard let delay = seconds(until: ready), let age = seconds(from: ready, to: stack.now) else {
      return false
    }
    // The engine waits longer before each restart.
    let gracePeriod = hasCrashed ? HealthPolicy.startPeriod : HealthPolicy.settleTime
    return delay > -HealthPolicy.sameAttempt && age < gracePeriod
  }
}

extension ServiceFacts {
  /// Whether all of its connection errors came while a server was starting; nil without any.
  var missedOnlyStartingServers: Bool? {
    let errors = symptomFacts.filter { facts in
      facts.symptom.kind == .line && facts.symptom.mayMatter && facts.symptom.isAboutPeer
    }
    guard !errors.isEmpty else { return nil }
    return errors.allSatisfy { facts in
      facts.awaitsServer || facts.endedWithStartOfServer || facts.precedesOpenPort
    }
  }
}

/// The time in which the present run of a service could not accept connections yet.
struct ServerStart {
  let began: Timestamp
  /// Nil if its log has no ready line.
  let ready: Timestamp?
  /// Whether no earlier run of this container is known.
  let isFirst: Bool

  init?(of service: ServiceTimeline) {
    guard service.isRunning || service.isLogOnly, let began = service.startOfRun else { return nil }
    self.began = began
    ready = service.readyTimeOfPresentRun
    isFirst = service.container?.finished == nil
    // An excerpt begins at any moment, so only a ready line shows that it has a start.
    guard ready?.seconds(since: began) ?? 0 < OutagePolicy.maxFirstStart else { return nil }
  }

  /// Whether the run, or the stop before it, had begun at some moment.
  func hasBegun(by moment: Moment) -> Bool {
    moment.time.map { time in began.seconds(since: time) <= OutagePolicy.lead } ?? false
  }

  /// Whether all occurrences of a symptom lie in this start.
  func covers(_ symptom: Symptom) -> Bool {
    guard hasBegun(by: symptom.first), let last = symptom.last.time else { return false }
    return ready.map { ready in last.seconds(since: ready) <= HealthPolicy.settleTime }
      ?? (last.seconds(since: began) < HealthPolicy.maxStartWait)
  }
}
