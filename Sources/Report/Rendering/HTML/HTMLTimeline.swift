import Basics
import Findings
import ReportModel

/// The dated findings of each service, as a drawing and an equivalent table.
struct HTMLTimeline: Drawing {
  let findings: FindingIndex

  /// One observation of one subject over time.
  private struct Event {
    var group: FindingGroup
    var lane: String
    var first: Timestamp
    var last: Timestamp
    var severity: Severity
    var count: Int
  }

  private static let maxLanes = 24
  private static let maxEvents = 60

  var html: String {
    var events = findings.all.flatMap { group in
      group.findings.compactMap { finding -> Event? in
        guard let first = finding.first,
          finding.severity >= .warning || findings.cited.contains(finding.id)
        else { return nil }
        return Event(
          group: group, lane: finding.subject?.name ?? "the stack", first: first,
          last: max(first, finding.last ?? first), severity: finding.severity, count: finding.count)
      }
    }
    guard !events.isEmpty else { return "" }
    let left = events.count - Self.maxEvents
    events = Array(events.sorted { $0.severity > $1.severity }.prefix(Self.maxEvents))
      .sorted { ($0.first, $0.lane) < ($1.first, $1.lane) }
    let rows = events.map { event -> [Inline] in
      [
        Inline(Phrase.period(event.first, event.last) ?? ""), Inline(event.lane),
        Inline(event.severity.rawValue), findings.title(event.group),
        Inline(Phrase.number(event.count)),
      ]
    }
    let table = Block.table(columns: ["when", "where", "severity", "what", "times"], rows: rows)
    return picture(events) + HTMLWriter.html([.details(summary: "The drawing as a table", [table])])
      + HTMLText.more(left, "of lower severity")
  }

  private func picture(_ events: [Event]) -> String {
    let lanes = events.map(\.lane).distinct().prefix(Self.maxLanes)
    guard let start = events.map(\.first).min(), let end = events.map(\.last).max() else {
      return ""
    }
    let span = max(end.seconds(since: start), 0.001)
    let (margin, width) = (180.0, 640.0)
    func x(_ time: Timestamp) -> Double {
      margin + width * min(1, max(0, time.seconds(since: start) / span))
    }
    var svg = ""
    for (row, lane) in lanes.enumerated() {
      let y = 24 + row * 26
      svg +=
        "<text x=\"0\" y=\"\(y + 4)\">\(HTMLText.escaped(Wrapping.cut(lane, width: 24)))</text>"
      svg += "<line class=\"rule\" x1=\"180\" y1=\"\(y)\" x2=\"820\" y2=\"\(y)\"/>\n"
      for event in events where event.lane == lane {
        let (from, to) = (Int(x(event.first)), Int(x(event.last)))
        let title = "\(event.severity.rawValue): \(Wrapping.cut(event.group.title, width: 120))"
        svg += "<g class=\"\(event.severity.rawValue)\"><title>\(HTMLText.escaped(title))</title>"
        if to > from {
          svg += "<line x1=\"\(from)\" y1=\"\(y)\" x2=\"\(to)\" y2=\"\(y)\" stroke-width=\"4\"/>"
        }
        svg += "<circle cx=\"\(from)\" cy=\"\(y)\" r=\"5\"/></g>\n"
      }
    }
    let bottom = 24 + lanes.count * 26
    svg += "<text x=\"180\" y=\"\(bottom + 8)\">\(Phrase.clock(start))</text>"
    svg +=
      "<text x=\"820\" y=\"\(bottom + 8)\" text-anchor=\"end\">\(Phrase.clock(end)) UTC</text>"
    return "<div class=\"scroll\"><svg role=\"img\" aria-label=\"Observations over time; the table "
      + "below says the same\" width=\"830\" height=\"\(bottom + 16)\" "
      + "viewBox=\"0 0 830 \(bottom + 16)\">\(svg)</svg></div>\n"
  }
}
