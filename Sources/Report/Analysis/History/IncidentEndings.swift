import Basics
import Docker
import Findings
import Health
import Intake
import ReportModel

/// Finds the repair, change or restart with which an incident ended.
struct IncidentEndings {
  let evidence: StackEvidence
  /// When each incident began.
  let onsets: [Timestamp]

  /// The seconds that may lie between a start and the last failure.
  private static let startSeconds: Double = 60

  /// Failures that begin sooner after an incident may be those of its repair.
  private static let minPause: Double = 5

  /// One sentence; nil if nothing is known to have happened at its end.
  func ending(of incident: Incident, _ activity: ActivityTable) -> String? {
    if let known = storedEnding(of: incident) { return known }
    if let replaced = creationOfFailingSuccessor(incident) {
      return "\(incident.root) was recreated at \(clock(replaced, in: incident)), and failed again"
    }
    let clauses = [edit(ending: incident), start(ending: incident, activity)].compactMap { $0 }
    return clauses.isEmpty ? nil : clauses.joined(separator: ", and ")
  }

  private func storedEnding(of incident: Incident) -> String? {
    let own = evidence.history.endings.filter { ending in ending.service == incident.root }
    if let repair = own.last(where: { ending in
      ending.isRepair && incident.overlaps(ending.time, nil)
    }) {
      return "logtriage fix: \(repair.text)"
    }
    // The lines that a pipe has kept may show a later end than the report that stored the ending.
    let ends = [incident.until, incident.isPeriodExact ? nil : incident.sighting?.last]
    return own.first { ending in
      !ending.isRepair
        && ends.contains { end in
          abs(end?.seconds(since: ending.time) ?? .infinity) <= Sighting.tolerance
        }
    }?.text
  }

  /// The containers of a service that are gone.
  private func earlierContainers(of service: String) -> [ContainerTimeline] {
    evidence.history.logs.filter { log in log.service == service }.compactMap(\.container)
  }

  /// The present containers and files have ended only the last of several incidents.
  private func creationOfFailingSuccessor(_ incident: Incident) -> Timestamp? {
    guard !incident.isPeriodExact, incident.kind == .down, let last = incident.until else {
      return nil
    }
    let failing = earlierContainers(of: incident.root).filter { container in
      container.exitCode != 0 && !container.wasStopped
    }
    guard let next = starts(of: incident.root).first(where: { start in start > last }) else {
      return nil
    }
    return failing.contains { container in container.created == next } ? next : nil
  }

  /// When the present and the earlier containers of a service were created or started, in order.
  private func starts(of service: String) -> [Timestamp] {
    let present = evidence.engine.inspections.values.filter { container in
      container.service == service
    }
    let all = earlierContainers(of: service) + evidence.engine.timelines(of: present)
    return all.flatMap { container in [container.created, container.started] }.compactMap(\.self)
      .sorted()
  }

  /// Whether something happened so near to the end of an incident that it may have ended it.
  private func isAtEnd(_ time: Timestamp, of incident: Incident) -> Bool {
    guard let first = incident.since ?? incident.until, let last = incident.until else {
      return false
    }
    guard incident.isPeriodExact else {
      // Of all that followed the last look, only the next start can have ended it.
      let next = starts(of: incident.root).first { start in start > last } ?? time
      // A fault without an error, such as a hang, may have ended long before with an unseen restart.
      let isSilent =
        incident.kind != .down && incident.sighting?.line == nil && incident.outage?.line == nil
      if isSilent, time.seconds(since: last) > Self.startSeconds { return false }
      return time.seconds(since: last) > -Sighting.tolerance && time > first
        && time.seconds(since: next) <= Self.startSeconds
    }
    let distance = abs(time.seconds(since: last))
    // What came well after the last failure has not ended it.
    let isLate =
      time.seconds(since: last) > Sighting.tolerance && incident.outage?.countsRequests == true
    // After a pause, a deployment belongs to the failures that begin with it.
    let belongsToNextIncident = onsets.contains { onset in
      onset.seconds(since: last) > Self.minPause
        && onset.seconds(since: time) < time.seconds(since: last)
    }
    return !isLate && !belongsToNextIncident && distance <= Self.startSeconds
      && distance <= time.seconds(since: first)
  }

