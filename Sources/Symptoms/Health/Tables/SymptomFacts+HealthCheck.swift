import Findings

/// The errors that a server logs because its own health check connects to it.
extension SymptomFacts {
  var isCausedByHealthCheck: Bool {
    guard !hasCrashed, symptom.kind == .line, symptom.persistence == .attempt,
      requestsBeside != .current, !symptom.isException, !symptom.isAboutPeer, symptom.peers.isEmpty,
      // A check that reaches a dependency through the service reveals a real fault.
      service.dependencies.isEmpty
    else { return false }
    guard let container = service.container else { return looksLikeHealthCheck }
    guard container.probe == .passing else { return false }
    return isRejection && comes(during: container.passedProbes)
      || isFromOwnContainer && isEvenlySpaced && isLoggedByNoClient
  }

  private var isLoggedByNoClient: Bool { stack.loggingRefusals.isSubset(of: [service.name]) }

  private var isRejection: Bool { symptom.isAboutClient || isFromOwnContainer }

  /// Whether the line names a client on loopback, or is known to come from a common check.
  private var isFromOwnContainer: Bool {
    symptom.betterCheck != nil
      || (symptom.isAboutClient || !isKnown)
        && ["from 127.0.0.1", "from [::1]", "@'localhost'", "@'127.0.0.1'", "[local]"].contains {
          symptom.text.contains($0)
        }
  }

  /// Whether it came during each probe, and never between two.
  ///
  /// The log and the probes are read at different moments, so the last probe may lack its line.
  private func comes(during probes: [ClosedRange<Timestamp>]) -> Bool {
    guard let first = probes.first, let last = probes.last else { return false }
    let times = symptom.recent.compactMap(\.time).filter { $0 >= first.lowerBound }
    let matches = times.filter { $0 <= last.upperBound }.map { time in
      probes.firstIndex { $0.contains(time) }
    }
    return !matches.contains(nil) && Set(matches).count >= max(1, probes.count - 1)
      && (times.count <= 2 * matches.count || isEvenlySpaced)
  }

  /// Without the engine: a rejection at a fixed interval from the start on, that no client logs.
  private var looksLikeHealthCheck: Bool {
    guard isRejection, isLoggedByNoClient else { return false }
    guard symptom.betterCheck == nil else { return true }
    guard let gap = cadence?.meanGap else { return false }
    let delay = seconds(from: log.ready?.time ?? log.start, to: symptom.first.time) ?? .infinity
    guard isEvenlySpaced, delay <= gap * HealthPolicy.quietGaps else { return false }
    // A client with a wrong password retries at a fixed interval too.
    let mayBeClient = symptom.failureClass == .wrongCredentials && !isFromOwnContainer
    let isStackWell =
      stack.lastSuccess != nil && !stack.atWork.isEmpty
      || symptom.isPeriodic && stack.readyTimes.count > 1
    return log.ready != nil && !mayBeClient && log.successes.isEmpty && isStackWell
  }

  private var isEvenlySpaced: Bool {
    guard let mean = cadence?.meanGap, let longest = cadence?.maxGap else { return false }
    return longest <= mean * HealthPolicy.margin
  }
}
