import Findings
import ReportModel

extension VerboseReport {
  /// Writes a chart of warnings and errors over time, one line per service.
  func troubles(on page: inout TerminalPage) {
    let width = min(
      20, page.columns / 4, report.troubles.map { DisplayWidth.of($0.service) }.max() ?? 0)
    let counts = 24
    guard
      let chart = TroubleChart(
        report.troubles, columns: min(100, page.columns - width - counts - 5))
    else { return }
    page.labelled("ERRORS OVER TIME", .strong, chart.scale)
    for lane in chart.lanes {
      // Long names differ at their ends.
      let backwards = String(SanitizedText.line(lane.service).reversed())
      let service = String(Wrapping.cut(backwards, width: width).reversed())
      page.line(
        [(service + blanks(width - DisplayWidth.of(service) + 1), .plain)] + bars(lane, chart)
          + [("  " + Wrapping.cut(lane.counts, width: counts), .plain)], indent: 2)
    }
    page.blank()
  }

  /// The bars, each coloured by its highest severity.
  private func bars(
    _ lane: TroubleChart.Lane, _ chart: TroubleChart
  ) -> [(text: String, style: TerminalStyle)] {
    var parts: [(text: String, style: TerminalStyle)] = []
    for bar in lane.bars {
      let style: TerminalStyle =
        bar.map { $0.worst == .error ? .bad : .caution } ?? parts.last?.style ?? .plain
      let text = String(WatchTable.bar(bar?.count ?? 0, of: chart.highest))
      if parts.last?.style == style {
        parts[parts.count - 1].text += text
      } else {
        parts.append((text, style))
      }
    }
    return parts
  }
}
