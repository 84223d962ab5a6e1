import Findings
import Health

/// Finds the periods in which the requests or jobs of one service failed.
struct FailedPeriods {
  private let service: Service
  private let stack: Stack
  private let scans: PathScans
  private let routes: RouteHistories
  private var activity: Activity { service.activity }

  init(of service: Service, in stack: Stack) {
    (self.service, self.stack) = (service, stack)
    (scans, routes) = (PathScans(service.activity), RouteHistories(service.activity))
  }

  var all: [Outage] {
    // Each replica has bursts of its own.
    let all = activity.failures.kept.overlapping(within: HealthPolicy.sameEvent, by: \.self)
    let bursts = all.compactMap(Burst.init(spanning:)).filter { burst in
      (burst.count >= OutagePolicy.minFailures || service.wasDiagnosed(burst))
        && !scans.contain(record: burst.last.record)
    }
    var periods = bursts.largest(by: \.count).flatMap(periods(in:))
    // A route that is seldom used can fail every time, and still be lost among the other requests.
    for route in activity.routes where !scans.explainFailures(of: route) {
      for run in route.failures.kept where run.count >= OutagePolicy.minFailures {
        // Crawlers ask for a path that never existed once in a while, for months.
        let isRare = run.seconds ?? 0 > HealthPolicy.longTime * Double(run.count)
        let covering = periods.filter { period in period.span.shared(with: run.span) >= 0 }
        guard !isRare || route.successes > 0,
          covering.map(\.failures.count).reduce(0, +) < run.count
        else { continue }
        periods.removeAll(where: covering.contains)
        periods.append(period(run, routes: [route.text], isOpen: isOpen(run)))
      }
    }
    return periods
  }

  private func periods(in burst: Burst) -> [Outage] {
    let attempts = FailedAttempts.all(in: burst, of: activity)
    guard !attempts.isEmpty else { return undivided(burst, routes: []) }
    let division = FaultDivision(attempts, of: service, in: stack)
    let faults = division.faults.joined()
    guard faults.count + division.restarts.count > 1 else {
      return undivided(burst, routes: attempts.routes)
    }
    var all = (faults + division.restarts).sorted { $0.whole.last.clock < $1.whole.last.clock }
    // The last few failures may yet turn out to be a restart; until then the fault before them goes on.
    if isOpen(burst), let last = all.last, last.total < OutagePolicy.minFailures,
      last.whole.first.clock - all[all.count - 2].whole.last.clock <= IncidentPolicy.maxInterruption
    {
      all.removeLast()
      all[all.count - 1] += last
    }
    let open = isOpen(burst) ? openRuns(among: all) : []
    let concurrent = division.faults.filter { overlapping in overlapping.count > 1 }.joined()
    return all.compactMap { run in
      let isOpen = open.contains(run)
      guard division.restarts.contains(run) && !isOpen || isPeriod(run.whole, isOpen: isOpen) else {
        return nil
      }
      var period = period(run.whole, routes: run.routes, isOpen: isOpen)
      period.isConcurrent = concurrent.contains(run) || isOpen && open.count > 1
      return period
    }
  }

  private func undivided(_ burst: Burst, routes: Set<String>) -> [Outage] {
    guard isPeriod(burst, isOpen: isOpen(burst)) else { return [] }
    var period = period(burst, routes: burst.successes > 0 ? routes : [], isOpen: isOpen(burst))
    period.requests = activity.hasReplicas ? nil : burst.count + burst.successes
    return [period]
  }

  /// History never changes what is said of the present.
  private func isPeriod(_ failures: Burst, isOpen: Bool) -> Bool {
    !failures.isSparse
      && (failures.count >= OutagePolicy.minFailures || !isOpen && service.wasDiagnosed(failures))
  }

