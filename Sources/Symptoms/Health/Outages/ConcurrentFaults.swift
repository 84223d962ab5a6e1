import Findings

/// Divides a period of failed work in which several faults overlap.
///
/// Routes belong to different faults if they began or ceased to fail at different times, each with an
/// error that the others lack. Neither suffices alone: a database that is down gives many kinds of
/// errors, and a route that is seldom used notices it late.
struct ConcurrentFaults {
  /// Routes that failed at the same times.
  private struct Fault {
    var routes: [String]
    var failures: Burst

    /// The seconds by which its first and last failure may miss the true ends.
    var tolerance: Double {
      let meanGap = (failures.seconds ?? 0) / Double(max(1, failures.count))
      return max(OutagePolicy.lag, OutagePolicy.onsetGaps * meanGap)
    }

    var canStandAlone: Bool {
      failures.count >= OutagePolicy.minFailures
        && failures.seconds ?? 0 > OutagePolicy.maxInterruption
    }
  }

  let whole: Outage
  let services: [ServiceTimeline]

  /// One outage for each fault; their counts add up to that of the whole.
  var outages: [Outage] {
    guard whole.kind == .failed, whole.measure == .work, whole.failures.successes > 0,
      let front = services.first(where: { service in service.name == whole.front })
    else { return [whole] }
    let faults = grouped(front.activity.routes.compactMap(fault(of:)))
    guard faults.count > 1, faults.map(\.failures.count).reduce(0, +) == whole.failures.count,
      haveOwnErrors(faults)
    else { return [whole] }
    let history = WorkHistory(front.activity)
    return faults.map { fault in outage(of: fault, history) }
  }

  private func fault(of route: Activity.Route) -> Fault? {
    let bursts = route.failures.kept.filter { burst in
      whole.overlaps(burst.first.time, burst.last.time, within: 0)
    }
    return Burst(spanning: bursts).map { failures in Fault(routes: [route.text], failures: failures)
    }
  }

  /// Adds each route to the larger fault that is nearest in time, unless it clearly differs.
  private func grouped(_ routes: [Fault]) -> [Fault] {
    var faults: [Fault] = []
    for route in routes.sorted(by: { left, right in left.failures.count > right.failures.count }) {
      let distances = faults.map { fault in fault.failures.distance(to: route.failures) }
      guard let distance = distances.min(), let nearest = distances.firstIndex(of: distance),
        distance <= route.tolerance || !route.canStandAlone,
        let failures = Burst(spanning: [faults[nearest].failures, route.failures])
      else {
        faults.append(route)
        continue
      }
      faults[nearest] = Fault(routes: faults[nearest].routes + route.routes, failures: failures)
    }
    return faults
  }

  private func haveOwnErrors(_ faults: [Fault]) -> Bool {
    let wordings = faults.map(errorWordings)
    return wordings.allSatisfy { own in
      own.contains { wording in wordings.count { other in other.contains(wording) } == 1 }
    }
  }

  /// The words of each error that began and ended with a fault, and came with most of its failures.
  private func errorWordings(of fault: Fault) -> Set<Set<String>> {
    let groups = services.prefix(OutagePolicy.maxServices).flatMap(\.activity.errors.all)
    let routeWords = Set(fault.routes.flatMap(WorkSign.words))
    let own = groups.filter { group in
      let bursts = group.bursts.kept.filter { burst in
        whole.overlaps(burst.first.time, burst.last.time, within: 0)
      }
      guard !group.key.isWarning, let span = Burst(spanning: bursts) else { return false }
      return span.distance(to: fault.failures) <= fault.tolerance
        && 2 * span.count >= fault.failures.count
    }
    // One error that names each route is still one error.
    return Set(own.map { group in WorkSign.words(in: group.error.message).subtracting(routeWords) })
  }

  private func outage(of fault: Fault, _ history: WorkHistory) -> Outage {
    var outage = whole
    outage.failures = fault.failures
    outage.requests = nil
    outage.route = fault.routes.count == 1 ? fault.routes.first : nil
    outage.isConcurrent = true
    outage.isCut = whole.isCut && fault.failures.first.time == whole.first
    let silence = whole.failures.last.seconds(since: fault.failures.last) ?? 0
    let hasRecovered = fault.routes.allSatisfy { route in
      history.recovery(of: .named(route)) == .recovered
    }
    if hasRecovered, silence > fault.tolerance { outage.status = .over }
    return outage
  }
}
