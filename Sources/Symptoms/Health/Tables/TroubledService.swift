package import Findings

/// An unhealthy service, with the facts that link it to others.
package struct TroubledService {
  /// The certainty that the service is broken, in ascending order.
  package enum Severity: Int, Comparable {
    case recovering, suspect, failing, stopped, crashed

    package static func < (left: Severity, right: Severity) -> Bool {
      left.rawValue < right.rawValue
    }
  }

  /// What its trouble costs, in ascending order.
  package enum Harm: Int, Comparable {
    case doubtful, noisy, failsRequests, dead

    package static func < (left: Harm, right: Harm) -> Bool { left.rawValue < right.rawValue }
  }

  package let name: String
  package let severity: Severity
  package private(set) var harm: Harm = .failsRequests
  package private(set) var since: Timestamp?
  /// Its leading symptom; nil if only the engine or a period shows the trouble.
  package let symptom: Symptom?
  /// The services that its symptoms name.
  package let named: Set<String>
  package let dependencies: Set<String>
  package let mentioned: Set<String>
  let errors: Int
  private let timeline: ServiceTimeline
  /// The end of the message with which the engine refused its start, which names no service.
  package private(set) var refusal: String?
  /// Whether its leading symptom best explains the work that fails.
  package private(set) var leadsOutage: Bool = false
  /// Whether only a period shows its trouble, and no state of its own.
  package private(set) var isOnlyOrigin: Bool = false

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

  /// A service whose trouble only a period shows.
  package init(_ timeline: ServiceTimeline, _ severity: Severity, since: Timestamp?) {
    self.init(timeline, severity, [], leading: nil)
    (self.since, isOnlyOrigin) = (since, true)
  }

  /// Whether compose still waits for a dependency before it starts the container.
  package var isWaiting: Bool { timeline.container?.phase == .created }
  /// Whether its container was inspected, so that its peers' addresses are known too.
  package var isInspected: Bool { timeline.container != nil }
  package var ready: Moment? { timeline.log.ready }
  /// The nodes of a cluster are one group, and so are all stopped services.
  package var group: String? { timeline.cluster ?? (severity == .stopped && !isWaiting ? "" : nil) }
  package var isUp: Bool { severity < .stopped }
  /// Whether it runs, and still answers nobody.
  package var blocksClients: Bool { timeline.faults.contains(where: \.blocksClients) }
  package var hasEnded: Bool { !isUp || harm == .dead }

  /// Whether the engine could not reach what its start needs, such as the server of a log driver.
  package var isStartRefusedByPeer: Bool {
    !isInspected && refusal?.hasSuffix("connection refused") == true
  }

  /// Whether it, or the engine on its behalf, fails to reach another program.
  package var lacksPeer: Bool { symptom?.isAboutPeer == true || isStartRefusedByPeer }

  /// Whether its trouble may come from a dependency.
  ///
  /// A crash with a reason of its own does not.
  package var mayBeBlocked: Bool {
    guard severity != .stopped else { return isWaiting }
    guard !isStartRefusedByPeer else { return true }
    guard let symptom else { return isUp }
    return symptom.isAboutPeer || symptom.failureClass == nil && (isUp || !symptom.peers.isEmpty)
  }

  /// Whether it runs, and its only trouble is that the other side has closed one or two connections.
  package var hasOnlyLostConnection: Bool {
    guard isUp, harm < .failsRequests, let symptom, !symptom.isSeries, named.isEmpty else {
      return false
    }
    return symptom.level < .fatal && timeline.isHangUp(symptom)
  }

  /// Whether it is an application that logs errors, and not only its requests.
  package var logsOwnError: Bool {
    !timeline.isProxy
      && timeline.symptoms.contains { own in
        own.kind == .line && own.level >= .error && own.isSeries
      }
  }

  package func answersEachError(of client: TroubledService) -> Bool {
    guard let own = symptom, let other = client.symptom, !lacksPeer else { return false }
    let apart = abs(own.last.seconds(since: other.last) ?? .infinity)
    return own.count == other.count && apart <= HealthPolicy.sameRequest
  }

  /// Whether it raises an exception in which nothing points to a peer.
  package func hasOwnError(besides peer: String) -> Bool {
    guard let symptom, symptom.kind == .line, symptom.isException else { return false }
    return !symptom.isAboutPeer && !named.contains(peer) && !mentioned.contains(peer)
  }

  /// The servers that its error is about, where that error is none of its own address or login.
  package var blamedServers: Set<String> {
    let ofServer: [FailureClass?] = [nil, .protocolMismatch, .refusedByPolicy, .limitReached]
    guard let symptom, symptom.kind == .line, ofServer.contains(symptom.failureClass) else {
      return []
    }
    return dependencies.intersection(named.union(mentioned))
  }

  /// Of services that blame each other, whether this one is the likelier root.
  package func precedes(_ other: TroubledService) -> Bool {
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
  package var sharedReason: String? {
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
