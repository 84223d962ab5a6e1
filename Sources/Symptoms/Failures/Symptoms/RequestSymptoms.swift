import Findings
import Health

/// The requests of a log that have not succeeded since they failed.
struct RequestSymptoms {
  /// At most one each for server errors, client errors and a refused route, each with its last line.
  private(set) var symptoms: [(symptom: Symptom, line: Evidence?)] = []
  let successes: [Moment]
  let probes: [Moment]
  /// The records of the answers that belong to a protocol, and after which the client succeeded.
  private(set) var protocolSteps: Set<Int> = []

  /// The success follows within so many requests and seconds; a client may send several at once.
  private static let maxStep = (requests: 12, seconds: 5.0)

  init(_ activity: Activity) {
    let last = activity.lastRequests
    let scans = PathScans(activity)
    // A probe shares its number with the next record, and the sort is stable.
    let all = (last.probes + last.all).sorted { $0.record < $1.record }
    // A probe that has failed tests something, so its success counts.
    let probeKinds = Set(all.map(\.kind)).filter { kind in
      activity.routes(hash: kind).contains { $0.isProbe && $0.failures.count == 0 }
    }
    let windowStart = last.hasGaps ? 0 : last.all.first?.record ?? 0
    successes =
      Self.lastSuccesses(of: activity, before: windowStart)
      + all.filter { $0.isSuccess && !probeKinds.contains($0.kind) }.map(\.moment)
    probes = all.filter { $0.isSuccess && probeKinds.contains($0.kind) }.map(\.moment)
    var unresolved: [UInt64: [Activity.Request]] = [:]
    for request in all {
      if request.isSuccess {
        unresolved[request.kind] = nil
      } else if Self.isProtocolStep(
        request, before: last.all.drop(while: { $0.record <= request.record }))
      {
        protocolSteps.insert(request.record)
      } else if !Self.isSettledProbe(request, in: activity), !scans.explain(request) {
        unresolved[request.kind, default: []].append(request)
      }
    }
    let failed = unresolved.values.map { $0.filter(\.isServerError) }.filter { !$0.isEmpty }
    let start = failed.joined().map(\.record).min() ?? 0
    // A busy site fails single requests all day. Where others succeed, the same one must fail again.
    let othersSucceed = successes.contains { $0.record > start }
    let repeated = failed.filter { !othersSucceed || $0.count >= HealthPolicy.minRequestFailures }
    add(.failedRequests, repeated, in: activity)
    // A scanner requests each path once.
    let refused = unresolved.values.map { $0.filter { !$0.isServerError } }
      .filter { $0.count >= HealthPolicy.minRepeats }
    let wanted = refused.filter { requests in
      successes.isEmpty || !Self.isUnsolicited(requests[0], in: activity)
    }
    add(.refusedRequests, wanted, in: activity)
    // The successes may be among the lines that a filter has skipped.
    guard !last.hasGaps else { return }
    addRefusals(before: windowStart, in: activity)
    let isFailing = symptoms.contains {
      $0.symptom.count >= HealthPolicy.minRepeats && $0.symptom.kind == .failedRequests
    }
    guard !isFailing, let route = FailingRoutes(activity: activity, scans: scans).latest else {
      return
    }
    if route.symptom.kind == .failedRequests {
      symptoms.removeAll { $0.symptom.kind == .failedRequests }
    }
    if route.symptom.route?.kind == .tooLarge {
      symptoms.removeAll { $0.symptom.last == route.symptom.last }
    }
    symptoms.append(route)
  }

  /// Adds the refusals of a route that later requests, such as a scanner's, have pushed out of the last ones.
  ///
  /// They count if the route has worked, and nothing has succeeded since they began.
  private mutating func addRefusals(before record: Int, in activity: Activity) {
    guard !symptoms.contains(where: { symptom, _ in symptom.kind == .refusedRequests }) else {
      return
    }
    let lastSuccess = successes.last?.record ?? 0
    for route in activity.routes where route.successes > 0 && !route.isProbe {
      guard let burst = route.openRefusals, burst.count >= HealthPolicy.longSeries,
        burst.first.record > lastSuccess, burst.last.record < record,
        let responses = route.responses(ending: burst, where: \.outcome.isClientError)
      else { continue }
      var symptom = Symptom(.refusedRequests, responses.sample.text, in: burst)
      symptom.isAbandoned = responses.outcome == .abandoned
      return symptoms.append((symptom, responses.sample))
    }
  }

  /// The last success of each route that the last requests no longer show.
  private static func lastSuccesses(of activity: Activity, before record: Int) -> [Moment] {
    let places = activity.routes.filter { route in !route.isProbe }.compactMap(\.lastSuccess)
    let earlier = places.filter { place in place.record < record }
    return earlier.map(Moment.init).sorted { left, right in left.record < right.record }
  }

