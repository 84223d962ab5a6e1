package import Findings

/// The routes and jobs of a log that have ever failed; decides whether a period of failures is over.
package struct RouteHistories {
  private let activity: Activity
  private let routes: [RouteHistory]

  package init(_ activity: Activity) {
    self.activity = activity
    let failed = activity.routes.filter { route in !route.failures.kept.isEmpty }
    routes = failed.map { route in RouteHistory(of: route, in: activity) }
  }

  /// The failures of the routes that have recovered since.
  var pastFailures: [Burst] {
    routes.filter { route in route.unresolvedFailures == nil }.flatMap(\.resolvedFailures)
  }

  /// The names of those that have not recovered.
  package var failing: Set<String> {
    Set(routes.filter { route in route.unresolvedFailures != nil }.map(\.route.text))
  }

  /// Whether the requests that failed have succeeded again, and more of them than by chance.
  package func hasRecovered(from burst: Burst, laterSuccesses later: Int) -> Bool {
    let recovered = routes.flatMap(\.resolvedFailures).filter(burst.contains)
    // A route that nobody requests any more shares the recovery of one that failed with it.
    let recoveredAtEnd = recovered.filter { run in
      burst.last.seconds(since: run.last) ?? 0 <= OutagePolicy.lag
    }
    let hasEnded = 2 * recovered.map(\.count).reduce(0, +) > burst.count
    for route in routes {
      guard let failures = route.unresolvedFailures, failures.meets(burst) else { continue }
      // A route that has failed again since then keeps its later period open, and not this one.
      if hasEnded, failures.last.record > burst.last.record { continue }
      guard route.partialFailure == nil else { return false }
      let beganWithOthers = recoveredAtEnd.contains { run in
        run.first.seconds(since: failures.first) ?? 0 <= max(OutagePolicy.lead, run.tolerance)
      }
      let sharesRecovery = beganWithOthers && later >= HealthPolicy.longSeries
      if failures.count >= HealthPolicy.minRepeats, !sharesRecovery { return false }
    }
    guard let latest = activity.failures.kept.last, latest.last.record <= burst.last.record
    else { return true }
    let rate = FailureRate(failures: burst.count, successes: burst.successes)
    let needed = isIntermittent(burst) ? rate.successesNeeded : 0
    return later >= max(HealthPolicy.minRepeats, min(needed, HealthPolicy.manyRecords))
  }

  /// Whether a route failed and succeeded by turns, as when one of several replicas is broken.
  package func isIntermittent(_ burst: Burst) -> Bool {
    activity.routes.contains { route in
      route.failures.kept.count(where: burst.contains) >= OutagePolicy.minFlaps
    }
  }
}

extension ServiceTimeline {
  /// Whether it has a series of failed requests or jobs from which it has not recovered.
  var hasOpenFailures: Bool {
    let routes = RouteHistories(activity)
    let bursts = activity.failures.kept + activity.routes.flatMap(\.failures.kept)
    return bursts.contains { burst in
      burst.count >= OutagePolicy.minFailures
        && !routes.hasRecovered(from: burst, laterSuccesses: successes(after: burst.last.record))
    }
  }
}
