import Findings
import Health

/// The one rule for whether a deployment belongs to a fault.
extension Incident {
  /// A release may work for so many seconds before its fault shows, as a leak does.
  static let maxOnsetDelay: Double = 30

  /// The seconds between it and a deployment that began or ended it; nil for any other deployment.
  func pause(toDeployment other: Incident) -> Double? {
    guard other != self, let fault = outage, let deployment = other.outage,
      fault.failedRequests != nil, fault.measure == .work, fault.front == deployment.front,
      let before = fault.failures.first.seconds(since: deployment.failures.last),
      let after = deployment.failures.first.seconds(since: fault.failures.last),
      isConcerned(by: deployment, isAtEnd: after > before)
    else { return nil }
    let change = sighting?.change?.time
    let hasSameChange = change != nil && change == other.sighting?.change?.time
    let limit = hasSameChange ? HealthPolicy.repairDelay : Self.maxOnsetDelay
    return before <= limit && after <= Sighting.tolerance ? max(before, after) : nil
  }

  /// Whether it is only a short restart for an edit, which a report happened to see.
  var isRestartForEdit: Bool {
    guard let outage, let sighting else { return false }
    return outage.restarted.contains(root) && basis != .logged
      && outage.failures.seconds ?? .infinity <= Sighting.tolerance
      && sighting.fact == nil && sighting.change != nil
  }

  /// Whether its root was deployed, or at its end the client that logged its error.
  ///
  /// Where the front is the root for lack of other logs, a service without a log may be the true one.
  private func isConcerned(by deployment: Outage, isAtEnd: Bool) -> Bool {
    let hidden = root == deployment.front ? outage?.unlogged ?? [] : []
    let witnesses = isAtEnd ? [outage?.line?.service, sighting?.service].compactMap(\.self) : []
    let deployed = deployment.restarted.isEmpty ? deployment.unlogged : deployment.restarted
    let clients = witnesses.filter { name in name != deployment.front }
    return !Set(deployed).isDisjoint(with: hidden + clients + [root])
  }
}
