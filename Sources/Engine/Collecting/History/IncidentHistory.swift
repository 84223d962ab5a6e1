package import Analysis
import Basics
import Diagnosis
package import Docker
package import Findings
import Intake
import Redaction
import Rendering
import ReportModel

/// Keeps the incidents that reports see on running containers, and gives them to later reports.
package struct IncidentHistory {
  private let store: HistoryStore
  private let containers: [ContainerInspection]

  /// The kept lines around a decisive line; a stack trace may precede or follow it.
  private static let contextLines = 20
  /// The most incidents whose logs one report reads again for those lines.
  private static let maxRereads = 4

  /// Nil if nothing is to be remembered.
  package init?(of containers: [ContainerInspection], _ environment: [String: String]) {
    guard let store = HistoryStore(environment) else { return nil }
    self.store = store
    self.containers = containers
  }

  /// The incidents that began in the services of these containers, the oldest first.
  package var records: [IncidentRecord] {
    let all = Dictionary(grouping: containers, by: StoredHistory.Owner.init).flatMap { owner, own in
      let services = Set(own.map(\.service))
      return (store.read(owner)?.incidents ?? []).filter { record in
        services.contains(record.root) && record.isPlausible
      }
    }
    return all.sorted { ($0.first, $0.root) < ($1.first, $1.root) }
  }

  /// Stores the incidents of an analysis without their secrets; returns whether that succeeded.
  package func keep(_ reading: BundleReading) -> Bool {
    let report = reading.outcome.report
    guard report.assessment.isBroken || !report.assessment.recovered.isEmpty else { return true }
    // The secrets are hidden now, while the settings still have them.
    var redactor = Redactor(keeping: report.meaningfulNames, isNumbered: false)
    reading.learn(into: &redactor)
    let now = report.identity.time ?? .systemTime
    var seen = report.redacted(by: &redactor).incidentRecords(at: now)
    for index in seen.indices where seen[index].containerCreated == nil {
      seen[index].containerCreated = containers.newest(of: seen[index].root)?.created
    }
    addContext(to: &seen, from: reading.intake, &redactor)
    return update(seen, by: \.root, now: now) { records, record in records.merge(record) }
  }

  /// Notes the repairs that `fix --apply` has made and kept, by the roots of their incidents.
  package func note(repairs: [(root: String, title: String)]) -> Bool {
    let now = records.map(\.last).max() ?? .systemTime
    let byRoot = Dictionary(grouping: repairs, by: \.root)
    return update(Array(byRoot), by: \.key, now: now) { records, repairs in
      guard let index = records.lastIndex(where: { record in record.root == repairs.key }),
        records[index].repair == nil
      else { return }
      records[index].repair = repairs.value.map(\.title).distinct().joined(separator: "; ")
    }
  }

  /// Applies each item to the records of the project that has its service.
  private func update<Item>(
    _ items: [Item], by service: (Item) -> String, now: Timestamp,
    _ change: (inout [IncidentRecord], Item) -> Void
  ) -> Bool {
    let byOwner = Dictionary(grouping: items) { item in
      containers.newest(of: service(item)).map(StoredHistory.Owner.init)
    }
    var isStored = true
    for case (let owner?, let own) in byOwner {
      let isWritten = store.update(owner, now: now) { history in
        for item in own { change(&history.incidents, item) }
      }
      isStored = isStored && isWritten
    }
    return isStored
  }

  /// Gives each decisive line its neighbors; a log is read again only for a line that has none in the store.
  private func addContext(
    to seen: inout [IncidentRecord], from intake: EvidenceIntake, _ redactor: inout Redactor
  ) {
    let stored = records
    var rereads = 0
    for (index, record) in seen.enumerated().reversed() {
      guard let line = record.explanation.line, line.around == nil else { continue }
      let known = stored.last(where: record.continues)?.explanation.line
      if let known, known.around != nil,
        known.text.filter(\.isLetter) == line.text.filter(\.isLetter)
      {
        seen[index].explanation.line = known
        continue
      }
      // In the log of a later container, the same number is another line.
      guard rereads < Self.maxRereads,
        record.containerCreated == containers.newest(of: record.root)?.created,
        known == nil || record.ending == nil,
        var around = SurroundingLines.around(line, in: intake, count: Self.contextLines)
      else { continue }
      rereads += 1
      redactor.learn((around.before + around.after).map(\.text).joined(separator: "\n"))
      around.before = around.before.map {
        LinesAround.Line(number: $0.number, text: redactor.redact($0.text))
      }
      around.after = around.after.map {
        LinesAround.Line(number: $0.number, text: redactor.redact($0.text))
      }
      seen[index].explanation.line?.around = around
    }
  }
}

extension BundleReading {
  /// Stores the incidents of an analysis of running containers, and warns if that fails.
  package mutating func keepIncidents(_ environment: [String: String]) {
    guard IncidentHistory(of: outcome.containers, environment)?.keep(self) == false else { return }
    outcome.notices.append(
      "the history in \(StateFolder.path(environment) ?? "") cannot be written; run logtriage collect before a repair deletes the logs"
    )
  }
}
