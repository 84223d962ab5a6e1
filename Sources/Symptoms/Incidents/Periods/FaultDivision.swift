import Findings
import Health

/// Divides a burst of failed work among the restarts and the faults in it; each failure goes to one.
struct FaultDivision {
  typealias Run = [FailedAttempts]

  /// The gateway errors of each restart.
  private(set) var restarts: [Run] = []
  /// In the order of time; the faults of one list overlap, on different routes.
  private(set) var faults: [[Run]] = []

  private let front: Service
  private let stack: Stack
  /// The errors of that time; a proxy words one fault in many ways, and many faults in one.
  private let errors: [(group: ErrorGroup, span: Burst)]

  init(_ attempts: Run, of front: Service, in stack: Stack) {
    (self.front, self.stack) = (front, stack)
    let time = attempts.whole.span.widened(by: HealthPolicy.sameEvent)
    errors = stack.services.prefix(OutagePolicy.maxServices).filter { !$0.isProxy }.flatMap {
      service in
      service.activity.errors.all.flatMap { group in
        let isEvidence =
          !group.key.isWarning && service.timeline.backgroundReason(of: group.key) == nil
        // Each replica has bursts of its own.
        let bursts = (isEvidence ? group.bursts.kept : []).overlapping(within: 0, by: \.self)
          .compactMap(Burst.init(spanning:))
        return bursts.filter { $0.span.shared(with: time) >= 0 }.map { burst in (group, burst) }
      }
    }
    let (missed, answered) = (
      attempts.filter(\.isGatewayError), attempts.filter { !$0.isGatewayError }
    )
    var rest = answered
    for run in missed.overlapping(within: OutagePolicy.lag, by: \.burst) {
      if isRestart(run, beside: answered) { restarts.append(run) } else { rest += run }
    }
    var runs: [Run] = []
    for episode in rest.overlapping(within: OutagePolicy.lag, by: \.burst) {
      if let earlier = runs.last, continues(earlier, with: episode) {
        runs[runs.count - 1] += episode
      } else {
        runs.append(episode)
      }
    }
    faults = runs.map(dividedByRoute)
  }

  /// Whether the front missed a server only for a moment, until that had started.
  private func isRestart(_ run: Run, beside answered: Run) -> Bool {
    let span = run.whole.span
    guard run.total >= HealthPolicy.minRepeats, span.length <= IncidentPolicy.maxDeployment
    else { return false }
    // While a server is away, its clients fail too. Together they are one outage.
    let hasCompany = answered.overlapping(within: OutagePolicy.lag, by: \.burst).contains { other in
      other.total >= HealthPolicy.minRepeats
        && other.whole.span.distance(to: span) <= OutagePolicy.lag
    }
    let services = stack.services.prefix(OutagePolicy.maxServices)
    let window = span.widened(by: OutagePolicy.lag)
    return !hasCompany && services.allSatisfy { $0.runs.crashes(in: window).isEmpty }
      && services.contains { service in
        service !== front
          && (service.runs.starts.contains(where: window.contains) || service.lacksLog(of: span))
      }
  }

  // MARK: One after the other

  /// Two runs are one only if they look alike, and the work did not recover between them.
  private func continues(_ earlier: Run, with later: Run) -> Bool {
    let (before, after) = (earlier.whole, later.whole)
    let isStray = before.count < OutagePolicy.minFailures || before.isSparse
    let pause = Span(before.last.clock, after.first.clock)
    let isBrief = pause.length <= IncidentPolicy.maxInterruption
    let isOpen = !isStray && !hasRecovered(earlier, before: after.first)
    if after.count < OutagePolicy.minFailures {
      if isStray { return !front.wasDiagnosed(before) || !front.wasDiagnosed(after) }
    } else if before.isSparse
      || earlier.areMostly(\.isGatewayError) != later.areMostly(\.isGatewayError)
      || haveOtherRoutes(earlier, later) && !(isOpen && isBrief)
    {
      return false
    }
    let (one, other) = (errorKeys(in: before.span), errorKeys(in: after.span))
    let haveOneError = one == other || !one.isDisjoint(with: other)
    let isRestarted = restarts.contains { restart in pause.contains(restart.whole.span.middle) }
    if isRestarted, !one.isEmpty, !other.isEmpty, !haveOneError { return false }
    return haveOneError && isBrief || isOpen
  }

