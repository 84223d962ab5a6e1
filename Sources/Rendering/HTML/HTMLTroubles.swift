import Findings
import ReportModel

extension HTMLPage {
  private static let maxLanes = 24
  private static let maxBars = 120
  /// The height of the highest bar in SVG units.
  private static let height = 40

  /// A bar chart of each service's warnings and errors, coloured by the highest severity.
  var troubles: String {
    guard let chart = TroubleChart(report.troubles, columns: Self.maxBars) else { return "" }
    let lanes = chart.lanes.prefix(Self.maxLanes)
    let rows = lanes.map { lane in
      "<div class=\"lane\"><span>\(HTMLText.escaped(Wrapping.cut(lane.service, width: 60)))</span>"
        + "<span class=\"muted\">\(HTMLText.escaped(lane.counts))</span>\(drawing(lane, chart))</div>\n"
    }
    let ends = [chart.first, chart.last].map { "<i>\(Phrase.clock($0))</i>" }.joined()
    return
      "<p>\(HTMLText.escaped(chart.scale)): <strong class=\"word bad\">red for errors</strong>, "
      + "<strong class=\"word caution\">amber for warnings only</strong>.</p>\n"
      + "\(rows.joined())<div class=\"lane\"><div>\(ends)</div></div>\n"
      + HTMLText.more(chart.lanes.count - lanes.count, "services")
  }

  private func drawing(_ lane: TroubleChart.Lane, _ chart: TroubleChart) -> String {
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
