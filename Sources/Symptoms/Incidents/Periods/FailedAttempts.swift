import Findings
import Health

/// Failed requests or jobs of one route, which are the smallest share of a period that a fault can have.
struct FailedAttempts: Equatable {
  /// Empty for a route that the activity had no room for.
  let route: String
  /// Whether a proxy answered in place of its server.
  let isGatewayError: Bool
  let burst: Burst

  /// The shares of a burst of failures; empty unless they add up to its count.
  static func all(in whole: Burst, of activity: Activity) -> [FailedAttempts] {
    func isWithin(_ burst: Burst) -> Bool { burst.span.shared(with: whole.span) >= 0 }
    // Some proxies log the time at which a request began, so its last line need not be its latest.
    let cells = (activity.failureCells?.all ?? []).filter { cell in
      isWithin(cell.failures) || !activity.hasReplicas && whole.contains(cell.failures)
    }
    let names = Dictionary(grouping: cells, by: \.route).mapValues { same in
      activity.routes(hash: same[0].route).first?.text ?? ""
    }
    let ofCells = cells.map { cell in
      FailedAttempts(
        route: names[cell.route] ?? "",
        isGatewayError: ResponseKind(status: cell.status).isGatewayError, burst: cell.failures)
    }
    // The old outages of a long log have lost their cells.
    let ofRoutes = activity.routes.flatMap { route in
      route.failures.kept.filter(isWithin).map { run in
        FailedAttempts(route: route.text, isGatewayError: false, burst: run)
      }
    }
    guard whole.first.time != nil else { return [] }
    return [ofCells, ofRoutes].first { shares in shares.total == whole.count } ?? []
  }
}

extension [FailedAttempts] {
  var total: Int { reduce(0) { sum, share in sum + share.burst.count } }
  var routes: Set<String> { Set(map(\.route)) }

  /// All of them as one burst; the list must not be empty.
  var whole: Burst { Burst(spanning: map(\.burst)) ?? self[0].burst }

  /// One list for each route, the largest first.
  var byRoute: [[FailedAttempts]] {
    Dictionary(grouping: self, by: \.route).values.sorted { left, right in
      (left.total, right[0].route) > (right.total, left[0].route)
    }
  }

  /// Whether more than half of the failures pass a test.
  func areMostly(_ holds: (FailedAttempts) -> Bool) -> Bool { 2 * filter(holds).total > total }
}

extension Burst {
  /// Whether its failures are many and lasting enough to be told apart from those beside them.
  var canStandAlone: Bool {
    count >= OutagePolicy.minFailures && span.length > IncidentPolicy.maxInterruption
  }

  /// Whether it has so few failures among its successes that they are a site's noise.
  var isSparse: Bool { successes > count * OutagePolicy.maxSuccessesPerFailure }
}