  /// Whether two runs share no route, or have enough failures to show that their routes differ.
  private func haveOtherRoutes(_ one: Run, _ other: Run) -> Bool {
    func lacksRoutes(of run: Run, in other: Run) -> Bool {
      let routes = other.routes
      return other.total >= HealthPolicy.longSeries && !run.areMostly { routes.contains($0.route) }
    }
    return one.routes.isDisjoint(with: other.routes) || lacksRoutes(of: one, in: other)
      || lacksRoutes(of: other, in: one)
  }

  /// Whether work has succeeded too often for chance: that of the run's main route, or else any.
  private func hasRecovered(_ run: Run, before next: Occurrence) -> Bool {
    let (whole, main) = (run.whole, run.byRoute[0])
    let route = front.activity.routes.first { $0.text == main[0].route && $0.failures.count > 0 }
    let series = route?.failures.kept ?? []
    let own = series.filter { failures in failures.span.shared(with: whole.span) >= 0 }
    guard 2 * main.total > run.total, let route, let first = own.first, let last = own.last,
      !front.activity.hasReplicas
    else {
      let rate = FailureRate(failures: whole.count, successes: whole.successes)
      return abs(next.successes - whole.last.successes) >= rate.successesNeeded
    }
    guard last.last.clock < next.clock else { return false }
    let rate = FailureRate(
      failures: main.total, successes: last.last.successes - first.first.successes)
    let again = series.first { failures in failures.first.clock >= next.clock }
    return (again?.first.successes ?? route.successes) - last.last.successes >= rate.successesNeeded
  }

  private func errorKeys(in span: Span) -> Set<ErrorGroup.Key> {
    let window = span.widened(by: HealthPolicy.sameEvent)
    let series = errors.filter { _, burst in
      burst.count >= HealthPolicy.minRepeats && burst.span.shared(with: window) >= 0
    }
    return Set(series.map(\.group.key))
  }

  // MARK: Side by side

  /// Routes have different faults if they fail at different times, each with an error of its own.
  ///
  /// Neither suffices alone: a database that is down gives many kinds of errors, and a route that
  /// is seldom used notices it late.
  private func dividedByRoute(_ run: Run) -> [Run] {
    var faults: [Run] = []
    for route in run.byRoute {
      let own = route.whole
      let distances = faults.map { fault in fault.whole.span.distance(to: own.span) }
      if let least = distances.min(), let nearest = distances.firstIndex(of: least),
        least <= own.tolerance || !own.canStandAlone
      {
        faults[nearest] += route
      } else {
        faults.append(route)
      }
    }
    guard faults.count > 1 else { return [run] }
    let wordings = faults.map(wordings(of:))
    let haveOwnErrors = wordings.allSatisfy { own in
      own.contains { wording in wordings.count { other in other.contains(wording) } == 1 }
    }
    return haveOwnErrors ? faults : [run]
  }

  /// The innermost messages that began and ended with a fault; one error that names each route is still one.
  private func wordings(of fault: Run) -> Set<Set<String>> {
    let (whole, routeWords) = (fault.whole, Set(fault.routes.flatMap(WorkSign.words)))
    let own = errors.filter { _, burst in
      2 * burst.count >= whole.count && burst.span.distance(to: whole.span) <= whole.tolerance
    }
    let reasons = own.map { group, _ in group.error.message.split(separator: ": ").last ?? "" }
    return Set(reasons.map { reason in WorkSign.words(in: String(reason)).subtracting(routeWords) })
  }
}
