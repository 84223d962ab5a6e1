import Findings
import Health
import Incidents
import Interpretation

/// The routes on which a real client fails or is turned away, whatever the others do.
///
/// A scanner, a wrong password and a missing page are refused too. So only these refusals count: a
/// write to a path that the site serves, a redirect that a client follows until it gives up, and
/// routes that refuse the clients whom they had served.
struct FailingRoutes {
  let activity: Activity
  let scans: PathScans

  /// One refusal may be the user's own mistake.
  private static let minRefusals = 2
  /// Browsers give up after 20 redirects and curl after 50; more than a few such rounds are traffic.
  private static let loopLengths = 20...200
  /// The longest time that a client needs to follow one redirect, in seconds.
  private static let maxRedirectSeconds = 0.5
  /// The most records of the log for each redirect of a loop; a popular short link has more between.
  private static let maxRecordsPerRedirect = 1.25

  /// The symptom of the route that failed last, with one of its lines.
  ///
  /// A stray failure does not hide the recent series of another route.
  var latest: (symptom: Symptom, line: Evidence?)? {
    let all = activity.routes.filter { !$0.text.isEmpty }.compactMap {
      failure(of: $0) ?? refusal(of: $0) ?? loop(of: $0)
    }
    let latestFirst = (all + lostRoutes).sorted { left, right in
      left.symptom.last.record > right.symptom.last.record
    }
    guard let latest = latestFirst.first else { return nil }
    let series = latestFirst.first { symptom, _ in
      let age = latest.symptom.last.seconds(since: symptom.last) ?? .infinity
      return symptom.count >= HealthPolicy.minRepeats && age < HealthPolicy.longTime
    }
    return series ?? latest
  }

  /// The server errors of a route since its last success, or those of a share that keeps failing.
  private func failure(of route: Activity.Route) -> (symptom: Symptom, line: Evidence?)? {
    let history = RouteHistory(of: route, in: activity)
    guard let (burst, responses) = history.fault, !route.isProbe, !scans.explainFailures(of: route)
    else { return nil }
    let isGatewayError = responses.kind.isGatewayError
    let noun = activity.unit == .job ? "run" : "request"
    let share: String
    if let partial = history.partialFailure {
      let total = burst.count + route.successes + route.refusals.count
      let sinceFirst = burst.count + partial.rate.successes + partial.successesSince
      share =
        burst.count == route.failures.count
        ? "\(burst.count) of \(total) \(noun)s"
        : "\(burst.count) of the last \(sinceFirst) accepted \(noun)s"
    } else if wasRefused(route, after: burst.first) {
      share = Phrase.count(burst.count, noun)
    } else {
      share = burst.count == 1 ? "the last \(noun)" : "the last \(burst.count) \(noun)s"
    }
    let preposition = activity.unit == .job ? "of" : "to"
    let phrase = "logged a failure for \(share) \(preposition) \(route.text)"
    var fault = RouteFault(.serverError, phrase)
    fault.isPartial = history.partialFailure != nil
    var found = Self.symptom(fault, burst, responses)
    (found.symptom.kind, found.symptom.isGatewayError) = (.failedRequests, isGatewayError)
    return found
  }

  private var lostRoutes: [(symptom: Symptom, line: Evidence?)] {
    let all = RefusedPeriods(in: activity).all(of: "", until: nil, isProbe: \.isProbe)
    return all.filter { period, _ in period.status == .ongoing }.map { period, line in
      var symptom = Symptom(.refusedRequests, line?.text ?? "", in: period.failures)
      symptom.route = RouteFault(.lost, period.state(of: ""))
      symptom.route?.refusalStatus = period.refusalStatuses.first
      return (symptom, line)
    }
  }

  /// The responses of 404 have an entry of their own.
  private func wasRefused(_ route: Activity.Route, after place: Occurrence) -> Bool {
    activity.routes.contains { entry in
      entry.text == route.text && entry.refusals.kept.last?.last.record ?? 0 > place.record
    }
  }

  private func refusal(of route: Activity.Route) -> (symptom: Symptom, line: Evidence?)? {
    guard let burst = RouteHistory(of: route, in: activity).unresolvedRefusals,
      let responses = route.responses(ending: burst, where: \.outcome.isClientError)
    else { return nil }
    let isPathServed = activity.routes.contains { $0.path == route.path && $0.successes > 0 }
    let (status, count) = (responses.status, responses.count)
    let isRefused =
      switch responses.kind {
      // Smaller bodies pass a limit that refuses the others, so successes between them prove nothing.
      case .bodyTooLarge: count >= (isPathServed ? Self.minRefusals : HealthPolicy.minRepeats)
      // Where others have been let in, a 403 is more likely meant for this one client.
      case .forbidden where isPathServed && !route.isRead:
        min(burst.count, count)
          >= (route.successes > 0 ? HealthPolicy.longSeries : Self.minRefusals)
      default: false
      }
    let phrase = "keeps refusing \(route.text) with \(status): \(Phrase.count(count, "time"))"
    var all = burst
    all.first.time = responses.first
    let fault = RouteFault(
      responses.kind == .bodyTooLarge ? .tooLarge : .forbidden, phrase, path: String(route.path))
    return isRefused ? Self.symptom(fault, all, responses) : nil
  }

  private func loop(of route: Activity.Route) -> (symptom: Symptom, line: Evidence?)? {
    guard let burst = route.openRedirects, Self.loopLengths.contains(burst.count),
      let seconds = burst.seconds, seconds <= Double(burst.count) * Self.maxRedirectSeconds,
      Double(records(during: burst)) <= Double(burst.count) * Self.maxRecordsPerRedirect,
      !route.text.contains("*"),
      let responses = route.responses(
        ending: burst, where: { $0.kind == .redirect })
    else { return nil }
    let what =
      "\(burst.count) responses of \(responses.status) in \(max(1, Int(seconds.rounded()))) s"
    let fault = RouteFault(.redirectLoop, "probably redirects \(route.text) in a loop: \(what)")
    return Self.symptom(fault, burst, responses)
  }

  /// Refused requests do not count, since crawlers and scanners send them at any time.
  private func records(during burst: Burst) -> Int {
    let refusals = activity.lastRequests.all.count { request in
      request.outcome.isClientError && burst.first.record < request.record
        && request.record < burst.last.record
    }
    return burst.last.record - burst.first.record - refusals
  }

  private static func symptom(
    _ fault: RouteFault, _ burst: Burst, _ responses: Activity.Route.Responses
  )
    -> (symptom: Symptom, line: Evidence?)
  {
    var symptom = Symptom(
      .error, responses.sample.text, count: burst.count, first: Moment(burst.first),
      last: Moment(burst.last))
    symptom.kind = .refusedRequests
    symptom.route = fault
    return (symptom, responses.sample)
  }
}

extension Activity.Route {
  package var isProbe: Bool { LoggedWork<String>.isProbe(route: text) }

  fileprivate var isRead: Bool { text.hasPrefix("GET ") || text.hasPrefix("HEAD ") }
  var path: Substring { text.drop { $0 != " " } }
}
