import Analysis
import Basics
import Diagnosis
import Docker
import Findings
import Redaction
import ReportModel

/// The second half of a proof: the work that succeeded beside the fault, and has to go on.
struct EarlierWork: Codable {
  private struct Route: Codable {
    let service: String
    var name: String
    /// Whether refusals were among its ordinary answers.
    let wasRefused: Bool
    /// Whether a redirect is a loss: the route had none, and the change may edit the program.
    var expectsContent: Bool?
    /// Whether requests kept coming, so that waiting for the next one makes sense.
    var hasTraffic: Bool?
    /// Whether it belongs to a changed service, although only a proxy logs it or the service was down.
    var isOfEditedCode: Bool?
    /// Whether it last succeeded before the present run, so that a failure need not be the change's.
    var isOfEarlierRun: Bool?
  }

  /// The services that ran and are started anew or reloaded.
  private(set) var restarted: Set<String>
  /// Those of them that accepted connections.
  private var servers: Set<String>
  /// The services without a fault among those and their clients.
  private var services: Set<String>
  private var routes: [Route]

  private static let maxRoutes = 256
  /// A route has traffic if it was requested this often, most recently within these seconds.
  private static let traffic = (count: 3, seconds: 15.0)

  init(
    changing changed: Set<String>, beside failed: FailedWork, since onset: Timestamp?,
    in before: FixDiagnosis, editsProgram: Bool
  ) {
    let restarted = before.running.intersection(changed)
    let clients = before.assessment.services.filter { !restarted.isDisjoint(with: $0.dependsOn) }
    self.restarted = restarted
    servers = restarted.filter { name in before.listens(name) == true }
    services = restarted.union(clients.map(\.name)).subtracting(before.troubled)
    let edited = editsProgram ? changed : []
    let proxies = Self.proxies(of: edited, in: before)
    routes = before.requests.compactMap { request in
      // In other services, what has not succeeded since the fault began may be a part of it.
      let isSinceOnset = request.time >= onset ?? request.time
      let servers = proxies[request.service] ?? [request.service]
      let isOfChangedRun = servers.allSatisfy { name in
        let start = before.container(of: name)?.state.started
        return restarted.contains(name) && request.time >= start ?? request.time
      }
      let isOfEditedCode = !edited.isDisjoint(with: servers)
      guard request.outcome == .done, isSinceOnset || isOfChangedRun || isOfEditedCode,
        !failed.contains(request.route, of: request.service)
      else { return nil }
      let age = before.reading?.outcome.report.identity.time?.seconds(since: request.time) ?? 0
      return Route(
        service: request.service, name: request.route, wasRefused: request.refusals > 0,
        expectsContent: editsProgram && request.redirects == 0,
        hasTraffic: request.successes >= Self.traffic.count && age <= Self.traffic.seconds,
        isOfEditedCode: isOfEditedCode, isOfEarlierRun: !isSinceOnset && !isOfChangedRun)
    }
  }

  /// The services that log the requests of some servers without an access log, each with those servers.
  private static func proxies(of servers: Set<String>, in look: FixDiagnosis) -> [String: [String]]
  {
    let logging = Set(look.requests.map(\.service))
    var proxies: [String: [String]] = [:]
    for server in servers.subtracting(logging).sorted() {
      var seen: Set<String> = [server]
      var inner: Set<String> = [server]
      while !inner.isEmpty {
        let outer = look.services { status in !inner.isDisjoint(with: status.dependsOn) }
          .subtracting(seen)
        for proxy in outer.intersection(logging).subtracting(servers) {
          proxies[proxy, default: []].append(server)
        }
        seen.formUnion(outer)
        inner = outer.subtracting(logging)
      }
    }
    return proxies
  }

  /// A sentence on work that no longer succeeds; failures up to `settled` may stem from the restart.
  func loss(in now: FixDiagnosis, settled: Timestamp) -> String? {
    let finished = now.jobs.subtracting(servers)
    if let name = restarted.subtracting(now.running).subtracting(finished).min() {
      return "\(name) was running before the change, and has stopped."
    }
    if let name = servers.filter({ name in now.listens(name) == false }).min() {
      return "\(name) accepted connections before the change, and no longer does."
    }
    let failing = services.filter { [.failing, .blocked].contains(now.status(of: $0)?.state) }
    if let name = failing.min() { return "\(name) worked before the change, and fails now." }
    let lost = routes.filter { route in failure(of: route, in: now, after: settled) != nil }
    return ProofResult.sentence("Succeeded before the change, and fails now", names(of: lost)).first
  }

