import Findings

/// An unhealthy service, with the facts that `RootTable` needs.
struct TroubledService {
  /// The certainty that the service is broken, in ascending order.
  enum Severity: Int, Comparable {
    case recovering, suspect, failing, stopped, crashed

    static func < (left: Severity, right: Severity) -> Bool { left.rawValue < right.rawValue }
  }

  /// What its trouble costs, in ascending order.
  enum Harm: Int, Comparable {
    case doubtful, noisy, failsRequests, dead

    static func < (left: Harm, right: Harm) -> Bool { left.rawValue < right.rawValue }
  }

  let name: String
  let severity: Severity
  private(set) var harm: Harm = .failsRequests
  private(set) var since: Timestamp?
  /// Its leading symptom; nil if only the engine or a period shows the trouble.
  let symptom: Symptom?
  /// The services that its symptoms name.
  let named: Set<String>
  let dependencies: Set<String>
  let mentioned: Set<String>
  let errors: Int
  private let timeline: ServiceTimeline
  /// The end of the message with which the engine refused its start, which names no service.
  private(set) var refusal: String?
  /// Whether its leading symptom best explains the work that fails.
  private(set) var leadsOutage = false
  /// Whether only a period shows its trouble, and no state of its own.
  private(set) var isOnlyOrigin = false

  private init(
    _ timeline: ServiceTimeline, _ severity: Severity, _ symptoms: [Symptom], leading: Symptom?
  ) {
    (self.timeline, self.severity, name) = (timeline, severity, timeline.name)
    (symptom, since) = (leading, leading?.first.time)
    named = Set(symptoms.flatMap(\.peers)).subtracting([name])
    dependencies = named.union(timeline.dependencies).subtracting([name])
    mentioned = Set(leading?.mentions ?? []).subtracting([name])
    errors = symptoms.reduce(0) { $0 + $1.count }
  }

  /// A service that is in trouble now.
  init(_ facts: ServiceFacts, _ status: ServiceStatus) {
    let active = facts.symptoms(.current, .unconfirmed, .awaitingRetry)
    let severity: Severity =
      switch status.state {
      case .recovering: .recovering
      case .suspect: .suspect
      case .stopped: .stopped
      default: facts.hasCrashed ? .crashed : .failing
      }
    self.init(
      facts.timeline, severity, active, leading: severity == .stopped ? nil : facts.leadingSymptom)
    let failsRequests =
      active.contains { $0.kind != .line } || facts.container?.probe == .failing
      || !timeline.faults.isEmpty || facts.waitingWork != nil
    harm =
      facts.isDead
      ? .dead : severity != .failing ? .doubtful : failsRequests ? .failsRequests : .noisy
    if severity == .recovering, symptom.map(timeline.mayDie) == true { harm = .noisy }
    since = [status.since, since].compactMap { $0 }.min()
    leadsOutage = facts.symptomFacts.contains { $0.beganWithOutage && $0.symptom == symptom }
    var message = facts.container == nil ? timeline.faults.first?.message : nil
    if case .startFailed(let reason) = facts.container?.phase { message = reason }
    let parts = message?.split(separator: ": ") ?? []
    // Compose v1 writes `ERROR: for web  REASON`.
    let reason = message?.split(separator: "  ", maxSplits: 1).dropFirst().first.map(String.init)
    refusal = parts.count > 2 ? parts.suffix(3).joined(separator: ": ") : reason
  }

  /// The services that were in trouble in a period: they ended, their work suffered, or errors began.
  static func all(in period: OutageOnset) -> [TroubledService] {
    period.services.compactMap { service in
      let hasEnded = period.ended.contains { $0.name == service.name }
      // A server that is stopped logs errors about the sessions that it ends.
      let own = period.lines.filter { $0.name == service.name }.map(\.symptom).filter { symptom in
        symptom.isSeries && (!hasEnded || symptom.isException || !symptom.peers.isEmpty)
      }
      let hasWork = period.outage.services.contains(service.name)
      guard hasEnded || hasWork || !own.isEmpty, period.mayCause(service.name) else { return nil }
      // One that has logged its failed work ran again, unless the period began with its end.
      let isDown = hasEnded && (!hasWork || service.name == period.endedServer)
      return TroubledService(service, isDown ? .crashed : .failing, own, leading: own.first)
    }
  }

