import Findings

/// Divides a burst of failed work among the deployments and the faults in it.
///
/// Each failure goes to one of them at most.
struct OutageDivision {
  private let whole: Outage
  private let services: [ServiceTimeline]
  private let front: ServiceTimeline
  private var activity: Activity { front.activity }
  private let work: [FailedWork]

  init(_ whole: Outage, _ services: [ServiceTimeline]) {
    self.whole = whole
    self.services = services
    front =
      services.first { service in service.name == whole.front } ?? ServiceTimeline(whole.front)
    let countsFailures = whole.kind == .failed && whole.measure == .work
    work = countsFailures ? FailedWork.all(of: whole, in: front.activity) : []
  }

  /// One outage for each fault and for each deployment that `isDeployment` confirms.
  func outages(isDeployment: (Outage, _ among: [Outage]) -> Bool) -> [Outage] {
    let candidates = briefGatewayErrors
    let trial = outages(apartFrom: candidates)
    guard trial.count > 1 else { return candidates.isEmpty ? trial : outages(apartFrom: []) }
    let confirmed = zip(candidates, trial).filter { _, outage in isDeployment(outage, trial) }
    return confirmed.count == candidates.count ? trial : outages(apartFrom: confirmed.map(\.0))
  }

  // MARK: Deployments

  /// The moments in which routes got gateway errors that they got neither before nor after.
  private var briefGatewayErrors: [Burst] {
    let series = work.filter(\.isGatewayError).byRoute.flatMap { route in
      route.overlapping(within: OutagePolicy.lead, by: \.failures).compactMap(\.span)
    }
    let brief = series.filter(Self.isBrief)
    let groups = brief.overlapping(within: OutagePolicy.lag, by: \.self)
    let moments = groups.compactMap(Burst.init(spanning:)).filter { moment in
      let isLast = moment.last.time == whole.last
      let hasEnded =
        whole.status != .ongoing || !isLast
        || activity.answered > moment.last.successes + moment.count
      return hasEnded && Self.isBrief(moment) && moment.count >= HealthPolicy.minRepeats
        && 2 * moment.count >= failures(of: moment).total
    }
    let others = work.filter { share in !share.isGatewayError }
      .overlapping(within: OutagePolicy.lead, by: \.failures).compactMap(\.span)
    // While a server is away, its clients fail too. Together they are one outage, or one deployment.
    let alone = moments.filter { moment in
      !others.contains { other in
        other.count >= HealthPolicy.minRepeats && other.distance(to: moment) <= OutagePolicy.lag
      }
    }
    return alone.suffix(OutagePolicy.maxOutages).map(startingWithError)
  }

  /// The first request of a deployment may have a route that failed before; the front's error dates it.
  private func startingWithError(_ moment: Burst) -> Burst {
    let onsets = activity.errors.all.flatMap(\.bursts.kept).map(\.first).filter { onset in
      (0...HealthPolicy.sameEvent).contains(moment.first.seconds(since: onset) ?? .infinity)
    }
    var longer = moment
    longer.first.time = onsets.compactMap(\.time).min() ?? moment.first.time
    return longer
  }

  private static func isBrief(_ burst: Burst) -> Bool {
    burst.seconds ?? .infinity <= OutagePolicy.maxDeployment
  }

  /// Gateway errors just after a deployment are its own too, also on a route that failed before it.
  private static func isCaused(_ share: FailedWork, by deployment: Burst) -> Bool {
    share.isGatewayError
      && deployment.first.seconds(since: share.failures.first) ?? 0 <= OutagePolicy.streamSkew
      && share.failures.last.seconds(since: deployment.last) ?? 0 <= HealthPolicy.sameEvent
  }

  private func failures(of deployment: Burst) -> [FailedWork] {
    work.filter { share in Self.isCaused(share, by: deployment) }
  }

  // MARK: Faults

  /// The outages of the deployments, and then those of the faults.
  private func outages(apartFrom deployments: [Burst]) -> [Outage] {
    let rest = work.filter { share in
      !deployments.contains { deployment in Self.isCaused(share, by: deployment) }
    }
    let division = SuccessiveFaults(rest, of: front, between: deployments, services)
    let stretches = division.faults
    var faults: [Outage] = []
    for (index, stretch) in stretches.enumerated() {
      let laterRoutes = Array(stretches[(index + 1)...].joined()).routes
      let concurrent =
        whole.failures.successes > 0
        ? ConcurrentFaults(work: stretch, services: services).faults : [stretch]
      for fault in concurrent {
        var outage = outage(of: fault)
        outage.isConcurrent = concurrent.count > 1
        if goesOn(fault, before: laterRoutes) { outage.status = .ongoing }
        if outage.status == .ongoing || !division.isStray(fault) { faults.append(outage) }
      }
    }
    let open = faults.indices.filter { index in faults[index].status == .ongoing }
    for index in open where open.count > 1 { faults[index].isConcurrent = true }
    let all = deployments.map(failures(of:)).map(outage(of:)) + faults
    // What is left beside stray failures is a fault with a period of its own.
    return all.count > 1 || all.count == 1 && deployments.isEmpty && stretches.count > 1
      ? all : [whole]
  }

  /// A route that fails again in a later fault leaves its state to that one.
  private func goesOn(_ fault: [FailedWork], before laterRoutes: Set<String>) -> Bool {
    guard whole.status == .ongoing, let span = fault.span else { return false }
    let silence = whole.failures.last.seconds(since: span.last) ?? 0
    if laterRoutes.isEmpty, silence <= span.tolerance { return true }
    let history = WorkHistory(activity)
    return fault.routes.subtracting(laterRoutes).contains { route in
      history.recovery(of: .named(route)) != .recovered
    }
  }

  /// The outage of a share of the work, as one that is over.
  private func outage(of share: [FailedWork]) -> Outage {
    var outage = whole
    outage.failures = share.span ?? whole.failures
    outage.status = .over
    outage.requests = nil
    outage.route = share.routes.count == 1 ? share.routes.first { route in !route.isEmpty } : nil
    outage.isCut = whole.isCut && outage.first == whole.first
    outage.isEndLost = activity.isLost(after: outage.failures)
    outage.slowWork = whole.slowWork.filter { slow in
      slow.bursts.contains { burst in
        2 * burst.sharedSeconds(with: outage.failures) >= burst.seconds ?? 0
      }
    }
    let showing = services.filter { service in
      service.activity.failures.kept.contains { burst in
        burst.sharedSeconds(with: outage.failures) >= 0
      }
    }
    outage.services.formIntersection(showing.map(\.name) + [whole.front])
    return outage
  }
}
