import Basics
package import Findings

/// The status of one symptom, with the name of the row that decided.
package struct SymptomDecision: Equatable, Sendable {
  package let status: SymptomStatus
  package let rule: String
}

/// Crashes or a series of errors that are over.
package struct PastTrouble: Equatable, Sendable {
  /// A phrase that follows the name of the service.
  package let text: String
  package let wasCrash: Bool
  package let first: Timestamp?
  package let last: Timestamp?
}

/// The health of one service.
package struct ServiceHealth: Equatable, Sendable {
  package internal(set) var status: ServiceStatus
  /// One for each symptom of the timeline, in its order.
  package let symptoms: [SymptomDecision]
  /// Whether the program has crashed or does not run.
  package let isDown: Bool
  /// Whether it has crashed, and is started again and again.
  package let isLooping: Bool
  /// Whether it has crashed, or its log ends with a fatal line.
  package let isDead: Bool
  /// Whether its leading symptom is a failure to reach another service.
  package let blamesPeer: Bool
  package let pastTrouble: PastTrouble?
  /// The root of the incident that the service takes part in.
  package internal(set) var incident: String?
}

/// A fault that a cause proves although its service may show no symptom of it, such as a cluster
/// whose nodes each work alone.
package struct ProvenFault: Equatable, Sendable {
  package let title: String
  package let service: String
  package let since: Timestamp?

  package init(_ title: String, of service: String, since: Timestamp?) {
    (self.title, self.service, self.since) = (title, service, since)
  }
}

/// What is failing now, and where each fault begins.
package struct StackHealth: Equatable, Sendable {
  package private(set) var services: [String: ServiceHealth] = [:]
  /// The incidents, the most important first.
  package private(set) var incidents: [Incident] = []

  /// The rule of a service that is in an incident although no dependency or address links it.
  package static let guessedLinkRule: String = ServiceStatus.Basis.guessedLink.rawValue

  /// The health of a stack of which nothing is known.
  package init() {}

  /// Evaluates the timelines at a time.
  ///
  /// - Parameters:
  ///   - timelines: One for each service.
  ///   - now: The end of the evidence by the engine's clock; nil where no input has a time.
  package init(_ timelines: [ServiceTimeline], now: Timestamp?) {
    let activity = StackActivity(timelines, now: now)
    var troubled: [TroubledService] = []
    for timeline in timelines {
      let facts = Self.facts(of: timeline, in: activity)
      let row = ServiceTable.row(for: facts)
      let reason = row.result.reason(facts)
      let peers = timeline.dependencies.union(timeline.symptoms.flatMap(\.peers))
      let status = ServiceStatus(
        name: timeline.name, state: row.result.state, reason: reason.text, since: reason.since,
        rule: row.name, dependsOn: peers.subtracting([timeline.name]).sorted(),
        notes: ServiceNotes(facts: facts).all + ending(of: timeline, in: row.result.state))
      services[timeline.name] = ServiceHealth(
        status: status, symptoms: facts.decisions, isDown: facts.hasCrashed || facts.isDown,
        isLooping: facts.hasCrashed && facts.isLooping && facts.startError == nil,
        isDead: facts.isDead, blamesPeer: facts.leadingSymptom?.isAboutPeer == true,
        pastTrouble: facts.pastTrouble)
      if status.state.isTrouble { troubled.append(TroubledService(facts, status)) }
    }
    apply(IncidentGrouping(troubled))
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

  /// The health together with the faults that causes prove, as a report lists it.
  package func including(_ faults: [ProvenFault]) -> StackHealth {
    var result = self
    for fault in faults { result.add(fault) }
    // A proven fault ranks above a suspect or recovering service, unless that one is dying.
    let isUncertain = { [services = result.services] (incident: Incident) in
      [.suspect, .recovering].contains(services[incident.root]?.status.state)
        && services[incident.root]?.isDead != true
    }
    let incidents = result.incidents
    result.incidents = incidents.filter { !isUncertain($0) } + incidents.filter(isUncertain)
    return result
  }

  private mutating func add(_ fault: ProvenFault) {
    let (name, title, since) = (fault.service, fault.title, fault.since)
    guard var service = services[name] else { return }
    let root = root(of: name)
    if service.incident == nil { incidents.append(Incident(root: name, since: since)) }
    service.incident = root
    if root == name, ![.failing, .stopped].contains(service.status.state) {
      if service.status.state != .suspect {
        (service.status.reason, service.status.since) = (ServiceStatus.faultPrefix + title, since)
      }
      service.status.state = .failing
      service.status.rule = ServiceStatus.Basis.causeProven.rawValue
    }
    services[name] = service
  }

  /// The end of the log of a service that cannot be judged.
  private func ending(of timeline: ServiceTimeline, in state: ServiceStatus.State) -> [String] {
    guard state == .unknown, timeline.container == nil, !timeline.isAccepted,
      let line = timeline.log.lastLine
    else { return [] }
    return ["ends its log with: \(line)"]
  }

  private mutating func apply(_ grouping: IncidentGrouping) {
    incidents = grouping.incidents
    for (name, root) in grouping.roots { services[name]?.incident = root }
    for (name, link) in grouping.links {
      guard var status = services[name]?.status else { continue }
      switch link.role {
      case .blocked where !grouping.isKnown(link, of: name):
        (status.state, status.rule) = (.blocked, Self.guessedLinkRule)
        status.reason += ", while \(link.target) fails"
      case .blocked:
        (status.state, status.rule) = (.blocked, "needs-failing-service")
        status.reason += ", because of \(link.target)"
        status.dependsOn = Set(status.dependsOn + [link.target]).sorted()
      case .witness:
        (status.state, status.rule) = (.healthy, "turns-failing-client-away")
        status.reason = "works, and logs the errors of \(link.target)"
      case .member: break
      }
      services[name]?.status = status
    }
  }

  private static func facts(of timeline: ServiceTimeline, in activity: StackActivity)
    -> ServiceFacts
  {
    let hasCrashed = timeline.hasCrashed(at: activity.now)
    var all = timeline.symptoms.map {
      SymptomFacts($0, of: timeline, in: activity, hasCrashed: hasCrashed)
    }
    // Error lines that end with failed requests share the status of those requests.
    for requests in all where requests.symptom.kind == .failedRequests {
      let status = SymptomTable.decision(for: requests).status
      for index in all.indices where all[index].symptom.level > .note {
        let apart = all[index].symptom.last.seconds(since: requests.symptom.last).map(abs)
        if apart ?? .infinity <= HealthPolicy.sameEvent { all[index].requestsBeside = status }
      }
    }
    let decisions = all.map(SymptomTable.decision)
    return ServiceFacts(
      timeline: timeline, stack: activity, hasCrashed: hasCrashed, symptomFacts: all,
      decisions: decisions)
  }
}

extension ServiceStatus.State {
  /// Whether a service in this state belongs to an incident.
  package var isTrouble: Bool {
    [.failing, .suspect, .blocked, .stopped, .recovering].contains(self)
  }
}
