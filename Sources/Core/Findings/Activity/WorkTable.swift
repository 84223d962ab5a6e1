/// The requests and jobs of each service, grouped by their route or by any other value.
package struct WorkTable {
  package struct Row {
    package let service: String
    /// Nil for the work that found no room for a row of its own.
    package let name: String?
    package let category: WorkCategory
    package private(set) var count: Int = 0
    package private(set) var refused: Int = 0
    package private(set) var failures = Bursts()
    package private(set) var timing = Timing()
    package private(set) var intervals: IntervalCounts = IntervalCounts()
    package private(set) var first: Timestamp?
    private var gaps: WorkGaps?

    private static let maxBursts = 8
    /// Work that comes at random leaves no gap of so many times its mean distance.
    private static let gapFactor = 15.0

    fileprivate init(_ key: Key) {
      (service, name, category) = (key.service, key.name, key.category)
    }

    package var last: Timestamp? { gaps?.last.time }

    /// The bursts of work that took over a second, and ten times the median of the faster work.
    package var slowBursts: [Burst] {
      let byLimit = timing.longWork.map { limit, bursts -> [Burst] in
        guard let usual = timing.durations.below(limit).median, limit >= 2 * usual else {
          return []
        }
        return bursts.kept.filter { $0.count > 2 && $0.spent?.mean ?? 0 >= 10 * usual }
      }
      return byLimit.first { !$0.isEmpty } ?? []
    }

    /// The times without work that its pace does not explain; one that lasts to `end` is open.
    package func pauses(until end: Timestamp?) -> [(first: Timestamp, last: Timestamp?)] {
      // A time without slow queries is no pause.
      guard category != .query, let first, let last, let gaps, Double(count) >= Self.gapFactor
      else { return [] }
      let longest = gaps.kept.map(\.seconds).max() ?? 0
      let pace = max(1, (last.seconds(since: first) - longest) / Double(count))
      let closed = gaps.kept.filter { $0.seconds >= Self.gapFactor * pace }
        .map { gap in (gap.before.time ?? first, gap.after.time) }
      let isOpen = (end ?? last).seconds(since: last) >= Self.gapFactor * pace
      return closed + (isOpen ? [(last, nil)] : [])
    }

    fileprivate mutating func add(status: Int, seconds: Double?, at time: Timestamp?) {
      let place = Occurrence(record: count, line: 0, time: time, successes: count - failures.count)
      count += 1
      let outcome = WorkOutcome(status: status)
      if outcome == .failed { failures.add(place, pause: .work, limit: Self.maxBursts) }
      if outcome.isClientError { refused += 1 }
      if let seconds { timing.add(seconds: seconds, at: place) }
      guard let time else { return }
      if first == nil { (first, gaps) = (time, WorkGaps(at: place)) }
      gaps?.add(place)
      intervals.add(at: time, status: status, seconds: seconds)
      if intervals.all.count > WorkTable.maxIntervals {
        intervals = intervals.widened(to: intervals.length + 1)
      }
    }
  }

  fileprivate struct Key: Hashable {
    var service: String
    var name: String?
    var category: WorkCategory
  }

  /// All records over time, with work or without; the charts have this axis.
  package private(set) var records: IntervalCounts = IntervalCounts()
  package private(set) var period: ClosedRange<Timestamp>?
  /// The lines that look like requests and are in no row, since their status cannot be read.
  package var unread: Int = 0
  private var table: [Key: Row] = [:]

  package static let maxRows: Int = 10_000
  /// More intervals in each row would take memory, and show in no chart.
  private static let maxIntervals = 100

  package init() {}

  /// By service; in each, those with the most failures and then the largest come first.
  package var rows: [Row] {
    table.values.sorted { left, right in
      (left.service, right.failures.count, right.count, left.name ?? "", left.category.rawValue)
        < (
          right.service, left.failures.count, left.count, right.name ?? "", right.category.rawValue
        )
    }
  }

  package mutating func addRecord(at time: Timestamp) {
    records.add(at: time)
    period = min(time, period?.lowerBound ?? time)...max(time, period?.upperBound ?? time)
  }

  package mutating func addWork(
    _ name: String, of service: String, category: WorkCategory = .served, status: Int,
    seconds: Double?, at time: Timestamp?
  ) {
    var key = Key(service: service, name: name, category: category)
    if table.count >= Self.maxRows, table[key] == nil { key.name = nil }
    table[key, default: Row(key)].add(status: status, seconds: seconds, at: time)
  }
}
