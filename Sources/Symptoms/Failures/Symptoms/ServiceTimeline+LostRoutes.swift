import Findings
package import Health

extension ServiceTimeline {
  /// Counts the 404s of its lost routes as failed requests, unless a change asks for them.
  package mutating func addLostRoutes(areIntended: Bool) {
    guard !areIntended else {
      for index in symptoms.indices where symptoms[index].route?.kind == .lost {
        symptoms[index].isIgnored = true
      }
      return
    }
    let logs = replicas.isEmpty ? [activity] : replicas.sorted { $0.key < $1.key }.map(\.value)
    lostRoutes = logs.flatMap(LostRoute.all).map { lost in
      lost.outage(of: name, until: log.end.time)
    }
    for outage in lostRoutes { activity.intervals.countAsFailed(outage.failures) }
  }
}
