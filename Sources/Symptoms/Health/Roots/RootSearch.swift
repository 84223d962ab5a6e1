import Findings

/// Applies `RootTable` to the services that are in trouble at one time, and gives their incidents.
///
/// Every lookup goes through an index: a bundle may hold thousands of broken containers.
struct RootSearch {
  /// Why a service belongs to the incident of another.
  struct Link: Equatable {
    enum Role {
      /// It fails because the other service does.
      case blocked
      /// It is a working server that logs the errors of the other service, its client.
      case witness
      /// It has the same fault: it is a node of the same cluster, or was stopped with the other.
      case member
    }

    let target: String
    let role: Role
    /// Whether a dependency, an address, a name in a message or a period backs it.
    let isKnown: Bool
  }

  let periods: [OutageOnset]
  /// The services, the most likely root first.
  private(set) var ordered: [TroubledService]
  private(set) var services: [String: TroubledService]
  private(set) var links: [String: Link] = [:]
  /// The working server on which the members of an incident fail, by the incident's root.
  var sharedServers: [String: String] = [:]
  /// The service that a row has named for each period, by the period's index.
  private var origins: [Int: (name: String, basis: Incident.Basis)] = [:]

  /// The roots of faults that overlap in time, none of which follows from another.
  private var concurrentRoots: Set<String> = []

  init(_ troubled: [TroubledService], in periods: [OutageOnset]) {
    self.periods = periods
    ordered = troubled.sorted { $0.name < $1.name }.sorted { $0.precedes($1) }
    services = Dictionary(troubled.map { ($0.name, $0) }) { first, _ in first }
    let concurrent = periods.filter(\.outage.isConcurrent)
    if concurrent.count > 1 { concurrentRoots = Set(concurrent.map(Self.incident).map(\.root)) }
    for row in RootTable.rows {
      switch row {
      case .services(let addLinks): addLinks(&self)
      case .period(let basis, let origin):
        for (index, period) in periods.enumerated() where origins[index] == nil {
          guard let name = origin(period) else { continue }
          origins[index] = (name, basis)
          link(period, to: name, basis)
        }
      }
    }
  }

  /// The incident of a period, by the trouble of that time alone.
  static func incident(of period: OutageOnset) -> Incident {
    let search = RootSearch(TroubledService.all(in: period), in: [period])
    return search.withPeriod(Incident(root: search.root(ofPeriod: 0)))
  }

  var roots: [TroubledService] { ordered.filter { links[$0.name] == nil } }

  func root(of name: String) -> String {
    var name = name
    while let link = links[name] { name = link.target }
    return name
  }

  /// Adds a link unless the service has one already, it would close a cycle, or it explains nothing.
  mutating func link(
    _ service: TroubledService, to other: TroubledService, _ role: Link.Role, isKnown: Bool = false
  ) {
    guard links[service.name] == nil, root(of: other.name) != service.name else { return }
    guard role != .blocked || !other.hasOnlyLostConnection else { return }
    guard !concurrentRoots.isSuperset(of: [service.name, root(of: other.name)]) else { return }
    let isKnown = isKnown || service.dependencies.union(service.mentioned).contains(other.name)
    // A program that has died of its own error follows no other by a guess.
    guard role != .blocked || isKnown || !service.hasEnded else { return }
    links[service.name] = Link(target: other.name, role: role, isKnown: isKnown)
  }

