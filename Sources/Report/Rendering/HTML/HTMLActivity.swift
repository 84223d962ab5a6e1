import Basics
import Findings
import ReportModel

/// The traffic, the failures and the duration of each service on one time axis.
struct HTMLActivity {
  let chart: ActivityChart
  let events: [Story.Event]
  /// Names the services that have no lane.
  let folded: String?

  /// The height of the highest bar in SVG units; a column is 10 wide.
  private static let height = 40
  private static let maxRoutes = 3

  var html: String {
    let ticks = (0...Int64(2)).map { half in
      let time = chart.first.adding(seconds: chart.seconds * Int64(chart.count) * half / 2)
      return "<i>\(chart.label(time))</i>"
    }
    let legend =
      "Grey: requests or jobs (log lines if there are none). Red: failures. Brown: other errors, and durations. Shaded: an incident. "
      + "Dashed: a start. Times are in \(chart.zone), and each row has its own scale."
      + (folded.map { " Not shown: \($0)." } ?? "")
    return chart.lanes.map { traffic(of: $0) + durations(of: $0) + slowRoutes(of: $0) }.joined()
      + "<div class=\"lane\"><div>\(ticks.joined())</div></div>\n"
      + "<p class=\"faint\">\(HTMLText.escaped(legend))</p>\n"
  }

  private func traffic(of lane: ActivityChart.Lane) -> String {
    let (all, failures) = (lane.traffic.map(Double.init), lane.failures.map(Double.init))
    let errors = lane.otherErrors.map(Double.init)
    let highest = (all + failures + errors).max() ?? 0
    var shapes =
      Self.bars(all, upTo: highest, "traffic") + Self.bars(failures, upTo: highest, "error")
      + Self.bars(errors, upTo: highest, "warning")
    for x in lane.starts.sorted().map({ $0 * 10 + 5 }) {
      shapes += "<line class=\"start\" x1=\"\(x)\" x2=\"\(x)\" y1=\"0\" y2=\"\(Self.height)\"/>"
    }
    let (row, total) = (lane.row, lane.row.intervals.sum())
    let label =
      "\(row.label): \(Phrase.count(total.failed, "failed request")) and \(Phrase.count(total.errors, "error")) in all"
    return strip(
      "lane", Wrapping.cut(row.label, width: 60), shapes, label, beside: lane.caption)
  }

  private func durations(of lane: ActivityChart.Lane) -> String {
    let means = lane.columns.map { $0.spent.mean ?? 0 }
    guard let median = lane.row.durations.median, let peak = means.max(), peak > 0 else {
      return ""
    }
    let numbers = "median \(Phrase.elapsed(median)), highest bar \(Phrase.elapsed(peak))"
    // Level durations stay low, so that only a slow period stands out.
    let shapes = Self.bars(means, upTo: max(peak, 10 * median, 0.5), "warning")
    return strip(
      "lane durations", "duration", shapes, "\(lane.row.label): \(numbers)", beside: numbers)
  }

  private func slowRoutes(of lane: ActivityChart.Lane) -> String {
    let all = events.flatMap { $0.outage?.slowWork ?? [] }.filter { $0.service == lane.row.service }
    return all.distinct(by: \.route).prefix(Self.maxRoutes).map { first in
      var (work, means) = (first, [Double](repeating: 0, count: chart.count))
      work.bursts = all.filter { $0.route == first.route }.flatMap(\.bursts)
      for burst in work.bursts {
        guard let start = burst.first.time, let end = burst.last.time else { continue }
        for index in chart.column(of: start)...chart.column(of: max(start, end)) {
          means[index] = max(means[index], burst.spent?.mean ?? 0)
        }
      }
      let numbers = work.comparison("took") + " (\(Phrase.count(work.count, "time")))"
      let shapes = Self.bars(means, upTo: means.max() ?? 0, "warning")
      return strip("lane durations", "slow", shapes, numbers, beside: numbers)
    }.joined()
  }

  private func strip(
    _ style: String, _ name: String, _ shapes: String, _ label: String, beside numbers: String
  ) -> String {
    "<div class=\"\(style)\"><span>\(HTMLText.escaped(name))</span><span class=\"faint\">"
      + "\(HTMLText.escaped(numbers))</span><svg role=\"img\" aria-label=\"\(HTMLText.escaped(label))\" "
      + "preserveAspectRatio=\"none\" viewBox=\"0 0 \(chart.count * 10) \(Self.height)\">"
      + "\(shapes)\(outages)</svg></div>\n"
  }

  private static func bars(_ values: [Double], upTo highest: Double, _ style: String) -> String {
    let outlines = values.enumerated().filter { $0.element > 0 }.map { index, value in
      // The smallest bar can still be seen.
      let bar = max(3, Int(Double(height) * value / highest))
      return "M\(index * 10 + 1) \(height)v-\(bar)h8v\(bar)z"
    }
    return outlines.isEmpty ? "" : "<path class=\"\(style)\" d=\"\(outlines.joined())\"/>"
  }

  /// The shade of each outage, which leads to its lines.
  private var outages: String {
    events.filter { $0.kind != .interruption }.enumerated().map { number, event in
      guard let first = event.first.map(chart.column(of:)) else { return "" }
      let last = max(first, event.last.map(chart.column(of:)) ?? chart.count - 1)
      return
        "<a href=\"#lines-\(number + 1)\" tabindex=\"-1\"><rect class=\"outage\" x=\"\(first * 10)\" y=\"0\" "
        + "width=\"\((last - first + 1) * 10)\" height=\"\(Self.height)\"/></a>"
    }.joined()
  }
}
