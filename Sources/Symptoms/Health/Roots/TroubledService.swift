import Findings

/// An unhealthy service, with the facts that incident grouping needs.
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
  let harm: Harm
  let severity: Severity
  let since: Timestamp?
  /// Its leading symptom; nil if only the engine reports the trouble.
  let symptom: Symptom?
  /// The services that its current symptoms name.
  let named: Set<String>
  let dependencies: Set<String>
  let mentioned: Set<String>
  let cluster: String?
  /// The root that `RootTable` gives the open outage in which it takes part.
  let outageRoot: String?
  /// Whether compose still waits for a dependency before it starts the container.
  let isWaiting: Bool
  /// Whether its container was inspected, so that its peers' addresses are known too.
  let isInspected: Bool
  let errors: Int
  /// The end of the message with which the engine refused its start, which names no service.
  let refusal: String?
  /// When it last logged that it is ready; a moment without a time in a log that has none.
  let ready: Moment?

  init(_ facts: ServiceFacts, _ status: ServiceStatus) {
    let active = facts.symptoms(.current, .unconfirmed, .awaitingRetry)
    name = status.name
    severity =
      switch status.state {
      case .recovering: .recovering
      case .suspect: .suspect
      case .stopped: .stopped
      default: facts.hasCrashed ? .crashed : .failing
      }
    let failsRequests =
      active.contains { $0.kind != .line } || facts.container?.probe == .failing
      || !facts.timeline.faults.isEmpty || facts.timeline.failsByOutage
    harm =
      facts.isDead
      ? .dead : severity != .failing ? .doubtful : failsRequests ? .failsRequests : .noisy
    symptom = status.state == .stopped ? nil : facts.leadingSymptom
    since = [status.since, symptom?.first.time].compactMap { $0 }.min()
    named = Set(active.flatMap(\.peers)).subtracting([status.name])
    dependencies = named.union(facts.timeline.dependencies).subtracting([status.name])
    mentioned = Set(symptom?.mentions ?? []).subtracting([status.name])
    outageRoot = facts.timeline.outage?.root
    cluster = facts.timeline.cluster
    isWaiting = facts.container?.phase == .created
    isInspected = facts.container != nil
    ready = facts.timeline.log.ready
    var message = facts.container == nil ? facts.timeline.faults.first?.message : nil
    if case .startFailed(let reason) = facts.container?.phase { message = reason }
    let parts = message?.split(separator: ": ") ?? []
    refusal = parts.count > 2 ? parts.suffix(3).joined(separator: ": ") : nil
    errors = active.reduce(0) { $0 + $1.count }
  }

  var isUp: Bool { severity < .stopped }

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

  /// The shortest phrases of its message that are too long to match by chance.
  ///
  /// Words with digits are left out, since they vary.
  var phrases: Set<String> {
    guard let symptom, !symptom.isAboutPeer else { return [] }
    // A proxy and its upstream log the same refusals in different forms.
    guard symptom.kind != .refusedRequests else { return ["refused requests"] }
    let words = symptom.text.lowercased().split { !$0.isLetter && !$0.isNumber && $0 != "_" }
      .filter { !$0.contains(where: \.isNumber) }
    return Set(
      words.indices.compactMap { start in
        var phrase = ""
        for word in words[start...] where phrase.count < Self.minPhraseLength {
          phrase += word + " "
        }
        return phrase.count >= Self.minPhraseLength ? phrase : nil
      })
  }

  /// Excludes `could not be`, which unrelated messages share, but not `space left on device`.
  private static let minPhraseLength = 19
}
