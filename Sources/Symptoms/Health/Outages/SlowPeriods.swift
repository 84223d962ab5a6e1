import Findings
import Platform

/// Finds the periods in which the work of one container was slow, or its clients gave up waiting.
///
/// Each route is compared with its own past, so an export that is always slow has no such period.
struct SlowPeriods {
  let log: WorkLog

  /// A burst of slow or abandoned work of one route.
  private struct Run {
    let route: String
    let burst: Burst
    let surprise: Double
    /// The route's ordinary work since.
    let later: Int
    /// The route's median in seconds, without its slow work.
    var usual: Double = 0
  }

  var slow: [Outage] {
    let (activity, routes) = (log.activity, log.activity.routes)
    let found = outages(.slow, of: routes.flatMap(slowRuns))
    // Where most paths are asked for only a few times, all work counts as one route.
    let counts = routes.compactMap(\.timing?.durations.count)
    let comparable = counts.filter { $0 >= 2 * OutagePolicy.minFailures }.reduce(0, +)
    guard found.isEmpty, let all = activity.timing, 2 * comparable < all.durations.count
    else { return found }
    let runs = slowRuns(of: "", all, unserved: activity.failures.count)
    return outages(.slow, of: runs.filter { $0.burst.count > $0.burst.successes })
  }

  var abandoned: [Outage] {
    let all = log.activity.routes.flatMap { route -> [Run] in
      guard let bursts = route.abandoned else { return [] }
      return runs(of: route.text, bursts, ordinary: route.successes).filter { run in
        route.timing != nil || !Self.mayBeCancelled(run.burst)
      }
    }
    return outages(.failed, of: all)
  }

  /// Whether clients left only now and then, amid other work, as browsers do with each page.
  ///
  /// This stands in for the time that they waited, where the log has no durations.
  private static func mayBeCancelled(_ burst: Burst) -> Bool {
    let isSparse = burst.seconds ?? 0 > HealthPolicy.maxRetryGap * Double(burst.count)
    return isSparse && burst.last.record - burst.first.record >= 2 * (burst.count - 1)
  }

  private func slowRuns(of route: Activity.Route) -> [Run] {
    guard let timing = route.timing, !log.isProbe(route) else { return [] }
    let unserved = route.responses.filter { responses in
      responses.outcome == .done ? responses.kind == .notModified : !responses.kind.isUnanswered
    }
    return slowRuns(of: route.text, timing, unserved: unserved.map(\.count).reduce(0, +))
  }

  /// The runs at the limit that best parts the slow work from the rest.
  private func slowRuns(of route: String, _ timing: Timing, unserved: Int) -> [Run] {
    let choices = timing.longWork.map { limit, bursts -> [Run] in
      let faster = timing.durations.below(limit)
      // A quick error or `Not Modified` does not show how long the work takes.
      guard let usual = faster.median, limit >= 2 * usual,
        faster.count > unserved
      else { return [] }
      return runs(of: route, bursts, ordinary: faster.count, usual: usual).filter { run in
        run.burst.spent?.mean ?? 0 >= OutagePolicy.slowFactor * usual
      }
    }
    func surprise(of runs: [Run]) -> Double { runs.map(\.surprise).reduce(0, +) }
    return choices.max { surprise(of: $0) < surprise(of: $1) } ?? []
  }

  /// The bursts that follow ordinary work, and are too dense for chance.
  private func runs(of route: String, _ bursts: Bursts, ordinary: Int, usual: Double = 0)
    -> [Run]
  {
    bursts.kept.compactMap { burst in
      guard burst.count > 1, burst.first.successes >= OutagePolicy.minFailures,
        burst.successes <= burst.count * OutagePolicy.maxOrdinaryPerSlow
      else { return nil }
      let surprise = Self.surprise(of: burst, among: bursts.count, ordinary: ordinary)
      guard surprise > 0, !WorkSign.heldOpen.isIn(route) else { return nil }
      let later = ordinary - burst.last.successes
      return Run(route: route, burst: burst, surprise: surprise, later: later, usual: usual)
    }
  }

  /// The log-likelihood ratio of a share of slow work that differs in the burst, against an even one.
  ///
  /// A long log has many places for a burst by chance, so their number is taken off.
  private static func surprise(of burst: Burst, among slow: Int, ordinary: Int) -> Double {
    func fit(_ slow: Int, _ ordinary: Int) -> Double {
      let counts = [slow, ordinary].filter { $0 > 0 }.map(Double.init)
      return counts.map { $0 * logarithm($0 / counts.reduce(0, +)) }.reduce(0, +)
    }
    let apart =
      fit(burst.count, burst.successes) + fit(slow - burst.count, ordinary - burst.successes)
    return apart - fit(slow, ordinary) - logarithm(Double(slow + ordinary))
  }

  private func outages(_ kind: Incident.Kind, of runs: [Run]) -> [Outage] {
    runs.overlapping(within: OutagePolicy.lead, by: \.burst).compactMap { runs in
      guard let whole = Burst(spanning: runs.map(\.burst)), whole.count >= OutagePolicy.minFailures,
        whole.seconds ?? 0 > OutagePolicy.maxInterruption,
        runs.map(\.surprise).reduce(0, +) >= OutagePolicy.minSurprise, !isWarmUp(whole)
      else { return nil }
      var outage = log.outage(kind, whole, isOver: isOver(runs, at: whole.last))
      outage.measure = kind == .slow ? .work : .abandoned
      outage.slowWork = runs.filter { $0.burst.spent?.mean != nil }.map { run in
        Outage.SlowWork(
          service: outage.front, route: run.route, bursts: [run.burst], usual: run.usual)
      }
      return outage
    }
  }

  /// Whether the routes that were slow to the end have done more ordinary work than in between.
  private func isOver(_ runs: [Run], at end: Occurrence) -> Bool {
    let last = runs.filter { end.seconds(since: $0.burst.last) ?? 0 <= OutagePolicy.lead }
    let inBetween = last.map { $0.burst.successes / $0.burst.count }.min() ?? 0
    let needed = OutagePolicy.minFailures * (1 + 2 * inBetween)
    let quiet = log.end.seconds(since: end) ?? 0
    return last.map(\.later).reduce(0, +) >= needed && quiet >= HealthPolicy.minQuiet
      || quiet > HealthPolicy.longTime
  }

  /// A program fills its caches with the first work after its start.
  private func isWarmUp(_ burst: Burst) -> Bool {
    log.starts.contains { start in
      abs(burst.first.time?.seconds(since: start) ?? .infinity) <= OutagePolicy.lead
        && burst.seconds ?? 0 <= HealthPolicy.repairDelay
    }
  }
}
