import Findings
import ReportModel

/// One row for each service: its work over time, or without a chart what it has done lately.
struct ActivityFigure: Figure {
  let table: ActivityTable
  /// The events that the chart marks; it is drawn only where there are any, or where `isWhole`.
  let events: [Story.Event]
  var isWhole = false

  /// More quiet services than this are folded into one row.
  private static let maxQuietRows = 8
  private static let maxRows = 24
  private static let drawnColumns = 90

  /// The rows that are shown: all of a small stack, else those with something to see.
  private var rows: [ActivityTable.Row] {
    guard table.rows.count > Self.maxQuietRows else { return table.rows }
    let involved = Set(events.flatMap { [$0.outage?.front, $0.incident.root] })
    return Array(
      table.rows.filter { $0.isNotable || involved.contains($0.service) }.prefix(Self.maxRows))
  }

  private var folded: String? {
    let shown = Set(rows.map(\.service))
    let others = table.rows.filter { !shown.contains($0.service) }
    guard !others.isEmpty else { return nil }
    let state = others.contains(where: \.isNotable) ? "" : " without recent errors"
    return
      "\(Phrase.count(others.count, "service"))\(state): \(Phrase.list(others.map(\.service), max: 5))"
  }

  private var period: String {
    table.since.map { "since \(Phrase.zonedTime($0))" } ?? "in the whole log"
  }

  private func chart(width: Int) -> ActivityChart? {
    guard let chart = ActivityChart(rows, width: width), isWhole || !events.isEmpty else {
      return nil
    }
    let isUneven =
      chart.highest > 0
      || chart.lanes.contains { !$0.slowColumns.isEmpty || $0.otherErrors.max() != 0 }
    return isUneven || events.contains { $0.outage != nil } ? chart : nil
  }

  /// What does not fit beside a chart; beside an incident, a repeated line would only distract.
  private var remarks: [String] {
    rows.filter { row in row.hasRemark && (row.line == nil || events.isEmpty) }.map { row in
      let line = row.line.map { ": " + Wrapping.cut($0, width: 120) } ?? ""
      return "\(row.label) \(period): \(row.summary)\(line)"
    }
  }

  // MARK: Text

  func lines(width: Int) -> [Inline] {
    guard !table.rows.isEmpty else { return [] }
    let names = min(20, width / 4, rows.map { DisplayWidth.of($0.label) }.max() ?? 0)
    let chart = width < 60 ? nil : chart(width: (width - names) * 2 / 5)
    let chartWidth =
      chart.map { max($0.count, $0.ends.first.count + $0.ends.last.count + 1) + 2 } ?? 0
    let indent = names + 2 + chartWidth
    let axis = chart.map {
      $0.ends.first + blanks(chartWidth - 2 - $0.ends.first.count - $0.ends.last.count)
        + $0.ends.last + "  " + $0.zone
    }
    var lines = [
      Inline(Wrapping.cut(blanks(names + 2) + (axis ?? period), width: width), .faint)
    ]
    for (index, row) in rows.enumerated() {
      // Long names differ at their ends.
      let name = String(
        Wrapping.cut(String(SanitizedText.line(row.label).reversed()), width: names).reversed())
      let cells = chart.map { Self.cells(of: $0.lanes[index], highest: $0.highest) } ?? []
      let summary =
        chart.map { [Wrapping.cut($0.lanes[index].caption, width: width - indent)] }
        ?? Wrapping.lines(row.summary, width: width - indent)
      let start = name + blanks(names + 2 - DisplayWidth.of(name))
      lines.append(
        "\(start)\(Inline(cells, separator: ""))\(blanks(chartWidth - cells.count))\(summary.first ?? "")"
      )
      lines += summary.dropFirst().map { Inline(blanks(indent) + $0) }
      guard chart == nil else { continue }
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
      let marks = [
        chart.highest > 0 ? "bars: failures" : nil,
        chart.lanes.contains { $0.otherErrors.max() != 0 } ? "! other errors" : nil,
        chart.lanes.contains { !$0.slowColumns.isEmpty } ? "~ slow" : nil,
        chart.lanes.contains { !$0.starts.isEmpty } ? "^ start" : nil, "· activity",
      ]
      let legend = blanks(names + 2) + marks.compactMap { $0 }.joined(separator: "   ")
      lines.append(Inline(Wrapping.cut(legend, width: width), .faint))
      lines += remarks.flatMap { Wrapping.lines($0, width: width) }.map { Inline($0) }
    }
    return lines
  }

  private static func cells(of lane: ActivityChart.Lane, highest: Int) -> [Inline] {
    let (slow, traffic) = (lane.slowColumns, lane.traffic)
    return lane.failures.enumerated().map { index, failures in
      if failures > 0 {
        return Inline(String(WatchTable.bar(failures, of: highest)), .bad)
      }
      if lane.starts.contains(index) { return Inline("^", .note) }
      if slow.contains(index) { return Inline("~", .caution) }
      if lane.columns[index].errors > 0 { return Inline("!", .caution) }
      return traffic[index] > 0 ? Inline("·", .faint) : Inline(" ")
    }
  }

  var drawing: String? {
    ActivityChart(rows, width: Self.drawnColumns).map { chart in
      HTMLActivity(chart: chart, events: events, folded: folded).html
        + HTMLWriter.html([.bullets(remarks)])
    }
  }
}