  private func isOpen(_ burst: Burst) -> Bool {
    let later = service.timeline.successes(after: burst.last.record)
    guard !routes.hasRecovered(from: burst, laterSuccesses: later) else { return false }
    // A later period takes the state of each route that has failed in it.
    let isFollowed = activity.failures.kept.contains { next in
      next.first.record > burst.last.record && next.count >= OutagePolicy.minFailures
        && !next.isSparse
    }
    return !isFollowed
      || activity.routes.contains { route in
        guard let open = activity.openFailures(of: route), open.count >= HealthPolicy.minRepeats,
          open.meets(burst), open.last.record <= burst.last.record
        else { return false }
        // A gateway error says nothing about its route.
        return route.responses(ending: open) { $0.outcome == .failed }?.kind.isGatewayError == false
      }
  }

  /// The runs that were the last to fail on a route that has not recovered; or else the last of all.
  private func openRuns(among runs: [FaultDivision.Run]) -> [FaultDivision.Run] {
    let failing = routes.failing
    let open = runs.indices.filter { index in
      let later = Array(runs[(index + 1)...].joined()).routes
      let whole = runs[index].whole
      let goesOn = runs[runs.count - 1].whole.last.clock - whole.last.clock <= whole.tolerance
      let own = runs[index].filter { share in goesOn || !share.isGatewayError }
      return !own.routes.subtracting(later).isDisjoint(with: failing)
    }
    return open.isEmpty ? runs.suffix(1) : open.map { index in runs[index] }
  }

  private func period(_ failures: Burst, routes: Set<String>, isOpen: Bool) -> Outage {
    var period = Outage(front: service.name, failures: failures)
    period.unit = activity.unit
    period.status = isOpen ? .ongoing : .over
    period.route = routes.count == 1 ? routes.first { route in !route.isEmpty } : nil
    period.isCut = beginsLog(failures)
    period.isEndLost = activity.isLost(after: failures)
    return period
  }

  /// Whether neither a success nor a start precedes the failures, as after a rotation.
  private func beginsLog(_ burst: Burst) -> Bool {
    let first = burst.first
    guard first.successes == 0, activity.failures.kept.first?.first == first else { return false }
    let hasBanner = activity.kinds.contains { kind in
      !kind.role.isTrouble && kind.bursts.kept.first?.first.record ?? .max < first.record
    }
    // A client without a banner starts together with the servers that have one.
    let others = stack.services.map(\.timeline).filter {
      $0.name != service.name && $0.log.starts > 0
    }
    let starts = others.map(\.log.start) + [service.timeline.container?.started]
    return !hasBanner
      && !starts.compactMap(\.self).contains { abs(first.clock - $0.clock) <= OutagePolicy.lead }
  }
}

extension [ServiceTimeline] {
  /// Adds the failed requests of each service that also succeeds, where no single route shows them.
  package mutating func addIntermittentFailures() {
    let candidates = indices.filter { index in
      self[index].activity.failures.count >= HealthPolicy.longSeries
        && !self[index].symptoms.contains { symptom in symptom.route?.isPartial == true }
    }
    guard !candidates.isEmpty else { return }
    let stack = Stack(self, now: nil) { _, _, _ in nil }
    for index in candidates {
      let service = stack.services[index]
      let open = FailedPeriods(of: service, in: stack).all.filter { $0.status == .ongoing }
      guard let failures = Burst(spanning: open.map(\.failures)),
        failures.count >= HealthPolicy.longSeries,
        RouteHistories(service.activity).isIntermittent(failures),
        let request = service.activity.lastRequests.lastFailure
      else { continue }
      let symptom = Symptom(.failedRequests, request.text, in: failures)
      // The indexes of the other symptoms must stay, so a shorter run is replaced in its place.
      if let known = self[index].symptoms.firstIndex(where: { $0.kind == .failedRequests }) {
        self[index].symptoms[known] = symptom
      } else {
        self[index].symptoms.append(symptom)
      }
    }
  }
}

extension Array {
  /// As many as a report can tell, in their order; of equal ones, the later.
  func largest(by size: (Element) -> Int) -> [Element] {
    let ranked = indices.sorted { left, right in
      (size(self[left]), left) > (size(self[right]), right)
    }
    return ranked.prefix(IncidentPolicy.maxPeriods).sorted().map { index in self[index] }
  }
}
