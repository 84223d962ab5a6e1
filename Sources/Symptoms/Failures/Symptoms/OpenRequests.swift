import Findings
import Health

/// The server errors or the refusals of one route since its last success.
///
/// `RouteHistory` knows them over the whole log. The last requests add their pace.
struct OpenRequests {
  /// `GET /orders/*`; nil if the activity had no room for the route.
  let route: String?
  /// The status and the line of the last one.
  let status: Int
  let line: Evidence?
  let responses: Set<ResponseKind>
  /// Those that are among the last requests, oldest first.
  let recent: [Moment]
  private(set) var count: Int
  private(set) var first: Moment
  let last: Moment
  /// Whether more of them may have come before `first`.
  private(set) var isCountPartial: Bool
  /// How many of them have not lapsed.
  private(set) var attempts: Int

  var isServerError: Bool { WorkOutcome(status: status) == .failed }

  /// One entry for the server errors of each route and one for its refusals, unless they have lapsed.
  static func all(in activity: Activity, among lastErrors: [Activity.Request]) -> [OpenRequests] {
    let groups = Dictionary(grouping: lastErrors, by: \.kind).flatMap { kind, requests in
      let success = RouteHistory.lastSuccess(ofRoute: kind, in: activity)?.record ?? 0
      let isBackToUsual = !activity.routes(hash: kind).compactMap(activity.resumedRefusals).isEmpty
      let unresolved = requests.filter { request in
        request.record >= success && !(isBackToUsual && request.isServerError)
      }
      return Dictionary(grouping: unresolved, by: \.isServerError).values
    }
    let recent = groups.compactMap { requests in OpenRequests(requests, in: activity) }
    let earlier = activity.routes.flatMap { route in
      RouteHistory(of: route, in: activity).uninterruptedRuns.compactMap { burst in
        OpenRequests(earlier: burst, of: route, in: activity)
      }
    }
    return (recent + earlier).sorted { left, right in left.last.record < right.last.record }
  }

  private init?(_ requests: [Activity.Request], in activity: Activity) {
    guard let oldest = requests.first, let newest = requests.last else { return nil }
    let entries = activity.routes(hash: newest.kind)
    route = entries.first?.text
    (status, line) = (newest.status, activity.line(like: newest))
    responses = Set(requests.map(\.response))
    recent = requests.map(\.moment)
    (count, attempts, first, last) = (requests.count, requests.count, oldest.moment, newest.moment)
    // Without a success before them, the failures may have begun in the lines that are missing.
    isCountPartial = activity.lines.isCut && entries.allSatisfy { entry in entry.successes == 0 }
    let ofRoute = activity.lastRequests.all.filter { request in request.kind == newest.kind }
    guard activity.lastRequests.isFull, !ofRoute.contains(where: \.isSuccess) else { return }
    let runs = entries.flatMap { entry in RouteHistory(of: entry, in: activity).uninterruptedRuns }
    guard let burst = runs.first(where: { run in run.last.record == newest.record }) else {
      isCountPartial = true
      return
    }
    // A route counts its server errors, its 404s and its other refusals apart.
    let seen = ofRoute.count { request in
      request.isServerError == newest.isServerError
        && (request.response == .notFound) == (newest.response == .notFound)
    }
    guard burst.count > seen else { return }
    count += burst.count - seen
    if burst.first.record < first.record { first = Moment(burst.first) }
    if !activity.hasLapsed(burst.first) { attempts = count }
  }

  /// Takes a burst that ended before the last requests.
  private init?(earlier burst: Burst, of route: Activity.Route, in activity: Activity) {
    guard burst.last.record < activity.lastRequests.all.first?.record ?? 0, !route.isProbe,
      !activity.hasLapsed(burst.first)
    else { return nil }
    let isOpenFailureBurst = burst == activity.openFailures(of: route)
    let ending = route.responses(ending: burst) { responses in
      isOpenFailureBurst ? responses.outcome == .failed : responses.outcome.isClientError
    }
    guard let ending else { return nil }
    (self.route, status, line, responses) = (
      route.text, ending.status, ending.sample, [ending.kind]
    )
    (count, attempts, first, last) = (
      burst.count, burst.count, Moment(burst.first), Moment(burst.last)
    )
    recent = []
    isCountPartial = activity.lines.isCut && route.successes == 0
  }
}

extension Activity {
  /// Whether so much work has succeeded since a request that it is only listed.
  fileprivate func hasLapsed(_ place: Occurrence) -> Bool {
    let later = lastRequests.successes.count { success in success.record > place.record }
    return later >= HealthPolicy.manyRecords
  }

  /// The line of a request, or else that of an earlier one with its route and status.
  fileprivate func line(like request: Request) -> Evidence? {
    let latest = lastRequests.all.last { other in
      !other.isSuccess && other.isServerError == request.isServerError
    }
    let lastLine = request.isServerError ? lastRequests.lastFailure : lastRequests.lastRefusal
    guard latest != request else { return lastLine }
    let responses = routes(hash: request.kind).flatMap(\.responses)
    return responses.first { known in known.status == request.status }?.sample ?? lastLine
  }
}
