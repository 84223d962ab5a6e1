import Basics

/// The counts of a log over time, in intervals of equal length.
///
/// The length is the shortest that gives at most `maxIntervals` intervals that are not empty. It
/// does not depend on the order of insertion, so merged parts equal the whole log.
package struct IntervalCounts: Equatable, Sendable {
  /// What a stretch of a log holds.
  package struct Counts: Equatable, Sendable {
    package var warnings: Int = 0
    package var errors: Int = 0
    package var records: Int = 0
    package var requests: Int = 0
    /// The requests with a 5xx status, and those with a 4xx status.
    package var failed: Int = 0
    package var refused: Int = 0
    /// How long the requests took, as far as the log tells.
    package var spent: TimeSpent = TimeSpent()

    package init() {}

    package mutating func add(_ other: Counts) {
      warnings += other.warnings
      errors += other.errors
      records += other.records
      requests += other.requests
      failed += other.failed
      refused += other.refused
      spent.add(other.spent)
    }
  }

  package struct Interval: Equatable, Sendable {
    /// The number of interval lengths since 1970.
    package var index: Int64
    package var counts: Counts
  }

  /// The intervals that are not empty, in the order of time.
  package private(set) var all: [Interval] = []
  /// The length of an interval in seconds; one of `lengths`.
  package private(set) var length: Int64 = 1

  /// How long intervals may be, in seconds; each is a multiple of the one before.
  package static let lengths: [Int64] =
    [1, 5, 15, 60, 300, 900, 3600, 21_600, 86_400]
    + [8, 64, 512, 4096, 32_768].map { $0 * 86_400 }
  /// A day has 288 intervals of five minutes.
  static let maxIntervals: Int = 400

  package init() {}

  /// When an interval begins.
  package func start(of interval: Interval) -> Timestamp {
    Timestamp(index: interval.index, ofLength: length)
  }

  /// The sum of the intervals that begin at a time or later.
  package func sum(since time: Timestamp? = nil) -> Counts {
    all.reduce(into: Counts()) { sum, interval in
      if time.map({ start(of: interval) >= $0 }) ?? true { sum.add(interval.counts) }
    }
  }

  /// Counts one record.
  package mutating func add(
    at time: Timestamp, status: Int? = nil, seconds: Double? = nil, trouble: Severity? = nil
  ) {
    var counts = Counts()
    counts.records = 1
    if trouble == .error { counts.errors = 1 } else if trouble != nil { counts.warnings = 1 }
    if let status {
      counts.requests = 1
      let outcome = WorkOutcome(status: status)
      if outcome == .failed { counts.failed = 1 }
      if outcome.isClientError { counts.refused = 1 }
    }
    if let seconds { counts.spent = TimeSpent(seconds: seconds) }
    // Nearly every record falls into the last interval, and that test needs no division.
    let nanoseconds = length * 1_000_000_000
    if let last = all.last?.index,
      (0..<nanoseconds).contains(time.nanoseconds &- last &* nanoseconds)
    {
      return all[all.count - 1].counts.add(counts)
    }
    insert(Interval(index: time.index(ofLength: length), counts: counts))
    bound()
  }

  /// Adds the counts of another log, or of another part of the same log.
  package mutating func merge(_ other: IntervalCounts) {
    lengthen(to: other.length)
    for interval in other.widened(to: length).all { insert(interval) }
    bound()
  }

  /// Adds the intervals of another count of the same service that precede all of these.
  ///
  /// - Returns: The sum of what was added.
  package mutating func prepend(_ other: IntervalCounts) -> Counts {
    var earlier = other.widened(to: length)
    let firstIndex = widened(to: earlier.length).all.first?.index ?? .max
    earlier.all.removeAll { interval in interval.index >= firstIndex }
    if !earlier.all.isEmpty { merge(earlier) }
    return earlier.sum()
  }

  /// Counts the refused requests of a burst as failed, spread over its time.
  package mutating func countAsFailed(_ refusals: Burst) {
    guard let first = refusals.first.time?.index(ofLength: length),
      let last = refusals.last.time?.index(ofLength: length), first <= last
    else { return }
    let during = all.indices.filter { position in (first...last).contains(all[position].index) }
    var open = during.map { position in all[position].counts.refused }.reduce(0, +)
    var remaining = min(open, refusals.count)
    for position in during where all[position].counts.refused > 0 {
      let refused = all[position].counts.refused
      let share = Int((Double(remaining) * Double(refused) / Double(open)).rounded())
      all[position].counts.refused -= share
      all[position].counts.failed += share
      open -= refused
      remaining -= share
    }
  }

  /// The intervals that end before a time.
  func part(before time: Timestamp) -> IntervalCounts {
    var part = self
    part.all.removeAll { interval in interval.index >= time.index(ofLength: length) }
    return part
  }

  /// The counts in intervals of at least this length.
  package func widened(to seconds: Int64) -> IntervalCounts {
    var result = self
    result.lengthen(to: seconds)
    return result
  }

  private mutating func insert(_ interval: Interval) {
    // Searches from the end, since logs are mostly in time order.
    var index = all.count
    while index > 0, all[index - 1].index > interval.index { index -= 1 }
    if index > 0, all[index - 1].index == interval.index {
      all[index - 1].counts.add(interval.counts)
    } else {
      all.insert(interval, at: index)
    }
  }

  private mutating func bound() {
    while all.count > Self.maxIntervals, length != Self.lengths.last { lengthen(to: length + 1) }
  }

  private mutating func lengthen(to seconds: Int64) {
    guard seconds > length, let longer = Self.lengths.first(where: { $0 >= seconds }) else {
      return
    }
    let factor = longer / length
    let shorter = all
    length = longer
    all.removeAll(keepingCapacity: true)
    for var interval in shorter {
      interval.index = interval.index.flooredDivision(by: factor).quotient
      insert(interval)
    }
  }
}

