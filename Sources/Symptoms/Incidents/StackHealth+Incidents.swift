package import Findings
package import Health

/// The whole logs of a stack, from which periods are cut.
package struct WholeLogs {
  /// The services, with the logs of their deleted containers.
  let services: [ServiceTimeline]
  /// The end of the chosen time.
  let end: Timestamp?
  let read: ServiceTimeline.LineReader
  /// The user may accept waiting work by its id and its root.
  let isIgnored: (_ id: String, _ root: String) -> Bool

  package init(
    _ services: [ServiceTimeline], end: Timestamp?, read: @escaping ServiceTimeline.LineReader,
    isIgnored: @escaping (_ id: String, _ root: String) -> Bool
  ) {
    (self.services, self.end, self.read, self.isIgnored) = (services, end, read, isIgnored)
  }
}

extension StackHealth {
  /// Finds the incidents of a stack and their roots, from its activities, runs and connections alone.
  ///
  /// Without whole logs there are no periods, since successes may be among the lines that are left out.
  package init(of present: [ServiceTimeline], now: Timestamp?, logs: WholeLogs? = nil) {
    let periods = logs.map { logs in Periods(of: present, in: logs) }
    self.init(ServiceStates(present, now: now, periods: periods?.evidence), periods)
    ignoredPeriods = periods?.ignored ?? 0
  }

  /// Makes one list from the periods and from the services that are in trouble now.
  private init(_ states: ServiceStates, _ periods: Periods?) {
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
