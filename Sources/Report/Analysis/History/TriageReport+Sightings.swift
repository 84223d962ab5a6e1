package import Diagnosis
package import Findings
package import ReportModel

extension TriageReport {
  private static let keptLineWidth = 240
  /// What the files and the containers show of each present fault; call it on a redacted report.
  ///
  /// `keep` adds to a sighting what it keeps of the cause.
  package func sightings(
    at now: Timestamp, keep: (FoundCause, _ headline: String, Incident, inout Sighting) -> Void
  ) -> [Sighting] {
    guard assessment.verdict == .faulty else { return [] }
    return answer.story.incidents.filter { event in event.kind == .present }.map { event in
      let lastError = event.group?.extent.last.time
      // The newest failures may still be too few to be a part of the period.
      let lastFailure = event.outage?.last.map { last in max(last, lastError ?? last) }
      let time = lastFailure ?? (event.incident.kind == .down ? now : lastError ?? now)
      var sighting = Sighting(of: event.incident.root, first: time, last: time)
      sighting.kind = event.incident.kind
      sighting.front = event.outage?.front
      sighting.line = event.line?.evidence
      sighting.line?.text = event.lineText(width: Self.keptLineWidth) ?? ""
      sighting.place = event.fault?.placeLine
      sighting.change = event.fault?.blamedChanges.first(where: Self.isLead)
      if let cause = event.fault?.cause { keep(cause, event.headline, event.incident, &sighting) }
      return sighting
    }
  }

  /// That a container is new says nothing about what has changed in it.
  private static func isLead(_ change: RecentChange) -> Bool {
    change.kind != .container && (change.matchesError == true || !change.hasLasted)
  }
}
