package import Findings

/// The bursts of server errors in which one client tried many unknown paths, while others were served.
///
/// Some sites answer 500 where 404 would be right. That is an error to list, and no outage.
package struct PathScans {
  private let bursts: [Burst]

  package init(_ activity: Activity) {
    bursts = activity.failures.kept.filter { burst in Self.isScan(burst, in: activity) }
  }

  /// Whether a record lies in a scan, or is the error that its first request caused.
  package func contain(record: Int) -> Bool {
    bursts.contains { scan in
      scan.first.record - HealthPolicy.minRepeats <= record && record <= scan.last.record
    }
  }

  package func explain(_ request: Activity.Request) -> Bool {
    request.isServerError && contain(record: request.record)
  }

  /// Whether a route has never succeeded, and a scanner was the last to ask for it.
  package func explainFailures(of route: Activity.Route) -> Bool {
    guard route.successes == 0, let failures = route.failures.kept.last else { return false }
    return contain(record: failures.last.record)
  }

  private static func isScan(_ burst: Burst, in activity: Activity) -> Bool {
    guard let spread = burst.spread, spread.clients == 1,
      spread.paths >= OutagePolicy.minScannedPaths,
      spread.paths * HealthPolicy.minRepeats > min(burst.count, RequestSpread.maxCount),
      activity.servedSpread?.hasClients(besides: spread) == true
    else { return false }
    let knownRoutes = activity.routes.filter { route in route.successes > 0 }
    let hasKnownRouteFailed = knownRoutes.flatMap(\.failures.kept).contains(where: burst.meets)
    let lastSuccess = activity.lastRequests.successes.last
    return !hasKnownRouteFailed && lastSuccess?.record ?? 0 > burst.first.record
  }
}