  /// The origin of a period, whatever its own state; nil if the present speaks for it.
  ///
  /// That clients cannot reach a server says nothing against it, if it runs or has started since.
  init?(_ name: String, shownBy period: OutageOnset, _ basis: Incident.Basis) {
    let (outage, timeline) = (period.outage, period.service(name) ?? ServiceTimeline(name))
    var severity = Severity.failing
    if outage.status == .ongoing {
      guard period.service(name) != nil, !timeline.isAccepted, !timeline.isFinishedJob else {
        return nil
      }
      let hasWorked = timeline.isLogOnly && period.followsSuccess
      let isReached =
        basis == .named && period.line(about: name)?.failureClass?.isAboutPeer == false
      if !outage.keepsClientsWaiting, outage.restarted.contains(name) {
        let failedOn = timeline.log.ready.flatMap(Moment(outage.failures.last).seconds(since:))
        guard hasWorked, failedOn ?? .infinity <= HealthPolicy.sameEvent else { return nil }
        severity = .recovering
      }
      let showsFault = name == period.serverAtOnset || outage.isConcurrent
      guard outage.keepsClientsWaiting || hasWorked || isReached || showsFault else { return nil }
    }
    self.init(timeline, severity, [], leading: nil)
    (since, isOnlyOrigin) = (outage.first, true)
  }

  /// Whether compose still waits for a dependency before it starts the container.
  var isWaiting: Bool { timeline.container?.phase == .created }
  /// Whether its container was inspected, so that its peers' addresses are known too.
  var isInspected: Bool { timeline.container != nil }
  var ready: Moment? { timeline.log.ready }
  /// The nodes of a cluster are one group, and so are all stopped services.
  var group: String? { timeline.cluster ?? (severity == .stopped && !isWaiting ? "" : nil) }
  var isUp: Bool { severity < .stopped }
  /// Whether it runs, and still answers nobody.
  var blocksClients: Bool { timeline.faults.contains(where: \.blocksClients) }
  var hasEnded: Bool { !isUp || harm == .dead }

  /// Whether the engine could not reach what its start needs, such as the server of a log driver.
  var isStartRefusedByPeer: Bool {
    !isInspected && refusal?.hasSuffix("connection refused") == true
  }

  /// Whether it, or the engine on its behalf, fails to reach another program.
  var lacksPeer: Bool { symptom?.isAboutPeer == true || isStartRefusedByPeer }

  /// Whether its trouble may come from a dependency.
  ///
  /// A crash with a reason of its own does not.
  var mayBeBlocked: Bool {
    guard severity != .stopped else { return isWaiting }
    guard !isStartRefusedByPeer else { return true }
    guard let symptom else { return isUp }
    return symptom.isAboutPeer || symptom.failureClass == nil && (isUp || !symptom.peers.isEmpty)
  }

  /// Whether it runs, and its only trouble is that the other side has closed one or two connections.
  var hasOnlyLostConnection: Bool {
    guard isUp, harm < .failsRequests, let symptom, !symptom.isSeries, named.isEmpty else {
      return false
    }
    return symptom.level < .fatal && timeline.isHangUp(symptom)
  }

  /// Whether it is an application that logs errors, and not only its requests.
  var logsOwnError: Bool {
    !timeline.isProxy
      && timeline.symptoms.contains { own in
        own.kind == .line && own.level >= .error && own.isSeries
      }
  }

  func answersEachError(of client: TroubledService) -> Bool {
    guard let own = symptom, let other = client.symptom, !lacksPeer else { return false }
    let apart = abs(own.last.seconds(since: other.last) ?? .infinity)
    return own.count == other.count && apart <= HealthPolicy.sameRequest
  }

  /// Whether it raises an exception in which nothing points to a peer.
  func hasOwnError(besides peer: String) -> Bool {
    guard let symptom, symptom.kind == .line, symptom.isException else { return false }
    return !symptom.isAboutPeer && !named.contains(peer) && !mentioned.contains(peer)
  }

  /// The servers that its error is about, where that error is none of its own address or login.
  var blamedServers: Set<String> {
    let ofServer: [FailureClass?] = [nil, .protocolMismatch, .refusedByPolicy, .limitReached]
    guard let symptom, symptom.kind == .line, ofServer.contains(symptom.failureClass) else {
      return []
    }
    return dependencies.intersection(named.union(mentioned))
  }

  /// Of services that blame each other, whether this one is the likelier root.
  func precedes(_ other: TroubledService) -> Bool {
    if severity != other.severity { return severity > other.severity }
    if mayBeBlocked != other.mayBeBlocked { return other.mayBeBlocked }
    if let since, let otherSince = other.since,
      abs(since.seconds(since: otherSince)) > HealthPolicy.sameEvent
    {
      return since < otherSince
    }
    return (other.errors, name) < (errors, other.name)
  }

  /// What it fails of, where other services can fail of the very same: the engine, the host, or a
  /// peer outside of the stack.
  var sharedReason: String? {
    guard refusal == nil, let symptom, let failureClass = symptom.failureClass else {
      return refusal
    }
    if [.diskFull, .clock].contains(failureClass) {
      return since.map { _ in failureClass.rawValue }
    }
    let isLocal = ["localhost", "127.0.0.1", "::1"].contains { symptom.text.contains($0) }
    return failureClass.isAboutPeer && !isLocal ? symptom.text : nil
  }
}
