import Diagnosis
import Findings
import ReportModel

/// Lays out what stands below an answer without a fault: the past outages, and one row for each service.
struct TerminalStory {
  let report: TriageReport

  private var story: Story { report.answer.story }

  /// A screen has room for so many outages.
  private static let maxEvents = 6

  func writeOutages(on page: inout TerminalPage) {
    if let note = report.olderIncidentsNote { page.remark("earlier", .faint, note) }
    let past = story.past
    let events = past.isEmpty ? story.interruptions : past
    guard !events.isEmpty else { return }
    // The newest one is what the reader has just seen.
    let byGravity = events.indices.dropLast().reversed().sorted { left, right in
      events[left].gravity > events[right].gravity
    }
    let shown = byGravity.prefix(Self.maxEvents - 1).sorted() + [events.count - 1]
    page.blank()
    for event in shown.map({ index in events[index] }) {
      if event.period.isEmpty {
        page.labelled("earlier:", .caution, event.headline, gap: 1)
      } else {
        page.labelled(event.period, event.kind == .past ? .caution : .faint, event.headline)
      }
      if let id = event.id { page.tag("[\(id)]") }
      for fact in event.size + event.details where !event.headline.hasPrefix(fact) {
        page.prose(fact)
      }
      if let line = event.line, let text = event.lineText(width: 3 * (page.columns - 12)),
        !event.isLineInHeadline,
        line.service != event.incident.root || !event.headline.contains(text)
      {
        page.quote(
          line.service == event.incident.root ? text : "\(line.service): \(text)", around: nil)
      }
      if let sighting = event.incident.sighting { write(sighting, on: &page) }
      if let ending = event.incident.ending { page.prose("How it ended: " + ending) }
    }
    if events.count > shown.count {
      page.remark(
        "note", .note,
        "--verbose also lists \(Phrase.count(events.count - shown.count, "smaller incident"))")
    }
    if !past.isEmpty, let note = story.interruptionsNote {
      page.remark("note", .note, note + " --verbose gives their times.")
    }
    page.blank()
  }

  private func write(_ sighting: Sighting, on page: inout TerminalPage) {
    if let place = sighting.place { page.prose(place) }
    guard let change = sighting.change else { return }
    page.prose("Changed beforehand: " + change.sentence)
    for row in change.rows {
      page.line(row.text, row.isAdded.map { $0 ? .added : .removed } ?? .faint, indent: 4)
    }
  }

  /// The rows are written where they show an outage, or a line or status that repeats.
  ///
  /// - Returns: Whether it wrote them.
  func writeActivity(on page: inout TerminalPage) -> Bool {
    let (rows, events) = (report.activity.rows, story.periods)
    // The note on a service that works tells the line that it repeats.
    let noted = Set(
      report.assessment.services.filter { $0.state != .unknown && !$0.notes.isEmpty }.map(\.name))
    let hasRemark = rows.contains { row in
      row.hasRemark && (row.line == nil || !noted.contains(row.service))
    }
    guard hasRemark || events.contains(where: { $0.outage != nil }) else { return false }
    page.blank()
    let figure = ActivityFigure(
      table: UnnamedLog(in: report).labelled(report.activity), events: events)
    for line in figure.lines(width: page.columns - 2) {
      page.line(line.spans.map { (text: $0.text, style: $0.style) }, indent: 2)
    }
    return true
  }
}
