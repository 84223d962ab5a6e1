import Basics
package import Findings
import Health

/// A run of 404s with which a route has turned away the clients that it served steadily before.
///
/// A scanner, a deleted item and a route that never worked get 404 too, and are none.
package struct LostRoute {
  let route: Activity.Route
  package let requests: Burst

  /// A proxy may not know a route for so many seconds while the container behind it is replaced.
  private static let minSeconds = 15.0
  /// The successes that the run must have displaced; a scanner is quicker than the real clients.
  private static let minMissedSuccesses = 4.0
  /// The share of its former traffic that a route must still get; less is what old links bring.
  private static let minShareOfTraffic = 0.25
  /// A route that has been gone for so many seconds was removed on purpose.
  private static let maxOpenSeconds = 86_400.0

  package static func all(in activity: Activity) -> [LostRoute] {
    guard !activity.lastRequests.hasGaps else { return [] }
    return activity.routes.flatMap { route in
      (route.usage?.notFound.kept ?? []).map { run in LostRoute(route: route, requests: run) }
    }.filter { lost in
      lost.replacesSteadyTraffic && lost.isBeyondChance && lost.affectsAllClients
        && !lost.isOfDeletedItem(in: activity) && !lost.route.isProbe
    }
  }

  /// Whether the route has not succeeded since.
  var isOpen: Bool { requests.last.successes == route.successes }

  /// Its period, in a log that ends at a time.
  package func outage(of service: String, until end: Timestamp?) -> Outage {
    var outage = Outage(front: service, failures: requests)
    outage.route = route.text
    outage.isNotFound = true
    let silence = requests.last.time.flatMap { last in end?.seconds(since: last) } ?? 0
    if !isOpen || silence > HealthPolicy.longTime { outage.status = .over }
    return outage
  }

  private var replacesSteadyTraffic: Bool {
    guard requests.count >= HealthPolicy.minRefusals,
      requests.first.successes >= HealthPolicy.longSeries,
      let seconds = requests.seconds, seconds > Self.minSeconds,
      !isOpen || seconds < Self.maxOpenSeconds,
      let start = route.responses.filter({ $0.outcome == .done }).compactMap(\.first).min(),
      let servedSeconds = requests.first.time?.seconds(since: start)
    else { return false }
    let missed = Double(requests.first.successes) * seconds / max(Self.minSeconds, servedSeconds)
    return missed >= Self.minMissedSuccesses
      && Double(requests.count) >= Self.minShareOfTraffic * missed
  }

  /// A lookup that often finds nothing has long runs of 404s too.
  private var isBeyondChance: Bool {
    let usual = max(0, (route.usage?.notFound.count ?? 0) - requests.count)
    // The run may have begun after any success, so it must be twice as long as a single surprise.
    return requests.count >= 2
      * FailureRate(failures: route.successes, successes: usual).successesNeeded
  }

  private var affectsAllClients: Bool {
    guard let served = route.usage?.served, let refused = requests.spread else { return true }
    return refused.clients > 1
      || served.clients < HealthPolicy.minRepeats && !refused.hasClients(besides: served)
  }

  private func isOfDeletedItem(in activity: Activity) -> Bool {
    guard !route.text.contains("*") else {
      let servedItems = route.usage?.served?.paths ?? 0
      return requests.spread?.paths ?? 0 < max(2, min(HealthPolicy.minRepeats, servedItems))
    }
    return activity.routes.contains { other in
      other.text == "DELETE" + route.path && other.successes > 0
        && abs(other.lastSuccess?.seconds(since: requests.first) ?? 0) <= HealthPolicy.repairDelay
    }
  }
}
