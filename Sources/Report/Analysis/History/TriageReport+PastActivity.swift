import Diagnosis
import Docker
import Findings
import Health
import Intake
import ReportModel

/// Adds to the activity what the rows of past incidents need, from the present and the deleted logs.
extension TriageReport {
  mutating func addPastActivity(of stack: ExaminedStack) {
    guard !assessment.recovered.isEmpty else { return }
    let outages = (assessment.recovered + assessment.interruptions).compactMap(\.outage)
    let creations = stack.evidence.creations
    let first = creations.values.joined().min()
    let since = stack.evidence.selection?.since
    for (index, row) in activity.rows.enumerated() {
      let own = outages.filter { outage in outage.front == row.service }
      activity.rows[index].failedResponses = stack.failedResponses(of: row.service, in: own)
      // The engine's event and the container differ by a moment, and so do replicas.
      var last = first
      for time in creations[row.service, default: []].sorted() {
        let pause = last == first ? HealthPolicy.startPeriod : HealthPolicy.sameEvent
        guard time.seconds(since: last ?? time) > pause else { continue }
        if time >= since ?? time { activity.rows[index].recreations.append(time) }
        last = time
      }
    }
  }
}

extension ExaminedStack {
  fileprivate func failedResponses(of service: String, in outages: [Outage])
    -> [ActivityTable.Responses]
  {
    guard !outages.isEmpty else { return [] }
    let logs = deleted.parts[service, default: []].map(\.activity) + [pass.activities[service]]
    let cells = logs.flatMap { log in log?.failureCells?.all ?? [] }.filter { $0.status >= 500 }
    let refusals = outages.filter { outage in outage.refusalStatuses.count == 1 }.flatMap {
      outage in
      outage.refusalStatuses.map { ActivityTable.Responses(status: $0, requests: outage.failures) }
    }
    return refusals
      + cells.map { ActivityTable.Responses(status: $0.status, requests: $0.failures) }
  }
}

extension StackEvidence {
  /// When the containers of each service were created.
  ///
  /// Only the events know of a container that was replaced before anybody looked at it.
  var creations: [String: [Timestamp]] {
    let present = engine.inspections.values.filter { container in !container.isOneOff }
    let created = engine.events.values.filter { event in event.action == "create" }
    var times: [String: [Timestamp?]] = [:]
    for container in present { times[container.service, default: []].append(container.created) }
    for log in history.logs { times[log.service, default: []].append(log.container?.created) }
    for event in created { times[event.service, default: []].append(event.time) }
    return times.mapValues { all in all.compactMap(\.self) }
  }
}