extension IntervalCounts: Codable {
  private enum CodingKeys: String, CodingKey {
    /// `bars` has three numbers for each interval: its index, warnings and errors.
    case length, bars
    /// Four more: records, requests, failed and refused. Parts of earlier releases lack them.
    case traffic
    /// One sum for each interval; absent without durations.
    case spent
  }

  package init(from decoder: any Decoder) throws {
    let values = try decoder.container(keyedBy: CodingKeys.self)
    length = try values.decode(Int64.self, forKey: .length)
    let bars = try values.decode([Int].self, forKey: .bars)
    let count = bars.count / 3
    let traffic =
      try values.decodeIfPresent([Int].self, forKey: .traffic)
      ?? Array(repeating: 0, count: 4 * count)
    let spent = try values.decodeIfPresent([TimeSpent].self, forKey: .spent) ?? []
    // The file is untrusted, and later sums must not overflow.
    guard Self.lengths.contains(length), bars.count == 3 * count, traffic.count == 4 * count,
      count <= Self.maxIntervals, (bars + traffic).allSatisfy({ $0.magnitude < 1 << 40 }),
      spent.allSatisfy(\.isPlausible)
    else {
      throw DecodingError.dataCorruptedError(
        forKey: .bars, in: values, debugDescription: "no counts by interval")
    }
    for number in 0..<count {
      var counts = Counts()
      counts.warnings = max(0, bars[3 * number + 1])
      counts.errors = max(0, bars[3 * number + 2])
      counts.records = max(counts.warnings + counts.errors, traffic[4 * number])
      counts.requests = max(0, traffic[4 * number + 1])
      counts.failed = max(0, traffic[4 * number + 2])
      counts.refused = max(0, traffic[4 * number + 3])
      if number < spent.count { counts.spent = spent[number] }
      insert(Interval(index: Int64(bars[3 * number]), counts: counts))
    }
  }

  package func encode(to encoder: any Encoder) throws {
    var values = encoder.container(keyedBy: CodingKeys.self)
    try values.encode(length, forKey: .length)
    let bars = all.flatMap { [Int($0.index), $0.counts.warnings, $0.counts.errors] }
    try values.encode(bars, forKey: .bars)
    let traffic = all.map(\.counts).flatMap { [$0.records, $0.requests, $0.failed, $0.refused] }
    try values.encode(traffic, forKey: .traffic)
    if sum().spent.count > 0 { try values.encode(all.map(\.counts.spent), forKey: .spent) }
  }
}

extension Timestamp {
  /// The start of the interval with this number since 1970.
  package init(index: Int64, ofLength seconds: Int64) {
    let (time, overflows) = index.multipliedReportingOverflow(by: seconds * 1_000_000_000)
    self.init(nanoseconds: overflows ? (index < 0 ? .min : .max) : time)
  }

  /// The number since 1970 of the interval that holds this time.
  package func index(ofLength seconds: Int64) -> Int64 {
    nanoseconds.flooredDivision(by: seconds * 1_000_000_000).quotient
  }

  /// The time so many seconds later, or earlier for a negative number.
  package func adding(seconds: Int64) -> Timestamp {
    let (time, overflows) = nanoseconds.addingReportingOverflow(seconds * 1_000_000_000)
    return overflows ? self : Timestamp(nanoseconds: time)
  }
}
