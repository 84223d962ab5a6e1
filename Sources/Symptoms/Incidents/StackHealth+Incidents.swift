import Findings
package import Health

extension StackHealth {
  /// Makes one list of incidents from the periods and from the services that are in trouble now.
  package init(_ states: ServiceStates, periods: Periods? = nil) {
    var open: [Period] = []
    var ended: [Incident] = []
    for var period in periods?.all(states.services) ?? [] {
      let front = states.services[period.outage.front]
      if period.outage.status == .ongoing {
        if front?.status.state.isTrouble == true {
          open.append(period)
          continue
        }
        // Once the server has started, the period is an interruption or a fault.
        if front?.start == .waitingForServer { continue }
        let activity = period.circumstances.front.activity
        period.outage.status = .over
        period.outage.isRouteUntried = activity.routes.contains { route in
          route.text == period.outage.route && activity.openFailures(of: route) != nil
        }
      }
      var incident = period.incident.during(period.outage)
      // A server that turned the root away has no outage of its own.
      let witnesses = period.circumstances.lines.filter(\.blamesClient).map(\.name)
      incident.affected = Set(incident.affected + witnesses).subtracting([incident.root]).sorted()
      ended.append(incident)
    }
    let links = TroubleLinks(states.troubled, in: open)
    self.init(
      states, open: links.incidents, ended: ended,
      members: links.ordered.map { ($0, links.root(of: $0.name), links.links[$0.name]) })
  }
}
