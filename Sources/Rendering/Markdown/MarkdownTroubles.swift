import Diagnosis
import Findings
import ReportModel

extension MarkdownDocument {
  private static let maxLanes = 24

  /// A text chart of each service's warnings and errors over time.
  var troubles: MarkdownSection {
    guard assessment.verdict != .healthy,
      let chart = TroubleChart(report.troubles, columns: 60), chart.highest > 1
    else { return MarkdownSection(.timeline, "") }
    return foldedList(.timeline, "Errors over time", maxCount: Self.maxLanes, minCount: 4) {
      maxCount in
      let lanes = chart.lanes.prefix(maxCount)
      let width = min(24, lanes.map { DisplayWidth.of($0.service) }.max() ?? 0)
      let lines = lanes.map { lane in
        let service = Wrapping.cut(lane.service, width: width)
        let bars = lane.bars.map { WatchTable.bar($0?.count ?? 0, of: chart.highest) }
        return service + blanks(width - DisplayWidth.of(service) + 1) + String(bars) + "  "
          + lane.counts
      }
      let left = chart.lanes.count - lanes.count
      return MarkdownText.prose(chart.scale) + "\n"
        + MarkdownText.fence(lines.joined(separator: "\n"), language: "text")
        + (left > 0 ? "\n_… \(left) more services_\n" : "")
    }
  }
}