  private func start(ending incident: Incident, _ activity: ActivityTable) -> String? {
    func timeAtEnd(_ times: [Timestamp]) -> String? {
      let own = times.filter { time in isAtEnd(time, of: incident) }.sorted()
      // What followed the first start after the last failure found nothing left to end.
      let next = own.first { time in time.seconds(since: incident.until ?? time) > -Self.minPause }
      return (next ?? own.last).map { time in clock(time, in: incident) }
    }
    let name = incident.replica ?? incident.root
    if let time = timeAtEnd(evidence.creations[incident.root] ?? []) {
      return "\(name) was recreated at \(time)"
    }
    if let time = timeAtEnd(starts(of: incident.root)) { return "\(name) started again at \(time)" }
    let row = activity.rows.first { row in row.service == incident.root }
    guard let time = timeAtEnd(row?.starts ?? []) else { return nil }
    let isReload = time == timeAtEnd(row?.reloads ?? [])
    return "\(name) \(isReload ? "reloaded its configuration" : "started again") at \(time)"
  }

  /// What has become of the change that was blamed, or else a change during the incident.
  private func edit(ending incident: Incident) -> String? {
    let changes = (evidence.workspace?.difference?.changes ?? []).filter { change in
      change.shown.service == incident.root
    }
    let blamed = incident.sighting?.change
    let files = evidence.workspace?.services[incident.root]?.files ?? []
    let saved = files.first { file in file.path == blamed?.name }?.saved
    // A file may be saved long before it is deployed, but not after the failures have ended.
    let isInTime = saved.map { time in
      time <= incident.until ?? time || isAtEnd(time, of: incident)
    }
    if let blamed, isRolledBack(blamed, beside: changes), isInTime ?? true {
      return "\(blamed.place) was rolled back"
    }
    let atEnd = changes.filter { change in
      change.shown.time > incident.since ?? change.shown.time
        && isAtEnd(change.effective, of: incident)
    }
    if let edit = atEnd.last(where: { change in change.shown.kind == .file }) {
      return "\(edit.shown.place) was changed"
    }
    if let blamed, let saved, saved > incident.since ?? saved, isInTime == true {
      return "\(blamed.name) was changed again"
    }
    return !atEnd.isEmpty && hasNewImage(after: incident) ? "another image was deployed" : nil
  }

  /// The failing container may already have had an image that the last good state lacks.
  private func hasNewImage(after incident: Incident) -> Bool {
    let events = evidence.engine.events.values.filter { event in
      event.service == incident.root
        && event.time.map { time in isAtEnd(time, of: incident) } == true
    }
    return Set(events.compactMap(\.composeImageID)).count > 1
  }

  private func isRolledBack(_ change: RecentChange, beside present: [Difference.Change]) -> Bool {
    let difference = evidence.workspace?.difference
    let isCompared = difference?.comparedServices.contains(change.service) == true
    let remains = isCompared && present.contains { other in other.shown.lines == change.lines }
    guard !change.lines.isEmpty, !remains else { return false }
    guard let bytes = evidence.editableFile(change.name) else {
      // A bundle has no source code, but shows that a file equals its last known good version again.
      let files = evidence.workspace?.services[change.service]?.files ?? []
      let isSavedAgain = files.contains { file in
        file.path == change.name && file.saved > change.time
      }
      return isCompared && isSavedAgain
        && !present.contains { other in other.shown.name == change.name }
    }
    let lines = String(decoding: bytes, as: UTF8.self).split(
      omittingEmptySubsequences: false, whereSeparator: \.isNewline
    ).map(\.trimmingBlanks)
    return change.lines.allSatisfy { line in
      let text = line.text.trimmingBlanks
      guard !line.isAdded else { return !lines.contains(text) }
      return (1...lines.count).contains(line.number) && lines[line.number - 1] == text
    }
  }

  /// A time of day, with its date unless that is the incident's.
  private func clock(_ time: Timestamp, in incident: Incident) -> String {
    let isSameDay = incident.until.map(Phrase.day) == Phrase.day(time)
    return isSameDay ? Phrase.zonedTime(time) : Phrase.zonedClock(time)
  }
}
