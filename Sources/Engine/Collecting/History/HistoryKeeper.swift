package import Analysis
import Basics
import Diagnosis
package import Docker
package import Findings
import Health
package import Intake
import Redaction
import ReportModel

/// Keeps the evidence that reports see on running containers, and gives it to later reports.
package struct HistoryKeeper {
  private struct Project {
    let store: HistoryStore
    let containers: [ContainerInspection]

    func has(_ service: String) -> Bool { containers.contains { own in own.service == service } }
  }

  private let projects: [Project]

  /// The kept lines around an error; a stack trace may precede or follow it.
  private static let contextLines = 20
  /// The most faults whose logs one report reads again for those lines.
  private static let maxRereads = 4

  /// It keeps and gives nothing if nothing is to be remembered.
  package init(of containers: [ContainerInspection], _ environment: [String: String]) {
    projects = Dictionary(grouping: containers, by: HistoryIndex.Owner.init).compactMap {
      owner, own in
      HistoryStore(of: owner, environment).map { store in Project(store: store, containers: own) }
    }
  }

  /// What is kept of the services of these containers, without the logs that the engine still has.
  ///
  /// `logStarts` has the time of each container's first line by its id, which shows a rotation.
  package func history(logStarts: [String: Timestamp] = [:]) -> StackHistory {
    var history = StackHistory()
    for project in projects {
      guard let index = project.store.index() else { continue }
      let present = Set(project.containers.map(\.id))
      let deleted = index.logs.filter { entry in
        // Even the first seconds of a log may have had its fault.
        let tolerance: Double = entry.hasTrouble ? 0 : Sighting.tolerance
        let isRotated = logStarts[entry.id]?.seconds(since: entry.start) ?? 0 > tolerance
        return project.has(entry.service) && (!present.contains(entry.id) || isRotated)
      }
      history.logs += deleted.compactMap { entry in project.store.log(entry.id) }
      history.sightings += index.sightings.filter { seen in project.has(seen.service) }
      history.endings += index.endings.filter { ending in project.has(ending.service) }
    }
    history.dropImplausible()
    return history
  }

  var damagedPaths: [String] { projects.flatMap(\.store.damagedPaths).sorted() }

  /// Stores the evidence of an analysis that saw trouble, without its secrets; returns whether that succeeded.
  package func keep(_ reading: BundleReading) -> Bool {
    let assessment = reading.outcome.report.assessment
    guard !projects.isEmpty, assessment.isBroken || !assessment.recovered.isEmpty,
      let now = reading.outcome.logsToKeep.first?.seen
    else { return true }
    // The secrets are hidden now, while the settings still have them.
    var redactor = Redactor(keeping: reading.outcome.report.meaningfulNames, isNumbered: false)
    reading.learnForReport(into: &redactor)
    let report = reading.outcome.report.redacted(by: &redactor)
    let causes = KeptCauses(findings: report.findings, workspace: reading.outcome.workspace)
    let sightings = report.sightings(at: now, keep: causes.keep)
    var redaction = PartRedaction(redactor)
    let results = projects.map { project in
      guard let index = project.store.index() else { return false }
      let logs = reading.outcome.logsToKeep.filter { log in project.has(log.service) }
      let files = logs.compactMap { log in Self.continued(log, in: project.store, index) }
        .compactMap { log in
          HistoryStore.LogFile(log) { json in redaction.redacted(json) }
        }
      var own = sightings.filter { seen in project.has(seen.service) }
      Self.addContext(to: &own, unlessIn: index, from: reading.intake, &redactor)
      return project.store.update(adding: files, now: now) { index in
        for sighting in own { index.add(sighting) }
        for ending in report.endings
        where project.has(ending.service) && !index.endings.contains(ending) {
          index.endings.append(ending)
        }
      }
    }
    return !results.contains(false)
  }

  /// Notes the repairs that `fix --apply` has made and kept, by the roots of their incidents.
  package func note(repairs: [(root: String, title: String)]) {
    for (root, own) in Dictionary(grouping: repairs, by: \.root) {
      guard let store = projects.first(where: { project in project.has(root) })?.store,
        let seen = store.index()?.sightings.last(where: { seen in seen.service == root })
      else { continue }
      let titles = own.map(\.title).distinct().joined(separator: "; ")
      // A repair does not depend on its entry in the history.
      _ = store.update(now: seen.last) { index in
        let hasEnded = index.endings.contains { ending in
          ending.service == root && ending.time >= seen.last && ending.isRepair
        }
        guard !hasEnded else { return }
        index.endings.append(StackHistory.Ending(of: root, at: seen.last, titles, isRepair: true))
      }
    }
  }

  /// A log behind the older lines that are kept of it; nil if a look at fewer lines adds no trouble.
  private static func continued(_ log: KeptLog, in store: HistoryStore, _ index: HistoryIndex)
    -> KeptLog?
  {
    guard let known = index.logs.first(where: { entry in entry.id == log.id }),
      known.start < log.start
    else { return log }
    guard log.activity.lastTrouble ?? known.seen > known.seen || log.container?.phase != .running
    else { return nil }
    guard var activity = store.log(log.id)?.activity.part(before: log.start) else { return log }
    activity.append(log.activity, lastSeen: known.seen)
    var whole = log
    whole.activity = activity
    return whole
  }

  /// Gives each error its neighbors; a log is read again only for one that has none in the store.
  private static func addContext(
    to sightings: inout [Sighting], unlessIn index: HistoryIndex, from intake: EvidenceIntake,
    _ redactor: inout Redactor
  ) {
    for (position, sighting) in sightings.enumerated().prefix(maxRereads) {
      let known = index.index(continuedBy: sighting).flatMap { known in index.sightings[known].line
      }
      guard known?.around == nil, let line = sighting.line,
        var around = SurroundingLines.around(line, in: intake, count: contextLines)
      else { continue }
      redactor.learn((around.before + around.after).map(\.text).joined(separator: "\n"))
      func redacted(_ line: LinesAround.Line) -> LinesAround.Line {
        LinesAround.Line(number: line.number, text: redactor.redact(line.text))
      }
      around.before = around.before.map(redacted)
      around.marked = around.marked.map { text in redactor.redact(text) }
      around.after = around.after.map(redacted)
      sightings[position].line?.around = around
    }
  }
}

extension TriageReport {
  fileprivate var endings: [StackHistory.Ending] {
    assessment.recovered.compactMap { incident in
      guard let time = incident.until, let text = incident.ending else { return nil }
      return StackHistory.Ending(of: incident.root, at: time, text)
    }
  }
}

extension BundleReading {
  /// Stores the evidence of an analysis of running containers, and says what is wrong with the store.
  package mutating func keepIncidents(_ environment: [String: String]) {
    let keeper = HistoryKeeper(of: outcome.containers, environment)
    if !keeper.keep(self) {
      outcome.notices.append(
        "the history in \(StateFolder.path(environment) ?? "") cannot be written; run logtriage collect before a repair deletes the logs"
      )
    }
    outcome.notices += keeper.damagedPaths.prefix(1).map { path in
      "a damaged file of the history was set aside, so earlier incidents may be missing; delete \(path) to end this warning"
    }
  }
}
