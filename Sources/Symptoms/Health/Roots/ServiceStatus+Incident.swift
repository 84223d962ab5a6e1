import Findings

/// The state of a service that follows from its part in an incident.
extension ServiceStatus {
  /// The state of a service whose trouble only the period of an incident shows.
  func asOrigin(_ service: TroubledService, of incident: Incident?) -> ServiceStatus {
    guard service.isOnlyOrigin, let incident, let outage = incident.outage else { return self }
    return ServiceStatus(
      name: name, state: service.severity == .recovering ? .recovering : .failing,
      reason: incident.root == name ? incident.stateOfRoot(in: outage) : outage.state(of: name),
      since: outage.first, rule: Basis.inOutage.rawValue, dependsOn: dependsOn, notes: notes)
  }

  /// The state of a service whose trouble begins in another.
  func linked(by search: RootSearch) -> ServiceStatus {
    guard let link = search.links[name] else { return self }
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
      status.why = Reason("works, and logs the errors of \(link.target)")
    case .member: break
    }
    return status
  }

  /// The state of a service in which a cause proves a fault.
  func proven(by fault: Incident) -> ServiceStatus {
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
