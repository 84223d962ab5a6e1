import Basics
package import Findings

/// Where each fault begins, and which services only follow from it.
package struct StackHealth: Equatable, Sendable {
  package private(set) var services: [String: ServiceHealth] = [:]
  /// The open incidents, the most important first.
  package private(set) var incidents: [Incident] = []
  /// The incidents that are over, the latest first.
  package private(set) var past: [Incident] = []
  /// The moments of failure around deployments and first starts, which are no faults.
  package private(set) var interruptions: [Incident] = []
  /// How many periods the user accepts.
  package var ignoredPeriods: Int = 0

  /// The health of a stack of which nothing is known.
  package init() {}

  /// A service of an open incident, with the root of that incident.
  package typealias Member = (service: TroubledService, root: String, link: ServiceLink?)

  /// The health with the open incidents, and with the periods that have ended, the earliest first.
  package init(_ states: ServiceStates, open: [Incident], ended: [Incident], members: [Member]) {
    services = states.services
    interruptions = ended.filter { incident in incident.outage?.status == .interruption }
    past = ended.filter { incident in incident.outage?.status != .interruption }.reversed()
    incidents = open
    for (index, incident) in open.enumerated() where incident.outage == nil {
      if services[incident.root]?.isDown == true { incidents[index].kind = .down }
    }
    for (service, root, link) in members {
      guard let own = services[service.name]?.ownStatus else { continue }
      let incident = incidents.first { incident in incident.root == root }
      services[service.name]?.incident = root
      services[service.name]?.link = link
      services[service.name]?.statusInPeriod = own.asOrigin(service, of: incident)
    }
    // A service that has got over its crashes may have another fault now, such as damaged data.
    let recovered = statuses.filter { status in
      guard let service = services[status.name], status.state.isTrouble else {
        return status.state == .recovered
      }
      return !service.isDown && service.pastTrouble?.kind == .down
    }
    past += recovered.compactMap { services[$0.name]?.pastTrouble }.filter { !hasPeriod($0) }
  }

  /// Adds the faults of containers that are gone, unless a period tells them.
  package mutating func add(_ faults: [EarlierFault]) {
    for fault in faults.filter({ fault in !fault.mayBeBlocked }) + faults.filter(\.mayBeBlocked)
    where !(past + incidents + interruptions).contains(where: fault.isTold) {
      var incident = fault.incident
      // The lines that a pipe has kept may show the rest of a fault that a report saw in part.
      if incident.sighting == nil, let seen = past.firstIndex(where: fault.isSeenInPart(as:)) {
        past[seen].until = [past[seen].until, incident.until].compactMap(\.self).max()
        continue
      }
      // The engine's events may know the same crashes, and later ones.
      let same = past.firstIndex { other in
        other.root == incident.root && other.outage == nil && other.sighting == nil
          && other.overlaps(incident.since, incident.until)
      }
      if let same, let end = past[same].until, let limit = fault.latestEnd ?? incident.until {
        if end.seconds(since: limit) <= HealthPolicy.shutdownPeriod {
          incident.until = max(end, incident.until ?? end)
          past.remove(at: same)
        }
      }
      past.append(incident)
    }
  }

  /// The periods of all incidents and interruptions.
  package var outages: [Outage] { (past + incidents + interruptions).compactMap(\.outage) }

  /// Whether a period has the crashes or the errors from which a service has recovered.
  private func hasPeriod(_ trouble: Incident) -> Bool {
    let own = past.filter { ($0.affected + [$0.root]).contains(trouble.root) }.compactMap(\.outage)
    return (trouble.kind == .down ? own : outages).contains { outage in
      outage.meets(trouble.since, trouble.until, of: trouble.root)
    }
  }

  /// The services, sorted by name.
  package var statuses: [ServiceStatus] {
    services.values.map(\.status).sorted { $0.name < $1.name }
  }

  /// The services whose evidence belongs to an incident: the root, the blocked, and their servers.
  package func members(of incident: Incident) -> Set<String> {
    Set(services.filter { $0.value.incident == incident.root }.keys)
  }

  /// The root of a service's incident; the service itself if it takes part in none.
  package func root(of name: String) -> String { services[name]?.incident ?? name }

  /// The health together with the faults that causes prove without a symptom, as of a split cluster.
  package func including(_ faults: [Incident]) -> StackHealth {
    var result = self
    for fault in faults { result.add(fault) }
    // A proven fault ranks above a suspect or recovering service, unless that one is dying.
    let isUncertain = { [services = result.services] (incident: Incident) in
      [.suspect, .recovering].contains(services[incident.root]?.status.state)
        && services[incident.root]?.isDead != true
    }
    let incidents = result.incidents
    let certain = incidents.filter { incident in !isUncertain(incident) }
    // A new fault ranks above a single route or job that has been failing for much longer.
    let newest = certain.compactMap(\.since).max()
    let isLongStanding = { [services = result.services] (incident: Incident) -> Bool in
      guard let newest, let since = incident.since, incident.affected.isEmpty,
        services[incident.root]?.isDown == false, incident.outage?.route != nil
      else { return false }
      return newest.seconds(since: since) > HealthPolicy.longStandingFault
    }
    let recent = certain.filter { incident in !isLongStanding(incident) }
    result.incidents = recent + certain.filter(isLongStanding) + incidents.filter(isUncertain)
    return result
  }

  private mutating func add(_ fault: Incident) {
    let name = fault.root
    guard var service = services[name] else { return }
    let root = root(of: name)
    if service.incident == nil { incidents.append(Incident(root: name, since: fault.since)) }
    service.incident = root
    if root == name, service.provenFault == nil { service.provenFault = fault }
    services[name] = service
  }
}

extension ServiceStatus.State {
  /// Whether a service in this state belongs to an incident.
  package var isTrouble: Bool {
    [.failing, .suspect, .blocked, .stopped, .recovering].contains(self)
  }
}
