import Findings

/// The errors that a server logs because its own health check connects to it.
extension SymptomFacts {
  private static let localClients = [
    "from 127.0.0.1", "from [::1]", "@'localhost'", "@'127.0.0.1'", "[local]",
  ]

  var isCausedByHealthCheck: Bool {
    guard !hasCrashed, symptom.kind == .line, symptom.persistence == .attempt,
      requestsBeside != .failing, !symptom.isException, !symptom.isAboutPeer, symptom.peers.isEmpty,
      // A check that reaches a dependency through the service reveals a real fault.
      service.dependencies.isEmpty
    else { return false }
    let namesLocalClient = Self.localClients.contains { client in symptom.text.contains(client) }
    let isLocal =
      symptom.betterCheck != nil
      || (namesLocalClient && (symptom.isAboutClient || !symptom.isKnown))
    let isPassingOrUnknown =
      service.container.map { container in container.probe == .passing } ?? true
    guard symptom.isAboutClient || isLocal, isPassingOrUnknown else {
      return false
    }
    let isReadyServer = log.ready != nil && log.successes.isEmpty
    // A client with a wrong password retries at a fixed interval too.
    let isSinceStart =
      service.container == nil && symptom.failureClass != .wrongCredentials && beganWithLog
      && isReadyServer && stack.readyTimes.count > 1
    let isKnownCheck = service.container == nil && symptom.betterCheck != nil
    let isRegular = isKnownCheck || (cadence?.isEven == true && (isLocal || isSinceStart))
    let isLoggedByClient = !stack.loggingRefusals.isSubset(of: [service.name])
    return comes(during: service.container?.passedProbes ?? []) || (isRegular && !isLoggedByClient)
  }

  /// Whether it came during each probe, and never between two.
  ///
  /// The log and the probes are read at different moments, so the last probe may lack its line.
  private func comes(during probes: [ClosedRange<Timestamp>]) -> Bool {
    guard let first = probes.first, let last = probes.last else { return false }
    let times = symptom.recent.compactMap(\.time).filter { time in time >= first.lowerBound }
    let covered = times.filter { time in time <= last.upperBound }
    let matches = covered.map { time in probes.firstIndex { probe in probe.contains(time) } }
    guard !matches.contains(nil), Set(matches).count >= max(1, probes.count - 1) else {
      return false
    }
    return times.count <= 2 * matches.count || cadence?.isEven == true
  }
}
