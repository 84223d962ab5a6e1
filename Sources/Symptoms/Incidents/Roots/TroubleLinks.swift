import Findings
import Health

/// Joins the services that are in trouble now into incidents; a root is what follows no other.
///
/// Such a service is a period from its first sign on, so a stack without traffic has incidents too.
/// Every lookup goes through an index: a bundle may hold thousands of broken containers.
struct TroubleLinks {
  /// The services, the most likely root first.
  private(set) var ordered: [TroubledService]
  private(set) var services: [String: TroubledService]
  private(set) var links: [String: ServiceLink] = [:]
  /// The working server on which the members of an incident fail, by the incident's root.
  var sharedServers: [String: String] = [:]

  private let periods: [Period]
  /// The roots of faults that overlap in time, none of which follows from another.
  private let concurrentRoots: Set<String>

  /// A service keeps the first link that it gets.
  init(_ troubled: [TroubledService], in periods: [Period]) {
    self.periods = periods
    ordered = troubled.sorted { $0.name < $1.name }.sorted { $0.precedes($1) }
    services = Dictionary(troubled.map { ($0.name, $0) }) { first, _ in first }
    concurrentRoots = Set(periods.filter(\.outage.isConcurrent).map(\.incident.root))
    // They form one cluster, were stopped together, or log the same error.
    linkMembers(by: \.group, within: .infinity)
    linkMembers(by: \.refusal, within: OutagePolicy.lag)
    linkMissingTables()
    linkSameMessages()
    // The work of one fails because of the other.
    for period in periods { link(period) }
    // They are connected.
    linkDependencies()
    linkServersOfFailingClients()
    linkRefusedLogins()
    linkUnmappedAddresses()
    // They lack the same thing.
    linkMembers(by: \.sharedReason, within: OutagePolicy.lag)
    linkClientsOfOneServer()
  }

  var roots: [TroubledService] { ordered.filter { service in links[service.name] == nil } }

  func root(of name: String) -> String {
    var name = name
    while let link = links[name] { name = link.target }
    return name
  }

  /// Adds a link unless the service has one already, it would close a cycle, or it explains nothing.
  mutating func link(
    _ service: TroubledService, to other: TroubledService, _ role: ServiceLink.Role,
    isKnown: Bool = false
  ) {
    guard links[service.name] == nil, root(of: other.name) != service.name else { return }
    guard role != .blocked || !other.hasOnlyLostConnection else { return }
    guard !concurrentRoots.isSuperset(of: [service.name, root(of: other.name)]) else { return }
    let isKnown = isKnown || service.dependencies.union(service.mentioned).contains(other.name)
    // A program that has died of its own error follows no other by a guess.
    guard role != .blocked || isKnown || !service.hasEnded else { return }
    links[service.name] = ServiceLink(to: other.name, as: role, isKnown: isKnown)
  }

  /// Links those that show a period or name its root, unless they or their other servers are down.
  private mutating func link(_ period: Period) {
    let (name, lines) = (period.incident.root, period.circumstances.lines)
    let isFailing = services[period.outage.front]?.severity ?? .failing >= .failing
    if let shown = period.troubleOfRoot, isFailing || shown.severity == .recovering,
      services[name].map({ $0.severity < shown.severity && period.root.basis != .logged }) ?? true
    {
      services[name] = shown
      ordered = [shown] + ordered.filter { other in other.name != name }
    }
    let client = links[name]?.role == .witness ? links[name]?.target : nil
    guard let origin = services[client ?? name], isFailing || origin.severity == .recovering else {
      return
    }
    let followers = period.outage.services.union(period.incident.affected)
    for service in ordered where followers.contains(service.name) {
      // A program may die of the answer of its server.
      let namesRoot = lines.contains { $0.name == service.name && $0.symptom.peers.contains(name) }
      guard service.isUp || namesRoot && service.severity == .crashed else { continue }
      if service.dependencies.allSatisfy({ $0 == origin.name || services[$0]?.isUp != false }) {
        link(service, to: origin, .blocked, isKnown: true)
      }
    }
    // A server only reports a refused login of its client, or what that one's restart has ended.
    let isRepaired = period.root.basis == .restarted && origin.isOnlyOrigin
    for line in lines where line.blamesClient {
      let isLogin =
        line.symptom.failureClass == .wrongCredentials && origin.dependencies.contains(line.name)
      if let server = services[line.name], server.isUp, isLogin || isRepaired {
        link(server, to: origin, .witness)
      }
    }
  }

  /// A front has only one link, so each of its concurrent faults goes by its own root.
  private func root(of period: Period) -> String {
    let hasOwnRoot = period.outage.isConcurrent && services[period.incident.root] != nil
    return root(of: hasOwnRoot ? period.incident.root : period.outage.front)
  }

  /// A service has one state and one diagnosis, so the faults that go on in it are parts of one outage.
  private func withPeriods(_ trouble: Incident) -> Incident {
    let own = periods.filter { period in root(of: period) == trouble.root }
    guard let last = own.last else { return trouble }
    var (incident, outage) = (trouble, last.outage)
    if last.incident.root == trouble.root {
      (incident.basis, incident.replica) = (last.incident.basis, last.incident.replica)
    } else if let service = last.circumstances.suspects.first(where: { $0.name == trouble.root }) {
      // The present state knows better than the period.
      let hasError = last.circumstances.lines(of: service).contains { !$0.isAboutConnection }
      incident.basis =
        services[trouble.root]?.isUp == false ? .ended : hasError ? .logged : .unknown
      outage.line = last.circumstances.line(about: Root(service: service, basis: incident.basis))
      outage.rootSign = nil
    }
    let parts = own.map(\.outage).filter { part in part.isFailedWork && part.front == outage.front }
    if parts.count > 1 {
      outage = parts.dropFirst().reduce(parts[0]) { whole, part in whole.adding(part) }
      (outage.parts, outage.line) = (parts, outage.line ?? last.outage.line)
    }
    return incident.during(outage)
  }

  /// The incidents in order: by harm, then by reach, severity and recency.
  var incidents: [Incident] {
    let groups = Dictionary(grouping: ordered) { service in root(of: service.name) }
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
        incident: withPeriods(incident),
        rank: (
          isChronic ? 0 : 1, harm, affected.isEmpty ? 0 : 1, severity, isLikelier ? 1 : 0, onset
        )
      )
    }
    return ranked.sorted { first, second in first.rank > second.rank }.map(\.incident)
  }
}

extension Period {
  /// The root of an open period, whatever its own state; nil if the present speaks for it.
  ///
  /// That clients cannot reach a server says nothing against it, if the engine shows that it runs.
  fileprivate var troubleOfRoot: TroubledService? {
    let timeline = root.service.timeline
    guard !timeline.isAccepted, !timeline.isFinishedJob else { return nil }
    let hasWorked = timeline.isLogOnly && circumstances.followsSuccess
    let failedOn = timeline.log.ready.flatMap(Moment(outage.failures.last).seconds(since:))
    if !outage.keepsClientsWaiting, outage.restarted.contains(timeline.name),
      timeline.container != nil || failedOn ?? .infinity <= HealthPolicy.sameEvent
    {
      return hasWorked ? TroubledService(timeline, .recovering, since: outage.first) : nil
    }
    let isReached = root.basis == .named && outage.line?.failureClass?.isAboutPeer == false
    let isShown = outage.keepsClientsWaiting || outage.isConcurrent || root.sign == .cutOff
    return hasWorked || isReached || isShown
      ? TroubledService(timeline, .failing, since: outage.first) : nil
  }
}
