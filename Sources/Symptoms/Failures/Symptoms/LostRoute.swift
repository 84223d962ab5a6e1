import Basics
package import Findings
import Health

/// A period in which a route has refused most requests of the clients that it served steadily before.
///
/// A scanner, a deleted item and a route that never worked are refused too, and are none.
package struct LostRoute {
  let route: Activity.Route
  let refusals: RefusalRuns
  package let requests: Burst
  /// Whether the route has not recovered since.
  private(set) var isOpen: Bool

  /// A proxy may not know a route for so many seconds while the container behind it is replaced.
  private static let minSeconds = 15.0
  /// The successes that the refusals must have displaced; a scanner is quicker than the real clients.
  private static let minMissedSuccesses = 4.0
  /// The share of its former traffic that a route must still get; less is what old links bring.
  private static let minShareOfTraffic = 0.25
  /// A route that keeps this share of its successes turns away only additional clients.
  private static let maxShareOfSuccesses = 0.5
  /// A route that has been gone for so many seconds was removed on purpose.
  private static let maxOpenSeconds = 86_400.0

  private init(_ route: Activity.Route, _ refusals: RefusalRuns, _ requests: Burst) {
    self.route = route
    self.refusals = refusals
    self.requests = requests
    // A limit that is renewed each minute lets several requests in a row pass.
    let runs = refusals.runs.kept.filter(requests.contains)
    let passed = zip(runs, runs.dropFirst()).map { earlier, later in
      later.first.successes - earlier.last.successes
    }
    let usualPass = min(passed.max() ?? 0, HealthPolicy.manyRecords)
    let byChance = FailureRate(failures: requests.count, successes: requests.successes)
    let needed = max(byChance.successesNeeded, Int(Double(usualPass) * HealthPolicy.margin) + 1)
    isOpen = route.successes - requests.last.successes < needed
  }

  package static func all(in activity: Activity) -> [LostRoute] {
    guard !activity.lastRequests.hasGaps, activity.unit != .job else { return [] }
    return activity.routes.filter { route in !route.isProbe }.flatMap { route in
      (route.usage?.refusals ?? []).flatMap { refusals in all(of: refusals, on: route, activity) }
    }
  }

  /// Where a status is routine, strays would blur the ends of a period, so only unbroken runs count.
  private static func all(of refusals: RefusalRuns, on route: Activity.Route, _ activity: Activity)
    -> [LostRoute]
  {
    func lost(among bursts: [Burst]) -> [LostRoute] {
      bursts.filter { burst in burst.count >= HealthPolicy.minRefusals }
        .map { burst in LostRoute(route, refusals, burst) }
        .filter { lost in
          lost.replacesSteadyTraffic && lost.isBeyondChance && lost.affectsUsualClients
            && !lost.concernsOneItem(in: activity)
        }
    }
    let periods = lost(among: refusals.periods.kept)
    let strays = refusals.count - periods.map(\.requests.count).reduce(0, +)
    let exact = periods.filter { period in
      Double(strays) * Double(period.requests.count) <= Double(route.successes)
    }
    let otherRuns = refusals.runs.kept.filter { run in
      !exact.contains { period in period.requests.contains(run) }
    }
    return exact + lost(among: otherRuns)
  }

  /// The lost routes, and the seldom used ones that had the same status only at the same time.
  static func withOthersAffected(in activity: Activity) -> [LostRoute] {
    let proven = all(in: activity)
    guard !proven.isEmpty else { return [] }
    let others = activity.routes.filter { route in route.responses.count > 1 }.flatMap { route in
      (route.usage?.refusals ?? []).flatMap { refusals -> [LostRoute] in
        let alike = proven.filter { lost in lost.refusals.status == refusals.status }
        guard !route.isProbe, !alike.contains(where: { lost in lost.route.text == route.text })
        else { return [] }
        let affected = refusals.periods.kept.compactMap { period -> LostRoute? in
          guard let leading = alike.first(where: { lost in lost.spans(period) }) else { return nil }
          var other = LostRoute(route, refusals, period)
          other.isOpen = leading.isOpen
          return other
        }
        return affected.count == refusals.periods.kept.count ? affected : []
      }
    }
    return proven + others
  }

  /// Its period, in a log that ends at a time.
  package func outage(of service: String, until end: Timestamp?) -> Outage {
    var outage = Outage(front: service, failures: requests)
    outage.route = route.text
    outage.refusalStatuses = [refusals.status]
    let silence = requests.last.time.flatMap { last in end?.seconds(since: last) } ?? 0
    if !isOpen || silence > HealthPolicy.longTime { outage.status = .over }
    return outage
  }

  private func spans(_ other: Burst) -> Bool {
    requests.meets(other)
      && requests.first.seconds(since: other.first) ?? 0 <= Self.minSeconds
      && other.last.seconds(since: requests.last) ?? 0 <= Self.minSeconds
  }

  private var replacesSteadyTraffic: Bool {
    guard requests.count > requests.successes, requests.first.successes >= HealthPolicy.longSeries,
      let seconds = requests.seconds, seconds > Self.minSeconds,
      !isOpen || seconds < Self.maxOpenSeconds,
      let start = route.responses.filter({ $0.outcome == .done }).compactMap(\.first).min(),
      let servedSeconds = requests.first.time?.seconds(since: start)
    else { return false }
    let expected = Double(requests.first.successes) * seconds / max(Self.minSeconds, servedSeconds)
    let kept = Double(requests.successes)
    return expected - kept >= Self.minMissedSuccesses && kept <= Self.maxShareOfSuccesses * expected
      && Double(requests.count) >= Self.minShareOfTraffic * expected
  }

  /// A lookup that often finds nothing has long runs of 404s too.
  private var isBeyondChance: Bool {
    let usual = max(0, refusals.count - requests.count)
    // The run may have begun after any success, so it must be twice as long as a single surprise.
    return requests.count - requests.successes >= 2
      * FailureRate(failures: route.successes, successes: usual).successesNeeded
  }

  private var affectsUsualClients: Bool {
    guard let served = route.usage?.served, let refused = requests.spread else { return true }
    return refused.clients > 1 && refused.sharesClient(with: served)
      || served.clients < HealthPolicy.minRepeats && !refused.hasClients(besides: served)
  }

  /// Whether clients ask for one item that has been deleted or locked.
  private func concernsOneItem(in activity: Activity) -> Bool {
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
