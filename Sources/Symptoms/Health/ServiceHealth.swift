package import Basics
package import Findings

/// The health of one service.
///
/// Each step of the analysis adds what it knows, and none changes what an earlier one has found.
package struct ServiceHealth: Equatable, Sendable {
  /// What keeps the start of a service from being over.
  package enum StartPhase: Sendable {
    /// It has run for too short a time.
    case young
    /// It does not accept connections yet.
    case opening
    /// It could not connect to a server that is starting.
    case waitingForServer
    /// Its health check, its log or a crash before this run shows that the start goes on.
    case preparing
  }

  /// What its timeline shows.
  let ownStatus: ServiceStatus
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
  /// Nil once it has finished starting, and where the input does not show that.
  package let start: StartPhase?
  /// Whether it has failed to connect only while a server was starting; nil if it never failed to.
  package let missedOnlyStartingServers: Bool?
  /// Its last crashes or series of errors that are over.
  @Indirect package private(set) var pastTrouble: Incident?
  /// The root of the incident that the service takes part in.
  package internal(set) var incident: String?
  /// How its trouble follows from that of another service.
  var link: ServiceLink?
  /// Its state as the origin of a period, where its own timeline shows less.
  @Indirect var statusInPeriod: ServiceStatus?
  /// A fault that a cause proves without a symptom.
  @Indirect var provenFault: Incident?

  /// Its state by all that is known; the first case that applies decides.
  package var status: ServiceStatus {
    let shown = statusInPeriod ?? ownStatus
    // A program that has died is never a mere witness of the errors of another.
    if link?.role == .witness, isDead { return shown }
    if let link { return shown.following(link) }
    if let provenFault { return shown.proven(by: provenFault) }
    return shown
  }
}

extension ServiceStatus {
  /// The state of a service whose trouble only the period of an incident shows.
  func asOrigin(_ service: TroubledService, of incident: Incident?) -> ServiceStatus? {
    guard service.isOnlyOrigin, let incident, let outage = incident.outage else { return nil }
    return ServiceStatus(
      name: name, state: service.severity == .recovering ? .recovering : .failing,
      reason: incident.root == name ? incident.stateOfRoot(in: outage) : outage.state(of: name),
      since: outage.first, rule: Basis.inOutage.rawValue, dependsOn: dependsOn, notes: notes)
  }

  /// The state of a service whose trouble begins in another.
  fileprivate func following(_ link: ServiceLink) -> ServiceStatus {
    var status = self
    switch link.role {
    case .blocked where !link.isKnown:
      status.state = .blocked
      status.rule = Basis.guessedLink.rawValue
      status.why.text += ", while \(link.target) fails"
    case .blocked:
      status.state = .blocked
      status.rule = "needs-failing-service"
      status.why.text += ", because of \(link.target)"
      status.dependsOn = Set(dependsOn + [link.target]).sorted()
    case .witness:
      status.state = .healthy
      status.rule = "turns-failing-client-away"
      status.why = Reason("is running, and logs errors caused by \(link.target)")
    case .member: break
    }
    return status
  }

  /// The state of a service in which a cause proves a fault.
  fileprivate func proven(by fault: Incident) -> ServiceStatus {
    guard state != .failing, state != .stopped else { return self }
    var status = self
    if state != .suspect {
      status.why = Reason(fault.cause.text, isFaultTitle: true)
      status.since = fault.since
    }
    status.state = .failing
    status.rule = Basis.causeProven.rawValue
    return status
  }
}
