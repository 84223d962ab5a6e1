import Basics
import Findings
import Health
import ReportModel

/// Relates the edits, deployments and starts of a stack to its past incidents, by their times alone.
struct DeploymentTimeline {
  typealias Event = Story.Event

  let report: TriageReport

  // MARK: Interruptions

  /// The events without those interruptions that began or ended a past incident, which takes them.
  func joiningDeployments(_ events: [Event]) -> [Event] {
    var joined = events
    var taken: Set<Int> = []
    for (index, event) in events.enumerated() where event.kind == .interruption {
      guard let deployment = event.outage else { continue }
      let pauses = events.enumerated().compactMap { position, fault -> (Int, Double)? in
        let pause = fault.kind == .past ? fault.incident.pause(toDeployment: event.incident) : nil
        return pause.map { pause in (position, pause) }
      }
      guard let (nearest, _) = pauses.min(by: { left, right in left.1 < right.1 }) else { continue }
      joined[nearest].deployments.append(deployment)
      taken.insert(index)
    }
    return joined.indices.filter { index in !taken.contains(index) }.map { index in joined[index] }
  }

  // MARK: Titles

  /// What came just before a past incident, as the words after "since".
  ///
  /// It names an edit only if the error is about it, or a report blamed it.
  func occasion(of event: Event, among events: [Event]) -> String? {
    let incident = event.incident
    guard event.kind == .past, incident.sighting?.fact == nil else { return nil }
    if let seen = incident.sighting, let change = seen.change,
      change.matchesError == true || seen.isChangeBlamed == true
    {
      return event.headline.hasSuffix(change.place) ? nil : "a change to \(change.place)"
    }
    guard incident.kind == .failed, [.logged, .failedRequests].contains(incident.basis),
      let row = report.activity.rows.first(where: { row in row.service == incident.root }),
      let onset = [event.line?.evidence.time, incident.since].compactMap(\.self).max()
    else { return nil }
    func isJustBefore(_ start: Timestamp) -> Bool {
      let endsOther = events.contains { other in
        other.kind == .past && other.incident != incident
          && other.outage?.overlaps(start, nil, within: HealthPolicy.sameEvent) == true
      }
      return (0...Incident.maxOnsetDelay).contains(onset.seconds(since: start)) && !endsOther
    }
    if row.recreations.contains(where: isJustBefore) { return "its deployment" }
    if row.reloads.contains(where: isJustBefore) { return "its reload" }
    return row.starts.contains(where: isJustBefore) ? "its restart" : nil
  }

  // MARK: Steps

  /// The edits, deployments and starts in the order of time; one that failed requests says so.
  func steps(around story: Story) -> [Story.Step] {
    guard !story.past.isEmpty else { return [] }
    let changes = story.past.compactMap(\.incident.sighting?.change) + report.changes
    let edits = changes.filter { change in change.kind == .file }
      .distinct { change in "\(change.time.nanoseconds) \(change.name)" }
      .map { change in Story.Step(at: change.time, "\(change.place) was saved", change: change) }
    let interruptions = story.interruptions.compactMap { event in
      let text = ([event.headline] + event.size).joined(separator: ": ")
      return event.first.map { time in Story.Step(at: time, text) }
    }
    let starts = report.activity.rows.flatMap { row in
      startSteps(of: row).filter { step in
        !story.interruptions.compactMap(\.outage).contains { outage in
          outage.restarted.contains(row.service)
            && outage.overlaps(step.time, nil, within: Sighting.tolerance)
        }
      }
    }
    return (edits + interruptions + starts).sorted { left, right in left.time < right.time }
  }

  private func startSteps(of row: ActivityTable.Row) -> [Story.Step] {
    let name = UnnamedLog(in: report).label(of: row.service)
    let restarts = row.starts.filter { start in
      row.reloads.contains(start)
        || !row.recreations.contains { time in
          abs(start.seconds(since: time)) <= Incident.maxOnsetDelay
        }
    }
    return row.recreations.map { time in Story.Step(at: time, "\(name) was recreated") }
      + restarts.map { time in
        let event = row.reloads.contains(time) ? "reloaded its configuration" : "started"
        return Story.Step(at: time, "\(name) \(event)")
      }
  }
}
