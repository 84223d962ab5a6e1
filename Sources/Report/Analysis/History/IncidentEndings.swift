import Basics
package import Docker
import Findings
import Intake
import ReportModel

/// Finds the repair, change or restart with which an incident ended.
struct IncidentEndings {
  let evidence: StackEvidence

  /// The seconds that may lie between a start and the last failure.
  private static let startSeconds: Double = 60

  /// One sentence; nil if nothing is known to have happened at its end.
  func ending(of incident: Incident, _ activity: ActivityTable) -> String? {
    let record = incident.record
    if let repair = record?.repair { return "logtriage fix: \(repair)" }
    if let known = record?.ending { return known.isEmpty ? nil : known }
    if let replaced = record.flatMap(creationOfFailingSuccessor) {
      return "\(incident.root) was recreated at \(clock(replaced, in: incident)), and failed again"
    }
    let clauses = [edit(ending: incident), start(ending: incident, activity)].compactMap { $0 }
    return clauses.isEmpty ? nil : clauses.joined(separator: ", and ")
  }

  /// The present containers and files have ended only the last of several incidents.
  private func creationOfFailingSuccessor(_ record: IncidentRecord) -> Timestamp? {
    guard !record.isEndKnown else { return nil }
    let creations = evidence.history.filter { other in other.root == record.root }.compactMap(
      \.containerCreated)
    return creations.filter { created in created > record.last }.min()
  }

  /// Whether something happened so near to the end of an incident that it may have ended it.
  private func isAtEnd(_ time: Timestamp, of incident: Incident) -> Bool {
    guard let first = incident.since ?? incident.until, let last = incident.until else {
      return false
    }
    guard incident.record?.isEndKnown ?? true else {
      return time.seconds(since: last) > -IncidentRecord.tolerance && time > first
    }
    let distance = abs(time.seconds(since: last))
    return distance <= Self.startSeconds && distance <= time.seconds(since: first)
  }

  private func start(ending incident: Incident, _ activity: ActivityTable) -> String? {
    let containers = evidence.engine.inspections.values.filter { $0.service == incident.root }
    func latest(_ times: [Timestamp]) -> String? {
      times.filter { time in isAtEnd(time, of: incident) }.max().map { time in
        clock(time, in: incident)
      }
    }
    let name = incident.replica ?? incident.root
    if let time = latest(containers.compactMap(\.created)) {
      return "\(name) was recreated at \(time)"
    }
    let logged = activity.rows.first { row in row.service == incident.root }?.starts ?? []
    let time = latest(containers.compactMap(\.state.started)) ?? latest(logged)
    return time.map { time in "\(name) started again at \(time)" }
  }

  /// What has become of the change that was blamed, or else a change during the incident.
  private func edit(ending incident: Incident) -> String? {
    let changes = (evidence.workspace?.difference?.changes ?? []).filter { change in
      change.shown.service == incident.root
    }
    if let blamed = incident.record?.explanation.change, isRolledBack(blamed, beside: changes) {
      let saved = evidence.workspace?.services[incident.root]?.files.first {
        $0.path == blamed.name
      }?.saved
      // A file may be saved long before it is deployed, but not after the failures have ended.
      let isInTime = saved.map { time in
        time <= incident.until ?? time || isAtEnd(time, of: incident)
      }
      if isInTime ?? true { return "\(blamed.place) was rolled back" }
    }
    let last = changes.last { change in
      change.shown.time > incident.since ?? change.shown.time
        && isAtEnd(change.effective, of: incident)
    }
    return last.map { change in "\(change.shown.place) was changed" }
  }

  private func isRolledBack(_ change: RecentChange, beside present: [Difference.Change]) -> Bool {
    if evidence.workspace?.difference?.comparedServices.contains(change.service) == true,
      present.contains(where: { other in other.shown.lines == change.lines })
    {
      return false
    }
    guard !change.lines.isEmpty, let bytes = evidence.editableFile(change.name) else {
      return false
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
    return (isSameDay ? Phrase.timeOfDay(time) : Phrase.clock(time)) + " UTC"
  }
}

extension [ContainerInspection] {
  /// The container of a service that was created last, apart from those of `compose run`.
  package func newest(of service: String) -> ContainerInspection? {
    let own = filter { container in container.service == service && !container.isOneOff }
    return own.max { $0.created?.nanoseconds ?? 0 < $1.created?.nanoseconds ?? 0 }
  }
}
