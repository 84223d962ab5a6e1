package import Diagnosis
package import Findings

/// The cause that a repair is for, as later analyses name it.
package struct RepairedCause: Sendable {
  private let id: String
  /// The root of its incident, and the services that the repair acts on.
  private let services: Set<String?>

  package init(id: String, incident: String?, repairedServices: [String] = []) {
    self.id = id
    services = Set([incident] + repairedServices)
  }

  /// Whether a later cause is this one; its incident may now begin at the server, not the client.
  package func matches(_ cause: FoundCause) -> Bool {
    cause.id == id && services.contains(cause.incident)
  }
}

/// Decides from repeated analyses whether a repair has worked.
package struct RepairProgress {
  package enum Outcome: Sendable {
    case repaired, notRepaired, notShownYet
    /// The cause is gone, and the stack fails for another one.
    case otherFault
  }

  private enum State {
    /// A service is starting, or shows neither work nor a new fault.
    case undecided
    case healthy, failing
  }

  private let cause: RepairedCause
  private let since: Timestamp
  private let timeout: Double
  private let startTimeout: Double
  /// What the analyses have shown without a break, and since which second after the repair.
  private var state = State.undecided
  private var stateSince = 0.0
  /// The seconds after the repair since which no service has been starting.
  private var startedAfter = 0.0

  /// The minimum healthy time, since a crash loop looks healthy between crashes.
  package static let minHealthySeconds: Double = 6.0
  /// The minimum failing time, since clients fail briefly after their server is recreated.
  private static let minFailingSeconds = 30.0
  /// For so long after a start, an error may stem from the repair's own restart.
  private static let settlingSeconds = 15.0

  /// Begins to judge a repair.
  ///
  /// - Parameters:
  ///   - cause: The cause that the repair is for.
  ///   - since: The time at which its last command ended.
  ///   - timeout: The seconds to wait once its services have started.
  ///   - startTimeout: The seconds to wait in all.
  package init(of cause: RepairedCause, since: Timestamp, timeout: Double, startTimeout: Double) {
    (self.cause, self.since) = (cause, since)
    (self.timeout, self.startTimeout) = (timeout, startTimeout)
  }

  /// Takes the next analysis, nil for one that failed, and returns the outcome once it is known.
  package mutating func observe(
    _ assessment: Assessment?, isStarting: Bool = false, hasCrashed: Bool = false,
    showsWork: Bool = true, after seconds: Double
  ) -> Outcome? {
    let isHealthy = showsWork && [.healthy, .recovered].contains(assessment?.verdict)
    let hasSettled = !hasCrashed && seconds >= startedAfter + Self.minFailingSeconds
    let remaining = hasSettled ? assessment.flatMap(withoutRestartErrors) : assessment
    // An analysis that failed does not end a failure.
    let showsFault = assessment == nil ? state == .failing : remaining.map(hasNewFault) ?? false
    // A service may crash before the command that started it has ended.
    let isFailing = hasCrashed || showsFault

    // Clients fail while their server starts, so that time does not count.
    if isStarting { startedAfter = seconds }
    let shown: State = isFailing ? .failing : isHealthy ? .healthy : .undecided
    let next = isStarting ? .undecided : shown
    if next != state { (state, stateSince) = (next, seconds) }
    let causes = remaining?.causes.filter { $0.confidence >= .likely } ?? []
    let failure: Outcome =
      causes.isEmpty || causes.contains(where: cause.matches) ? .notRepaired : .otherFault
    switch state {
    case .healthy:
      // The timeout is extended for a stack that has just become healthy.
      return seconds - stateSince >= Self.minHealthySeconds ? .repaired : nil
    case .failing where seconds - stateSince >= Self.minFailingSeconds:
      return failure
    case .failing, .undecided:
      let deadline = isStarting ? startTimeout : min(startedAfter + timeout, startTimeout)
      guard seconds >= deadline else { return nil }
      return isFailing || failure == .otherFault ? failure : .notShownYet
    }
  }

  /// Drops clients that could not reach their server while it restarted; nil if that was all.
  private func withoutRestartErrors(_ assessment: Assessment) -> Assessment? {
    guard !assessment.causes.isEmpty else { return assessment }
    // A service that is still down is a fault of its own, however old its last line is.
    let stopped: [String?] = assessment.services.filter { $0.state == .stopped }.map(\.name)
    var rest = assessment
    rest.causes.removeAll { found in
      found.failureClass?.isAboutPeer == true && !cause.matches(found) && !outlastsRestart(found)
        && !stopped.contains(found.service)
    }
    return rest.causes.isEmpty ? nil : rest
  }

  /// As `observe`, for a cluster whose own check has passed: only a fault that goes on counts.
  package func observe(verified assessment: Assessment?, after seconds: Double) -> Outcome? {
    if assessment?.isBroken == false { return .repaired }
    guard seconds >= Self.minFailingSeconds else { return nil }
    guard let assessment else { return seconds < timeout ? nil : .notShownYet }
    let lasting = assessment.causes.filter(outlastsRestart)
    if lasting.contains(where: cause.matches) { return .notRepaired }
    let isDown = assessment.services.contains {
      [.startFailed, .crashLoop, .crashed, .notRunning].contains($0.basis)
    }
    let isUnexplained = assessment.causes.isEmpty && assessment.verdict == .faulty
    return isDown || isUnexplained || !lasting.isEmpty ? .otherFault : .repaired
  }

  private func outlastsRestart(_ cause: FoundCause) -> Bool {
    cause.last.map { $0.seconds(since: since) > startedAfter + Self.settlingSeconds } ?? true
  }

  /// Whether there is evidence of a fault that is newer than the repair.
  private func hasNewFault(_ assessment: Assessment) -> Bool {
    guard assessment.verdict == .faulty else { return false }
    guard !assessment.causes.isEmpty else {
      return assessment.timeline.contains { $0.severity == .error && $0.last > since }
    }
    return assessment.causes.contains { $0.last.map { $0 > since } ?? true }
  }
}
