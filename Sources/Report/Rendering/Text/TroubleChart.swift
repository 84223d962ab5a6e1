import Findings
import ReportModel

/// The warning and error histograms of all services on one time axis.
struct TroubleChart {
  /// One service.
  struct Lane {
    var service: String
    /// Nil where nothing went wrong.
    var bars: [TroubleHistogram.Bar?]
    var warnings: Int
    var errors: Int
    /// The start of its highest bar.
    var peak: Timestamp

    /// `412 errors, 3 warnings`.
    var counts: String {
      [(errors, "error"), (warnings, "warning")].filter { $0.0 > 0 }
        .map { Phrase.count($0.0, $0.1) }.joined(separator: ", ")
    }
  }

  /// Those with the most errors first.
  let lanes: [Lane]
  let first: Timestamp
  /// When the last bar ends.
  let last: Timestamp
  /// The count of the highest bar of all.
  let highest: Int
  private let seconds: Int64

  /// Lays out at most `columns` bars; nil if everything falls into one.
  init?(_ troubles: [TriageReport.Troubles], columns: Int) {
    guard
      let longest = troubles.map(\.histogram.length).max(),
      let seconds = TroubleHistogram.lengths.first(where: { length in
        length >= longest && Self.span(troubles, length).map { $0.count <= columns } ?? false
      }), let span = Self.span(troubles, seconds), span.count > 1
    else { return nil }
    var lanes: [Lane] = []
    for one in troubles {
      let histogram = one.histogram.inBars(of: seconds)
      guard let peak = histogram.bars.max(by: { $0.count < $1.count }) else { continue }
      var bars = [TroubleHistogram.Bar?](repeating: nil, count: span.count)
      for bar in histogram.bars { bars[Int(bar.index - span.lowerBound)] = bar }
      lanes.append(
        Lane(
          service: one.service, bars: bars, warnings: histogram.warnings, errors: histogram.errors,
          peak: histogram.start(of: peak)))
    }
    self.lanes = lanes.sorted {
      ($1.errors, $1.warnings, $0.service) < ($0.errors, $0.warnings, $1.service)
    }
    self.seconds = seconds
    highest = lanes.flatMap(\.bars).compactMap { $0?.count }.max() ?? 0
    first = Self.time(span.lowerBound, seconds)
    last = Self.time(span.upperBound, seconds)
  }

  /// The range of bar indices for a bar length.
  private static func span(_ troubles: [TriageReport.Troubles], _ length: Int64) -> Range<Int64>? {
    let barIndices = troubles.flatMap { $0.histogram.inBars(of: length).bars.map(\.index) }
    guard let first = barIndices.min(), let last = barIndices.max() else { return nil }
    return first..<(last + 1)
  }

  private static func time(_ index: Int64, _ seconds: Int64) -> Timestamp {
    let (nanoseconds, overflow) = index.multipliedReportingOverflow(by: seconds * 1_000_000_000)
    return Timestamp(nanoseconds: overflow ? (index < 0 ? .min : .max) : nanoseconds)
  }

  /// `2026-11-23 01:00:00 to 01:12:00 UTC, a bar is 15 seconds`.
  var scale: String {
    let units: [(Int64, String)] = [(86_400, "day"), (3600, "hour"), (60, "minute"), (1, "second")]
    let (size, name) = units.first { seconds >= $0.0 } ?? (1, "second")
    return
      "\(Phrase.period(first, last) ?? ""), a bar is \(Phrase.count(Int(seconds / size), name))"
  }
}
