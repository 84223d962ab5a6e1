import Basics
import Diagnosis
import Docker
import Findings
import Redaction

/// The second half of a proof: the work that succeeded beside the fault, and has to go on.
struct EarlierWork: Codable {
  private struct Route: Codable {
    let service: String
    var name: String
    /// Whether refusals were among its ordinary answers.
    let wasRefused: Bool
  }

  /// The services that ran and are started anew or reloaded.
  private(set) var restarted: Set<String>
  /// Those of them that accepted connections.
  private var servers: Set<String>
  /// The services without a fault among those and their clients.
  private var services: Set<String>
  private var routes: [Route]

  private static let maxRoutes = 256

  init(
    changing changed: Set<String>, beside failed: FailedWork, since onset: Timestamp?,
    in before: FixDiagnosis
  ) {
    let restarted = before.running.intersection(changed)
    let clients = before.assessment.services.filter { !restarted.isDisjoint(with: $0.dependsOn) }
    self.restarted = restarted
    servers = restarted.filter { name in before.listens(name) == true }
    services = restarted.union(clients.map(\.name)).subtracting(before.troubled)
    routes = before.requests.compactMap { request in
      // In other services, what has not succeeded since the fault began may be a part of it.
      let start = before.container(of: request.service)?.state.started
      let isSinceOnset = request.time >= onset ?? request.time
      let isOfChangedRun =
        restarted.contains(request.service) && request.time >= start ?? request.time
      guard request.outcome == .done, isSinceOnset || isOfChangedRun,
        !failed.contains(request.route, of: request.service)
      else { return nil }
      return Route(service: request.service, name: request.route, wasRefused: request.refusals > 0)
    }
  }

  /// A sentence on work that no longer succeeds; failures up to `settled` may stem from the restart.
  func loss(in now: FixDiagnosis, settled: Timestamp) -> String? {
    let finished = now.jobs.subtracting(servers)
    if let name = restarted.subtracting(now.running).subtracting(finished).min() {
      return "\(name) ran before the change, and does not now."
    }
    if let name = servers.filter({ name in now.listens(name) == false }).min() {
      return "\(name) accepted connections before the change, and does not now."
    }
    let failing = services.filter { [.failing, .blocked].contains(now.status(of: $0)?.state) }
    if let name = failing.min() { return "\(name) worked before the change, and fails now." }
    let lost = routes.filter { route in
      guard let last = now.lastRequest(route.name, of: route.service), last.time > settled,
        last.outcome != .done
      else { return false }
      // One refusal is an ordinary answer.
      return last.outcome == .failed || !route.wasRefused && last.refusals > 1
    }
    return ProofResult.sentence("Succeeded before the change, and fails now", names(of: lost)).first
  }

  /// The servers that run, and have not opened their ports again.
  func closedServers(in now: FixDiagnosis) -> Set<String> {
    servers.intersection(now.running).filter { name in
      now.listens(name) == false && now.status(of: name)?.state != .failing
    }
  }

  /// The routes of the changed services that have not succeeded again.
  func unconfirmed(in now: FixDiagnosis, since change: Timestamp) -> [String] {
    names(of: ownRoutes.filter { route in !hasSucceeded(route, in: now, since: change) })
  }

  /// Which routes of the changed services were seen to succeed, and which were not.
  func sentences(in now: FixDiagnosis, since change: Timestamp) -> [String] {
    let confirmed = ownRoutes.filter { route in hasSucceeded(route, in: now, since: change) }
    return ProofResult.sentence("Still succeeds", names(of: confirmed))
      + ProofResult.sentence(
        "Succeeded before, and not seen since", unconfirmed(in: now, since: change))
  }

  private var ownRoutes: [Route] { routes.filter { route in restarted.contains(route.service) } }

  private func hasSucceeded(_ route: Route, in now: FixDiagnosis, since change: Timestamp) -> Bool {
    guard let last = now.lastRequest(route.name, of: route.service) else { return false }
    return last.outcome == .done && last.time >= change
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
