import Findings
package import Health

extension ServiceTimeline {
  /// Counts the refusals of its lost routes as failed requests, unless a change asks for their status.
  package mutating func addLostRoutes(except intended: Set<Int>) {
    for (index, symptom) in symptoms.enumerated()
    where symptom.route?.refusalStatus.map(intended.contains) == true {
      symptoms[index].isIgnored = true
    }
    let logs = replicas.isEmpty ? [activity] : replicas.sorted { $0.key < $1.key }.map(\.value)
    let lost = logs.flatMap(LostRoute.withOthersAffected)
    lostRoutes = lost.filter { route in !intended.contains(route.refusals.status) }.map { route in
      route.outage(of: name, until: log.end.time)
    }
    for outage in lostRoutes { activity.intervals.countAsFailed(outage.failures) }
  }
}
