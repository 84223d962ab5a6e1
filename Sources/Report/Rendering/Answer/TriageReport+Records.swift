import Basics
import Diagnosis
package import Findings
package import ReportModel

/// The incidents of a report as it tells them, for later reports to recall.
extension TriageReport {
  private static let maxRecordedErrors = 8
  private static let recordedLineWidth = 240

  /// The records of the past incidents and the present faults; call it on a redacted report.
  package func incidentRecords(at now: Timestamp) -> [IncidentRecord] {
    let story = Story(self)
    let errors = IncidentErrors(errors, story.incidents)
    return story.incidents.enumerated().suffix(IncidentRecord.maxCount).compactMap { index, event in
      guard isWorthKeeping(event) else { return nil }
      var record = event.incident.record ?? record(of: event, errors.byIncident[index], at: now)
      if event.kind == .past { record.ending = event.incident.ending ?? "" }
      return record
    }
  }

  /// A suspicion is no incident, and neither is a stop that fails no work.
  private func isWorthKeeping(_ event: Story.Event) -> Bool {
    guard event.kind == .present else {
      let isOutage = event.outage?.countsRequests == true || event.incident.kind == .down
      return event.incident.record != nil || isOutage && event.first != nil
    }
    let state = assessment.services.first { service in service.name == event.incident.root }?.state
    return assessment.verdict == .faulty
      && (state == .failing || event.outage != nil
        || state != .stopped && event.fault?.cause != nil)
  }

  private func record(of event: Story.Event, _ errors: [ErrorList.Entry], at now: Timestamp)
    -> IncidentRecord
  {
    let incident = event.incident
    let first = event.outage?.first ?? event.first
    let last = event.kind == .past ? event.last ?? first : event.outage?.last
    var record = IncidentRecord(
      root: incident.root, explanation: explanation(of: event), first: first ?? now,
      last: last ?? now)
    record.affected = incident.services.subtracting([incident.root]).sorted()
    record.kind = incident.kind
    record.route = event.outage?.route
    record.isStartKnown = first != nil
    record.isEndKnown = event.kind == .past
    record.failures = event.outage?.failures.count ?? 0
    record.size = incident.extent
    record.activity =
      activity.rows.first { row in row.service == incident.root }?.intervals ?? record.activity
    let own = errors.filter { entry in entry.service == incident.root && !entry.isWarning }
    record.errors = own.prefix(Self.maxRecordedErrors).compactMap { entry in
      guard let id = entry.id else { return nil }
      var group = IncidentRecord.ErrorCount(
        id: id, error: entry.error, sample: entry.sample, extent: entry.extent)
      group.code = entry.code
      group.work = Array(entry.work.prefix(Self.maxRecordedErrors))
      return group
    }
    return record
  }

  private func explanation(of event: Story.Event) -> IncidentRecord.Explanation {
    let id =
      event.id ?? event.fault?.cause?.id ?? event.outage?.id ?? "work/"
      + event.incident.kind.rawValue
    var explanation = IncidentRecord.Explanation(id: id, headline: event.headline)
    explanation.line = event.line?.evidence
    explanation.line?.text = event.lineText(width: Self.recordedLineWidth) ?? ""
    explanation.hasCause = event.fault?.cause?.isLastResort == false
    explanation.place = event.fault?.placeLine
    // That a container is new says nothing about what has changed in it.
    explanation.change = event.fault?.blamedChanges.first { change in change.kind != .container }
    return explanation
  }
}