  /// Whether a changed service itself fails a request that succeeded, and is not merely starting.
  func hasBrokenRoute(in now: FixDiagnosis, settled: Timestamp) -> Bool {
    let failures = ownRoutes.compactMap { route in failure(of: route, in: now, after: settled) }
    return failures.contains { last in !RecentRequest.unavailableStatuses.contains(last.status) }
  }

  private func failure(of route: Route, in now: FixDiagnosis, after time: Timestamp)
    -> RecentRequest?
  {
    guard route.isOfEarlierRun != true, let last = now.lastRequest(route.name, of: route.service),
      last.time > time
    else { return nil }
    // A single rejection or redirect is an ordinary response.
    let isRejected = last.outcome.isClientError && !route.wasRefused && last.refusals > 1
    let isRedirected = last.isRedirect && route.expectsContent == true && last.redirects > 1
    return last.outcome == .failed || isRejected || isRedirected ? last : nil
  }

  var hasServers: Bool { !servers.isEmpty }

  /// The servers that run, and have not opened their ports again.
  func closedServers(in now: FixDiagnosis) -> Set<String> {
    servers.intersection(now.running).filter { name in
      now.listens(name) == false && !now.failsInPresentRun(name)
    }
  }

  /// Whether a route with regular traffic has not succeeded again yet.
  func awaitsTraffic(in now: FixDiagnosis, since change: Timestamp) -> Bool {
    ownRoutes.contains { route in
      route.hasTraffic == true && !hasSucceeded(route, in: now, since: change)
    }
  }

  /// The routes of the changed services that have not succeeded again.
  func unconfirmed(in now: FixDiagnosis, since change: Timestamp) -> [String] {
    names(of: ownRoutes.filter { route in !hasSucceeded(route, in: now, since: change) })
  }

  /// Asks for the routes that edited code may have broken, since one success ends the wait.
  func instruction(in now: FixDiagnosis, since change: Timestamp) -> String? {
    let open = ownRoutes.filter { route in
      route.isOfEditedCode == true && route.hasTraffic != true && route.name.hasPrefix("GET ")
        && !hasSucceeded(route, in: now, since: change)
    }
    return ProofResult.sentence("First try what worked before", names(of: open)).first
  }

  /// Which routes of the changed services were seen to succeed, and which were not.
  func sentences(in now: FixDiagnosis, since change: Timestamp) -> [String] {
    let confirmed = ownRoutes.filter { route in hasSucceeded(route, in: now, since: change) }
    return ProofResult.sentence("Still succeeds", names(of: confirmed))
      + ProofResult.sentence(
        "Worked before the change, and not requested since", unconfirmed(in: now, since: change))
  }

  private var ownRoutes: [Route] {
    routes.filter { route in restarted.contains(route.service) || route.isOfEditedCode == true }
  }

  private func hasSucceeded(_ route: Route, in now: FixDiagnosis, since change: Timestamp) -> Bool {
    guard let last = now.lastRequest(route.name, of: route.service) else { return false }
    return last.outcome == .done && last.time >= change
      && !(last.isRedirect && route.expectsContent == true)
  }

  private func names(of routes: [Route]) -> [String] {
    routes.map { route in route.name.isEmpty ? "the requests of \(route.service)" : route.name }
  }

  // MARK: Between two commands

  mutating func add(_ later: EarlierWork, beside failed: FailedWork) {
    restarted.formUnion(later.restarted)
    servers.formUnion(later.servers)
    services = later.services
    routes = (routes + later.routes).distinct { route in [route.service, route.name] }
    routes.removeAll { route in failed.contains(route.name, of: route.service) }
    routes = routes.suffix(Self.maxRoutes)
  }

  mutating func keepServices(_ names: Set<String>) {
    restarted.formIntersection(names)
    servers.formIntersection(names)
  }

  mutating func redact(by redactor: inout Redactor) {
    for index in routes.indices { routes[index].name = redactor.redact(routes[index].name) }
  }
}
