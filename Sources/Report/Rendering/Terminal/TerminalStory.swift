import Diagnosis
import Findings
import ReportModel

/// Lays out what stands below the answer: the past outages, and one row for each service.
struct TerminalStory {
  let report: TriageReport
  let answer: Answer

  /// A screen has room for so many outages; beside a present fault, fewer matter.
  private static let maxEvents = (recovered: 6, besideFault: 3)

  func writeOutages(on page: inout TerminalPage) {
    let isBesideFault = !answer.faults.isEmpty
    let events = Story(report.assessment).events.filter { event in
      event.kind != .present
        && (!isBesideFault || event.kind == .past && event.outage?.countsRequests == true)
    }
    let limit = isBesideFault ? Self.maxEvents.besideFault : Self.maxEvents.recovered
    let byWeight = events.indices.sorted {
      (Self.weight(events[$0]), $0) > (Self.weight(events[$1]), $1)
    }
    guard !events.isEmpty else { return }
    page.blank()
    if isBesideFault { page.line("Earlier, and over:", .strong) }
    for event in byWeight.prefix(limit).sorted().map({ events[$0] }) {
      if event.period.isEmpty {
        page.labelled("earlier:", .caution, event.headline, gap: 1)
      } else {
        page.labelled(event.period, event.kind == .past ? .caution : .faint, event.headline)
      }
      if let id = event.id { page.tag("[\(id)]") }
      for fact in event.facts { page.prose(fact) }
      guard let line = event.line else { continue }
      let text = DecidingWords.of(line.evidence.text, keywords: [], width: 3 * (page.columns - 12))
      page.quote(
        line.service == event.incident.root ? text : "\(line.service): \(text)", around: nil)
    }
    if events.count > limit {
      page.remark("note", .note, "--verbose has \(events.count - limit) smaller ones")
    }
    page.blank()
  }

  private static func weight(_ event: Story.Event) -> Int {
    event.kind == .interruption ? -1 : event.outage?.failures.count ?? 0
  }

  /// Beside a cause or an error the rows would only distract; of one plain log they would say nothing.
  ///
  /// - Returns: Whether it wrote them; below a list of errors, they must say more than its counts.
  func writeActivity(belowErrors: Bool, on page: inout TerminalPage) -> Bool {
    let rows = report.activity.rows
    let isOpen = answer.faults.allSatisfy { $0.cause == nil && $0.errors.isEmpty }
    let events = Story(report.assessment).events
    guard isOpen,
      rows.count > 1 && !belowErrors
        || rows.contains(where: \.hasRemark) && (rows.count > 1 || answer.faults.isEmpty)
        || events.contains(where: { $0.outage != nil })
    else { return false }
    page.blank()
    let figure = ActivityFigure(table: report.activity, events: events)
    for line in figure.lines(width: page.columns - 2) {
      page.line(line.spans.map { (text: $0.text, style: $0.style) }, indent: 2)
    }
    return true
  }
}