  /// Whether it asks for a file that browsers, crawlers and scanners try on every site.
  private static func isUnsolicited(_ request: Activity.Request, in activity: Activity) -> Bool {
    guard let route = activity.routes(hash: request.kind).first?.text else { return false }
    return ["GET /favicon.", "GET /robots.txt", "GET /."].contains { start in
      route.hasPrefix(start)
    }
  }

  /// Whether a probe has passed since it failed, or was refused while another one passes.
  private static func isSettledProbe(_ request: Activity.Request, in activity: Activity) -> Bool {
    guard let route = activity.routes(hash: request.kind).first, route.isProbe else { return false }
    if request.isServerError { return route.openFailures == nil }
    return activity.lastRequests.probes.last?.record ?? 0 > request.record
  }

  /// Whether it is a 404 before an upload, or a 401 before a login.
  ///
  /// Any success would not do, since a health check succeeds beside a client that is refused.
  private static func isProtocolStep(
    _ request: Activity.Request, before later: ArraySlice<Activity.Request>
  ) -> Bool {
    guard [.loginRequired, .notFound].contains(request.response) else { return false }
    return later.prefix(maxStep.requests).contains { next in
      let seconds = request.time.flatMap { next.time?.seconds(since: $0) } ?? 0
      let isLoggedIn =
        request.response == .loginRequired && next.isSuccess && next.kind == request.kind
      return seconds <= maxStep.seconds && (next.response == .stored || isLoggedIn)
    }
  }

  /// Adds the symptom of the last requests of some routes, counted over the whole log.
  private mutating func add(
    _ kind: Symptom.Kind, _ groups: [[Activity.Request]], in activity: Activity
  ) {
    let requests = groups.joined().sorted { $0.record < $1.record }
    guard let first = requests.first, let last = requests.last else { return }
    let line = Self.line(like: last, in: activity)
    var symptom = Symptom(
      .error, line?.text ?? "status \(last.status)", count: requests.count, first: first.moment,
      last: last.moment, recent: requests.map(\.moment))
    symptom.kind = kind
    symptom.isOfGateway = requests.allSatisfy(\.response.isOfGateway)
    symptom.isAbandoned = requests.allSatisfy { request in request.outcome == .abandoned }
    // Without a success before them, the failures may have begun in the lines that are missing.
    symptom.isCountPartial =
      activity.lines.isCut && activity.routes(hash: first.kind).allSatisfy { $0.successes == 0 }
    // The 404s of a missing icon come all day, and must not date a series of 401s back.
    let usualStatus = groups.max { ($0.count, $0[0].record) < ($1.count, $1[0].record) }?[0].status
    for group in groups where kind == .failedRequests || group[0].status == usualStatus {
      let ofRoute = activity.lastRequests.all.filter { $0.kind == group[0].kind }
      guard activity.lastRequests.isFull, !ofRoute.contains(where: \.isSuccess),
        let newest = group.last
      else { continue }
      guard let burst = Self.burst(endingWith: newest, in: activity) else {
        symptom.isCountPartial = true
        continue
      }
      // A route counts its server errors, its 404s and its other refusals apart.
      let seen = ofRoute.count { request in
        request.isServerError == newest.isServerError
          && (request.response == .notFound) == (newest.response == .notFound)
      }
      guard burst.count > seen else { continue }
      symptom.count += burst.count - seen
      if burst.first.record < symptom.first.record { symptom.first = Moment(burst.first) }
    }
    symptoms.append((symptom, line))
  }

  /// The line of a request, or else that of an earlier one with its route and status.
  private static func line(like request: Activity.Request, in activity: Activity) -> Evidence? {
    let requests = activity.lastRequests
    let latest = requests.all.last { other in
      !other.isSuccess && other.isServerError == request.isServerError
    }
    let lastLine = request.isServerError ? requests.lastFailure : requests.lastRefusal
    guard latest != request else { return lastLine }
    let responses = activity.routes(hash: request.kind).flatMap(\.responses)
    return responses.first { known in known.status == request.status }?.sample ?? lastLine
  }

  /// The failures of a request's route since its last success; nil if their start is unknown.
  ///
  /// That is so for a route that the activity had no room for, in a part of an earlier release, and
  /// for 404s that came both before and after the route's last success.
  private static func burst(endingWith request: Activity.Request, in activity: Activity) -> Burst? {
    let entries = activity.lastRequests.hasGaps ? [] : activity.routes(hash: request.kind)
    let open = entries.flatMap { [$0.openFailures, $0.openRefusals] }.compactMap { $0 }
    guard let burst = open.first(where: { $0.last.record == request.record }) else { return nil }
    // The 404s of a route have an entry of their own, which its successes do not interrupt.
    let successes = entries.flatMap(\.responses).filter {
      $0.outcome == .done && request.response == .notFound
    }
    let isAfterSuccesses = successes.allSatisfy { success in
      guard let end = success.last, let start = burst.first.time else { return false }
      return end <= start
    }
    return isAfterSuccesses ? burst : nil
  }
}

extension Activity.Request {
  var moment: Moment { Moment(record: record, time: time) }
}
