package import Findings
package import Health

/// Finds the periods in which routes refused or redirected the clients whom they had served steadily.
///
/// A scanner, a deleted item and a route that never worked are refused too, and make none.
package struct RefusedPeriods {
  /// The unusual answers of one status on one route.
  private typealias Answers = (
    status: Int, route: String, line: Evidence?, attempts: [UnusualAttempts]
  )

  private let activity: Activity

  /// A conflict depends on the stored data, so it may become the usual answer of a working route.
  private static let conflict = 409
  /// The successes that the refusals must have displaced; a scanner is quicker than the real clients.
  private static let minMissedSuccesses = 4.0
  /// The share of its former traffic that a route must still get; less is what old links bring.
  private static let minShareOfTraffic = 0.25
  /// A route that keeps this share of its successes turns away only additional clients.
  private static let maxShareOfSuccesses = 0.5
  /// A route that has been gone for so many seconds was removed on purpose.
  private static let maxOpenSeconds = 86_400.0

  package init(in activity: Activity) { self.activity = activity }

  /// The periods of one container's log, each with its last refused request.
  package func all(of front: String, until end: Timestamp?, isProbe: (Activity.Route) -> Bool)
    -> [(period: Outage, line: Evidence?)]
  {
    guard !activity.lastRequests.hasGaps, activity.unit != .job else { return [] }
    let routes = activity.routes.filter { route in
      route.successes > 0 && (route.usage?.refusals.isEmpty == false || route.detours != nil)
        && !isProbe(route)
    }
    let found = routes.flatMap(Self.answers(of:))
    return Set(found.map(\.status)).sorted().flatMap { status in
      let own = found.filter { answers in answers.status == status }
      let periods = own.flatMap(\.attempts).periods(
        of: front, until: end, min: IncidentPolicy.minUnusual)
      return periods.compactMap { found, attempts -> (period: Outage, line: Evidence?)? in
        let lost = attempts.filter(isLost)
        // One page that leads elsewhere has moved.
        let minRoutes = ResponseKind(status: status) == .redirect ? 2 : 1
        let names = Set(lost.compactMap(\.route?.text))
        guard lost.total >= IncidentPolicy.minUnusual, names.count >= minRoutes,
          found.status == .over || found.span.length < Self.maxOpenSeconds
        else { return nil }
        var period = found
        period.refusalStatuses = [status]
        let routes = Set(attempts.compactMap(\.route?.text))
        period.route = routes.count == 1 ? routes.first : nil
        let lines = own.filter { answers in names.contains(answers.route) }.compactMap(\.line)
        return (period, lines.max { left, right in left.line ?? 0 < right.line ?? 0 })
      }
    }
  }

  private static func answers(of route: Activity.Route) -> [Answers] {
    let refused = (route.usage?.refusals ?? []).filter { refusals in refusals.status != conflict }
      .map { Answers($0.status, route.text, $0.lastLine, attempts(in: $0, of: route)) }
    let redirects = route.responses.filter { Activity.Route.temporaryRedirects.contains($0.status) }
    guard let detours = route.detours, redirects.count == 1 else { return refused }
    let unusual = UnusualAttempts.all(
      in: detours, of: route, ordinary: route.pages, maxOrdinaryEach: 0)
    return refused + [Answers(redirects[0].status, route.text, redirects[0].sample, unusual)]
  }

  /// A rate limit lets some requests pass, while the strays of a usual status would blur the ends.
  private static func attempts(in refusals: RefusalRuns, of route: Activity.Route)
    -> [UnusualAttempts]
  {
    let choices = [refusals.runs, refusals.periods].map { bursts in
      UnusualAttempts.all(in: bursts, of: route, ordinary: route.successes, maxOrdinaryEach: 1)
    }
    return (choices[0].surprise > choices[1].surprise ? choices[0] : choices[1]).map { found in
      // A limit that is renewed each minute lets several requests in a row pass.
      let runs = refusals.runs.kept.filter(found.burst.contains)
      let passed = zip(runs, runs.dropFirst()).map { $1.first.successes - $0.last.successes }
      let usualPass = Double(min(passed.max() ?? 0, HealthPolicy.manyRecords))
      let rate = FailureRate(failures: found.burst.count, successes: found.burst.successes)
      var attempts = found
      attempts.needed = max(rate.successesNeeded, Int(usualPass * HealthPolicy.margin) + 1)
      return attempts
    }
  }

  private func isLost(_ attempts: UnusualAttempts) -> Bool {
    guard let route = attempts.route else { return false }
    return Self.replaceSteadyTraffic(attempts.burst, of: route)
      && Self.affectUsualClients(attempts.burst, of: route)
      && !concernOneItem(attempts.burst, of: route)
  }

  private static func replaceSteadyTraffic(_ requests: Burst, of route: Activity.Route) -> Bool {
    let served = route.responses.filter { responses in responses.outcome == .done }
    guard let start = served.compactMap(\.first).min() else { return false }
    let before = max(IncidentPolicy.maxInterruption, requests.first.clock - start.clock)
    let expected = Double(requests.first.successes) * requests.span.length / before
    let kept = Double(requests.successes)
    return expected - kept >= minMissedSuccesses && kept <= maxShareOfSuccesses * expected
      && Double(requests.count) >= minShareOfTraffic * expected
  }

  private static func affectUsualClients(_ requests: Burst, of route: Activity.Route) -> Bool {
    guard let served = route.usage?.served, let refused = requests.spread else { return true }
    return refused.clients > 1 && refused.sharesClient(with: served)
      || served.clients < HealthPolicy.minRepeats && !refused.hasClients(besides: served)
  }

  /// Whether clients ask for one item that has been deleted or locked.
  private func concernOneItem(_ requests: Burst, of route: Activity.Route) -> Bool {
    guard !route.text.contains("*") else {
      let servedItems = route.usage?.served?.paths ?? 0
      return requests.spread?.paths ?? 0 < max(2, min(HealthPolicy.minRepeats, servedItems))
    }
    let deletion = "DELETE" + route.text.drop { character in character != " " }
    return activity.routes.contains { other in
      other.text == deletion && other.successes > 0
        && abs(other.lastSuccess?.seconds(since: requests.first) ?? 0) <= HealthPolicy.repairDelay
    }
  }
}

extension ServiceTimeline {
  /// Counts the refusals of its lost routes as failed requests, unless a change asks for their status.
  package mutating func addRefusedPeriods(except intended: Set<Int>) {
    for (index, symptom) in symptoms.enumerated()
    where symptom.route?.refusalStatus.map(intended.contains) == true {
      symptoms[index].isIgnored = true
    }
    let found = logs.flatMap { own in
      RefusedPeriods(in: own).all(of: name, until: log.end.time) { probeRoutes.contains($0.text) }
    }
    refusedPeriods = found.map(\.period).filter { $0.refusalStatuses.isDisjoint(with: intended) }
    for period in refusedPeriods
    where period.refusalStatuses.allSatisfy({ WorkOutcome(status: $0) == .refused }) {
      activity.intervals.countAsFailed(period.failures)
    }
  }
}