  /// Links those that show a period or name its origin, unless they or their other servers are down.
  private mutating func link(_ period: OutageOnset, to name: String, _ basis: Incident.Basis) {
    let isFailing = services[period.outage.front]?.severity ?? .failing >= .failing
    if let shown = TroubledService(name, shownBy: period, basis),
      isFailing || shown.severity == .recovering,
      services[name].map({ $0.severity < shown.severity && basis != .logged }) ?? true
    {
      services[name] = shown
      ordered = [shown] + ordered.filter { $0.name != name }
    }
    let client = links[name]?.role == .witness ? links[name]?.target : nil
    guard let origin = services[client ?? name], isFailing || origin.severity == .recovering else {
      return
    }
    let naming = period.lines.filter { $0.symptom.peers.contains(name) }.map(\.name)
    let followers = period.outage.services.union(naming)
    for service in ordered where service.isUp && followers.contains(service.name) {
      if service.dependencies.allSatisfy({ $0 == origin.name || services[$0]?.isUp != false }) {
        link(service, to: origin, .blocked, isKnown: true)
      }
    }
    // A server only reports a refused login of its client, or what that one's restart has ended.
    let isRepaired =
      basis == .restarted && (origin.isOnlyOrigin || period.outage.status != .ongoing)
    for line in period.lines where line.blamesClient {
      let isLogin =
        line.symptom.failureClass == .wrongCredentials && origin.dependencies.contains(line.name)
      if let server = services[line.name], server.isUp, isLogin || isRepaired {
        link(server, to: origin, .witness)
      }
    }
  }

  /// A front has only one link, so each of its concurrent faults goes by its own origin.
  private func root(ofPeriod index: Int) -> String {
    let outage = periods[index].outage
    guard outage.isConcurrent, let origin = origins[index]?.name, services[origin] != nil else {
      return root(of: outage.front)
    }
    return root(of: origin)
  }

  /// The incident with the kind, the times and the line of the period whose front belongs to it.
  private func withPeriod(_ incident: Incident) -> Incident {
    var (incident, name) = (incident, incident.root)
    let own = periods.indices.filter { index in root(ofPeriod: index) == name }
    guard let index = own.last, let origin = origins[index] else { return incident }
    let period = periods[index]
    var outage = period.outage
    (outage.line, outage.unlogged) = (period.line(about: name), period.unlogged)
    (incident.outage, incident.kind) = (outage, outage.kind)
    incident.since = outage.first ?? incident.since
    incident.until = outage.status == .ongoing ? nil : outage.last
    incident.isPeriodExact = !outage.isEndLost
    incident.replica = period.onlyReplica(of: name)
    if origin.name == name {
      let isInferred = [.restarted, .failedRequests].contains(origin.basis)
      incident.basis = isInferred && period.logsItsFailures(name) ? .logged : origin.basis
    } else if services[name]?.isUp == false {
      incident.basis = .ended
    } else if period.lines.contains(where: { $0.name == name && !$0.passesOn }) {
      incident.basis = .logged
    }
    return incident
  }

  /// The incidents in order: by harm, then by reach, severity and recency.
  var incidents: [Incident] {
    let groups = Dictionary(grouping: ordered) { root(of: $0.name) }
    let newest = roots.filter { root in root.severity >= .suspect }.compactMap(\.since).max()
    let ranked = roots.map { root in
      let group = groups[root.name] ?? []
      let affected = group.filter { $0.name != root.name && links[$0.name]?.role != .witness }
      var incident = Incident(
        root: root.name, affected: affected.map(\.name).sorted(), since: root.since)
      incident.server = sharedServers[root.name]
      // A service that was stopped and blocks nothing may have been stopped on purpose.
      let severity: TroubledService.Severity =
        root.severity == .stopped && affected.isEmpty ? .suspect : root.severity
      let harms = [root.harm] + affected.map { min($0.harm, .failsRequests) }
      // A service that others cannot use is as good as dead.
      let isOutage = severity == .stopped || root.harm == .failsRequests && !affected.isEmpty
      let harm = isOutage ? .dead : harms.max() ?? root.harm
      let onset = root.since?.nanoseconds ?? .min
      // An exception more likely ended a program than a remark did; a missing peer is less often first.
      let isLikelier = harm == .doubtful ? root.symptom?.isException == true : !root.lacksPeer
      // A job that has failed now and then for days is not what has just broken.
      let age = root.since.flatMap { since in newest?.seconds(since: since) } ?? 0
      let isChronic = harm == .failsRequests && age > HealthPolicy.day
      return (
        incident: withPeriod(incident),
        rank: (
          isChronic ? 0 : 1, harm, affected.isEmpty ? 0 : 1, severity, isLikelier ? 1 : 0, onset
        )
      )
    }
    return ranked.sorted { first, second in first.rank > second.rank }.map(\.incident)
  }
}
