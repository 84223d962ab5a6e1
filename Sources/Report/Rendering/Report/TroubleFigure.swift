import Findings
import ReportModel

/// A bar chart of each service's warnings and errors, coloured by the highest severity.
struct TroubleFigure: Figure {
  let troubles: [TriageReport.Troubles]

  private static let maxLanes = 24
  private static let maxBars = 120
  /// The height of the highest bar in SVG units.
  private static let height = 40

  func lines(width: Int) -> [Inline] {
    let names = min(20, width / 4, troubles.map { DisplayWidth.of($0.service) }.max() ?? 0)
    let counts = min(24, width / 3)
    guard let chart = TroubleChart(troubles, columns: min(100, width - names - counts - 3))
    else { return [] }
    let lanes = chart.lanes.map { lane -> Inline in
      // Long names differ at their ends.
      let backwards = String(SanitizedText.line(lane.service).reversed())
      let name = String(Wrapping.cut(backwards, width: names).reversed())
      let bars = lane.bars.map { bar in
        Inline(
          String(WatchTable.bar(bar?.count ?? 0, of: chart.highest)), bar?.worst.style ?? .plain)
      }
      let start = name + blanks(names - DisplayWidth.of(name))
      return "\(start) \(Inline(bars, separator: ""))  \(Wrapping.cut(lane.counts, width: counts))"
    }
    return Wrapping.lines(chart.scale, width: width).map { Inline($0, .faint) } + lanes
  }

  var drawing: String? {
    guard let chart = TroubleChart(troubles, columns: Self.maxBars) else { return "" }
    let lanes = chart.lanes.prefix(Self.maxLanes)
    let rows = lanes.map { lane in
      "<div class=\"lane\"><span>\(HTMLText.escaped(Wrapping.cut(lane.service, width: 60)))</span>"
        + "<span class=\"faint\">\(HTMLText.escaped(lane.counts))</span>\(picture(lane, chart))</div>\n"
    }
    let ends = [chart.first, chart.last].map { "<i>\(Phrase.clock($0))</i>" }.joined()
    return
      "<p>\(HTMLText.escaped(chart.scale)): <strong class=\"word bad\">red for errors</strong>, "
      + "<strong class=\"word caution\">amber for warnings only</strong>.</p>\n"
      + "\(rows.joined())<div class=\"lane\"><div>\(ends)</div></div>\n"
      + HTMLText.more(chart.lanes.count - lanes.count, "services")
  }

  private func picture(_ lane: TroubleChart.Lane, _ chart: TroubleChart) -> String {
    let text =
      "\(lane.service): \(lane.counts), most of them from \(Phrase.clock(lane.peak)) UTC on"
    var svg = ""
    for (index, bar) in lane.bars.enumerated() {
      guard let bar else { continue }
      // The smallest bar can still be seen.
      let height = max(3, Int(Double(Self.height) * Double(bar.count) / Double(chart.highest)))
      svg +=
        "<rect class=\"\(bar.worst.rawValue)\" x=\"\(index * 10 + 1)\" "
        + "y=\"\(Self.height - height)\" width=\"8\" height=\"\(height)\"/>"
    }
    return
      "<svg role=\"img\" aria-label=\"\(HTMLText.escaped(text))\" preserveAspectRatio=\"none\" "
      + "viewBox=\"0 0 \(lane.bars.count * 10) \(Self.height)\">\(svg)</svg>"
  }
}
