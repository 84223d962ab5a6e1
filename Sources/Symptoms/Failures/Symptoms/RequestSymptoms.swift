import Findings
import Health
import Interpretation

/// The requests of a log that have not succeeded since they failed.
struct RequestSymptoms {
  /// At most one each for server errors, client errors and a refused route, each with its last line.
  private(set) var symptoms: [(symptom: Symptom, line: Evidence?)] = []
  let successes: [Moment]
  let probes: [Moment]
  /// The records of the answers that belong to a protocol, and after which the client succeeded.
  let protocolSteps: Set<Int>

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
    let testedProbes = last.probes.filter { probe in !probeKinds.contains(probe.kind) }
    let served = last.successes.filter { request in !probeKinds.contains(request.kind) }
    successes = (testedProbes + served).map(\.moment).sorted { left, right in
      left.record < right.record
    }
    probes = all.filter { $0.isSuccess && probeKinds.contains($0.kind) }.map(\.moment)
    let steps = all.filter { request in Self.isProtocolStep(request, in: activity) }
    protocolSteps = Set(steps.map(\.record))
    let unexplained = all.filter { request in
      !request.isSuccess && !steps.contains(request) && !Self.isRefusedProbe(request, in: activity)
        && !scans.explain(request)
    }
    let open = OpenRequests.all(in: activity, among: unexplained)
    let failed = open.filter { requests in
      requests.isServerError && !scans.contain(record: requests.last.record)
    }
    let start = failed.map { requests in (requests.recent.first ?? requests.first).record }.min()
    // A busy site fails single requests all day. Where others succeed, the same one must fail again.
    let othersSucceed = successes.last?.record ?? 0 > start ?? 0
    let needed = othersSucceed ? HealthPolicy.minRequestFailures : 1
    add(.failedRequests, failed.filter { requests in requests.attempts >= needed })
    // A scanner requests each path once.
    let attempts = activity.turnsAllAway ? 1 : HealthPolicy.minRepeats
    let refused = open.filter { requests in
      !requests.isServerError && requests.attempts >= attempts
        && (successes.isEmpty || !Self.isUnsolicited(requests.route))
        && (activity.served == nil || !Self.areUnusedConnections(requests))
    }
    add(.refusedRequests, refused)
    // The successes may be among the lines that a filter has skipped.
    guard !last.hasGaps else { return }
    let isFailing = symptoms.contains {
      $0.symptom.count >= HealthPolicy.minRepeats && $0.symptom.kind == .failedRequests
    }
    guard !isFailing, let route = FailingRoutes(activity: activity, scans: scans).latest else {
      return
    }
    if route.symptom.kind == .failedRequests {
      symptoms.removeAll { $0.symptom.kind == .failedRequests }
    }
    if [.tooLarge, .lost].contains(route.symptom.route?.kind) {
      symptoms.removeAll { $0.symptom.last == route.symptom.last }
    }
    symptoms.append(route)
  }

  /// Whether a route is a file that browsers, crawlers and scanners try on every site.
  private static func isUnsolicited(_ route: String?) -> Bool {
    ["GET /favicon.", "GET /robots.txt", "GET /."].contains { start in
      route?.hasPrefix(start) == true
    }
  }

  /// Whether clients opened connections and sent no request, as browsers do to be ready.
  private static func areUnusedConnections(_ requests: OpenRequests) -> Bool {
    [400, 408].contains(requests.status) && requests.line?.text.contains(#" "-" 40"#) == true
  }

  /// A missing page of metrics leaves its container healthy.
  private static func isHealthCheck(_ route: String) -> Bool {
    LoggedWork<String>.isProbe(route: route) && !route.hasSuffix("/metrics")
  }

  /// Whether a probe was refused while another one passes.
  private static func isRefusedProbe(_ request: Activity.Request, in activity: Activity) -> Bool {
    !request.isServerError && activity.routes(hash: request.kind).first?.isProbe == true
      && activity.lastRequests.probes.last?.record ?? 0 > request.record
  }

  /// Whether it is a 404 before an upload, or a 401 before a login.
  ///
  /// Any success would not do, since a health check succeeds beside a client that is refused.
  private static func isProtocolStep(_ request: Activity.Request, in activity: Activity) -> Bool {
    guard [.loginRequired, .notFound].contains(request.response) else { return false }
    let later = activity.lastRequests.all.drop { other in other.record <= request.record }
    return later.prefix(maxStep.requests).contains { next in
      let seconds = request.time.flatMap { next.time?.seconds(since: $0) } ?? 0
      let isLoggedIn =
        request.response == .loginRequired && next.isSuccess && next.kind == request.kind
      return seconds <= maxStep.seconds && (next.response == .stored || isLoggedIn)
    }
  }

  /// Adds one symptom for the open requests of some routes, which are in the order of their ends.
  private mutating func add(_ kind: Symptom.Kind, _ routes: [OpenRequests]) {
    let busiest = routes.reversed().max { left, right in left.attempts < right.attempts }
    guard let latest = routes.last, let busiest else { return }
    // The 404s of a missing icon come all day, and must not date a series of 401s back.
    let belongsToSeries = { (route: OpenRequests) in
      kind == .failedRequests || route.status == busiest.status
    }
    let first =
      routes.filter(belongsToSeries).map(\.first).min { $0.record < $1.record } ?? latest.last
    let recent = routes.map { route in route.recent.filter { $0.record >= first.record } }
    var symptom = Symptom(
      .error, latest.line?.text ?? "status \(latest.status)", count: 0, first: first,
      last: latest.last,
      recent: recent.joined().sorted { left, right in left.record < right.record })
    symptom.kind = kind
    let responses = routes.flatMap(\.responses)
    symptom.isGatewayError = responses.allSatisfy(\.isGatewayError)
    symptom.isMisdirectedHealthCheck =
      responses.allSatisfy { response in response == .notFound }
      && routes.allSatisfy { open in open.route.map(Self.isHealthCheck) == true }
    symptom.isAbandoned = responses.allSatisfy { response in response == .abandoned }
    for (route, since) in zip(routes, recent) {
      symptom.count += belongsToSeries(route) ? route.count : since.count
      if belongsToSeries(route), route.isCountPartial { symptom.isCountPartial = true }
    }
    symptoms.append((symptom, latest.line))
  }
}

extension Activity.Request {
  var moment: Moment { Moment(record: record, time: time) }
}
