import Findings
import ReportModel

/// One row for each service: its failures over time, and what it has done lately.
struct ActivityFigure: Figure {
  let table: ActivityTable
  /// The events that the chart marks; it is drawn only where there are any, or where `isWhole`.
  let events: [Story.Event]
  var isWhole = false

  /// More quiet services than this are folded into one row.
  private static let maxQuietRows = 8
  private static let maxRows = 24
  private static let drawnColumns = 120
  /// The height of the highest bar in SVG units.
  private static let height = 40

  /// The rows that are shown: all of a small stack, else those with something to see.
  private var rows: [ActivityTable.Row] {
    guard table.rows.count > Self.maxQuietRows else { return table.rows }
    let involved = Set(events.flatMap { [$0.outage?.front, $0.outage?.root] })
    return Array(
      table.rows.filter { $0.isNotable || involved.contains($0.service) }.prefix(Self.maxRows))
  }

  private var folded: String? {
    let shown = Set(rows.map(\.service))
    let others = table.rows.filter { !shown.contains($0.service) }
    guard !others.isEmpty else { return nil }
    let state = others.contains(where: \.isNotable) ? "" : " without errors lately"
    return
      "\(Phrase.count(others.count, "service"))\(state): \(Phrase.list(others.map(\.service), max: 5))"
  }

  private var period: String {
    table.since.map { "since \(Phrase.clock($0).dropFirst(11)) UTC" } ?? "in the whole log"
  }

  private func chart(width: Int) -> ActivityChart? {
    guard let chart = ActivityChart(rows, width: width), chart.highest > 0,
      isWhole || !events.isEmpty
    else { return nil }
    return chart
  }

  // MARK: Text

  func lines(width: Int) -> [Inline] {
    guard !table.rows.isEmpty else { return [] }
    let names = min(20, width / 4, rows.map { DisplayWidth.of($0.service) }.max() ?? 0)
    let chart = width < 60 ? nil : chart(width: (width - names) * 2 / 5)
    let chartWidth =
      chart.map { max($0.count, $0.ends.first.count + $0.ends.last.count + 1) + 2 } ?? 0
    let indent = names + 2 + chartWidth
    let axis = chart.map {
      $0.ends.first + blanks(chartWidth - 2 - $0.ends.first.count - $0.ends.last.count)
        + $0.ends.last + "  "
    }
    var lines = [
      Inline(Wrapping.cut(blanks(names + 2) + (axis ?? "") + period, width: width), .faint)
    ]
    for (index, row) in rows.enumerated() {
      // Long names differ at their ends.
      let name = String(
        Wrapping.cut(String(SanitizedText.line(row.service).reversed()), width: names).reversed())
      let cells = chart.map { Self.cells(of: $0.lanes[index], highest: $0.highest) } ?? []
      let summary = Wrapping.lines(row.summary, width: width - indent)
      let start = name + blanks(names + 2 - DisplayWidth.of(name))
      lines.append(
        "\(start)\(Inline(cells, separator: ""))\(blanks(chartWidth - cells.count))\(summary.first ?? "")"
      )
      lines += summary.dropFirst().map { Inline(blanks(indent) + $0) }
      let quoted = row.line.map {
        Wrapping.lines(
          DecidingWords.of($0, keywords: [], width: 2 * (width - names - 10)),
          width: width - names - 4)
      }
      lines += (quoted ?? []).prefix(2).map { "\(blanks(names + 2))\(Inline("| ", .faint))\($0)" }
    }
    if let folded {
      lines.append(Inline(Wrapping.cut(SanitizedText.line(folded), width: width), .faint))
    }
    if let chart {
      let starts = chart.lanes.contains { !$0.starts.isEmpty } ? "; ^ is a start" : ""
      lines.append(
        Inline(
          Wrapping.cut(
            blanks(names + 2) + "Bars are failed requests or errors" + starts, width: width), .faint
        ))
    }
    return lines
  }

  private static func cells(of lane: ActivityChart.Lane, highest: Int) -> [Inline] {
    lane.columns.enumerated().map { index, counts in
      if counts.failures > 0 {
        return Inline(String(WatchTable.bar(counts.failures, of: highest)), .bad)
      }
      return lane.starts.contains(index) ? Inline("^", .note) : Inline("·", .faint)
    }
  }

  // MARK: Drawing

  var drawing: String? {
    guard let chart = chart(width: Self.drawnColumns) else { return nil }
    let lanes = chart.lanes.map { lane in
      let name = HTMLText.escaped(Wrapping.cut(lane.row.service, width: 60))
      let line = lane.row.line.map { ": " + Wrapping.cut($0, width: 120) } ?? ""
      return "<div class=\"lane\"><span>\(name)</span><span class=\"faint\">"
        + "\(HTMLText.escaped(lane.row.summary + line))</span>\(picture(lane, chart))</div>\n"
    }
    let ends = "<i>\(chart.ends.first)</i><i>\(chart.ends.last) UTC</i>"
    let legend =
      "Bars are failed requests or errors, shaded periods are outages, and a dashed line is a start. "
      + "The counts are those of the time \(period)." + (folded.map { " Not shown: \($0)." } ?? "")
    return "\(lanes.joined())<div class=\"lane\"><div>\(ends)</div></div>\n"
      + "<p class=\"faint\">\(HTMLText.escaped(legend))</p>\n"
  }

  private func picture(_ lane: ActivityChart.Lane, _ chart: ActivityChart) -> String {
    let (height, highest) = (Self.height, chart.highest)
    var svg = ""
    for (index, counts) in lane.columns.enumerated() where counts.failures > 0 {
      // The smallest bar can still be seen.
      let bar = max(3, Int(Double(height) * Double(counts.failures) / Double(highest)))
      svg +=
        "<rect class=\"error\" x=\"\(index * 10 + 1)\" y=\"\(height - bar)\" width=\"8\" height=\"\(bar)\"/>"
    }
    for x in lane.starts.sorted().map({ $0 * 10 + 5 }) {
      svg += "<line class=\"start\" x1=\"\(x)\" x2=\"\(x)\" y1=\"0\" y2=\"\(height)\"/>"
    }
    for (number, event) in events.filter({ $0.kind != .interruption }).enumerated() {
      guard let first = event.first.map(chart.column(of:)) else { continue }
      let last = max(first, event.last.map(chart.column(of:)) ?? chart.count - 1)
      svg +=
        "<a href=\"#lines-\(number + 1)\" tabindex=\"-1\"><rect class=\"outage\" x=\"\(first * 10)\" y=\"0\" "
        + "width=\"\((last - first + 1) * 10)\" height=\"\(height)\"/></a>"
    }
    let total = lane.row.intervals.sum()
    let label =
      "\(lane.row.service): \(Phrase.count(total.failed, "failed request")) and \(Phrase.count(total.errors, "error")) in all"
    return
      "<svg role=\"img\" aria-label=\"\(HTMLText.escaped(label))\" preserveAspectRatio=\"none\" "
      + "viewBox=\"0 0 \(chart.count * 10) \(height)\">\(svg)</svg>"
  }
}
