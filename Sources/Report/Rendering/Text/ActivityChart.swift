import Findings
import ReportModel

/// The activity of all services on one time axis, in columns of equal length.
struct ActivityChart {
  /// One service.
  struct Lane {
    let row: ActivityTable.Row
    let columns: [IntervalCounts.Counts]
    /// The columns in which the service was deployed or restarted.
    let starts: Set<Int>

    /// Its requests and jobs in each column, or else its lines.
    var traffic: [Int] { columns.map(hasWork ? \.requests : \.records) }
    var hasWork: Bool { columns.contains { $0.requests > 0 } }

    /// Its failed work in each column, or else its errors.
    var failures: [Int] { columns.map(hasWork ? \.failed : \.errors) }

    /// Its errors in the columns in which no work failed.
    var otherErrors: [Int] {
      zip(columns, failures).map { counts, failed in failed > 0 ? 0 : counts.errors }
    }

    /// The sums of what it draws: `150 requests, none failed`.
    var caption: String {
      let total = row.intervals.sum()
      guard total.records > 0 else { return row.summary }
      func number(_ count: Int) -> String {
        Phrase.number(count) + (row.isPartlyRemembered ? "+" : "")
      }
      func count(_ count: Int, _ noun: String) -> String {
        "\(number(count)) \(count == 1 ? noun : noun + "s")"
      }
      guard hasWork else {
        return
          "\(count(total.records, "line")), \(total.errors > 0 ? count(total.errors, "error") : "no errors")"
      }
      return
        "\(count(total.requests, row.unit.rawValue)), \(total.failed > 0 ? number(total.failed) : "none") failed"
    }

    /// The columns whose mean duration is noticeable, and five times that of its faster columns.
    var slowColumns: Set<Int> {
      let means = columns.compactMap(\.spent.mean).sorted()
      guard !means.isEmpty else { return [] }
      let limit = max(0.5, 5 * means[means.count / 4])
      return Set(columns.indices.filter { columns[$0].spent.mean ?? 0 >= limit })
    }
  }

  private(set) var lanes: [Lane] = []
  let first: Timestamp
  /// The length of a column in seconds, and their number.
  let seconds: Int64
  let count: Int

  /// Lays out at most `width` columns; nil if the logs have no times, or fit into one column.
  init?(_ rows: [ActivityTable.Row], width: Int) {
    let length = rows.map(\.intervals.length).max() ?? 1
    let widened = rows.map { $0.intervals.widened(to: length).all }
    let indexes = widened.flatMap { [$0.first?.index, $0.last?.index] }.compactMap { $0 }
    guard let low = indexes.min(), let high = indexes.max(), high > low, width > 1 else {
      return nil
    }
    let perColumn = (high - low) / Int64(width) + 1
    first = Timestamp(index: low, ofLength: length)
    seconds = length.multipliedReportingOverflow(by: perColumn).partialValue
    count = Int((high - low) / perColumn) + 1
    guard (1...Self.maxSeconds).contains(seconds) else { return nil }
    for (row, intervals) in zip(rows, widened) {
      var columns = Array(repeating: IntervalCounts.Counts(), count: count)
      for interval in intervals {
        columns[Int((interval.index - low) / perColumn)].add(interval.counts)
      }
      lanes.append(Lane(row: row, columns: columns, starts: Set(row.starts.map(column(of:)))))
    }
  }

  /// A longer column than a month comes from a wrong clock, and shows nothing.
  private static let maxSeconds: Int64 = 31 * 86_400

  var last: Timestamp { first.adding(seconds: seconds * Int64(count)) }

  /// The most failures in any column.
  var highest: Int { lanes.flatMap(\.failures).max() ?? 0 }

  func column(of time: Timestamp) -> Int {
    min(count - 1, max(0, Int(time.seconds(since: first) / Double(seconds))))
  }

  var ends: (first: String, last: String) { (label(first), label(last)) }

  /// The time zone of the axis; both names if the clocks change within it.
  var zone: String {
    let (start, end) = (Phrase.zone(first), Phrase.zone(last))
    return start == end ? start : "\(start)/\(end)"
  }

  /// A time on the axis, with its day where the axis is longer than one.
  func label(_ time: Timestamp) -> String {
    let (clock, length) = (Phrase.clock(time), last.seconds(since: first))
    if length >= 86_400 { return String(clock.dropFirst(5).prefix(11)) }
    return String(clock.dropFirst(11).prefix(seconds < 15 ? 8 : 5))
  }
}
