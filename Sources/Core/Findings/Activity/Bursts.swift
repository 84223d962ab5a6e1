/// One record's place in the log of a service.
package struct Occurrence: Equatable, Sendable, Codable {
  /// The 1-based number of the record among those of the service.
  package var record: Int
  /// The 1-based line in its file.
  package var line: Int
  /// Nil in a log without times.
  package var time: Timestamp?
  /// For a request or an error: how much comparable work had gone well before it.
  package var successes: Int

  package init(record: Int, line: Int, time: Timestamp?, successes: Int = 0) {
    self.record = record
    self.line = line
    self.time = time
    self.successes = successes
  }

  /// The seconds from an earlier occurrence to this one; nil if either has no time.
  package func seconds(since earlier: Occurrence) -> Double? {
    guard let time, let before = earlier.time else { return nil }
    return time.seconds(since: before)
  }

  /// The same place, counted from the start of a log that has `earlier` before this part.
  func following(_ earlier: Occurrence) -> Occurrence {
    Occurrence(
      record: record + earlier.record, line: line + earlier.line, time: time,
      successes: successes + earlier.successes)
  }

  var isPlausible: Bool { [record, line, successes].allSatisfy(\.isPlausibleCount) }
}

/// Occurrences that follow each other without a pause.
package struct Burst: Equatable, Sendable, Codable {
  package var first: Occurrence
  package var last: Occurrence
  package var count: Int
  /// How long its work took; only a burst of long work has it.
  package var spent: TimeSpent?
  /// The clients and paths of its requests; only failed requests and refusals have it.
  package var spread: RequestSpread?

  package init(first: Occurrence, last: Occurrence, count: Int) {
    self.first = first
    self.last = last
    self.count = count
  }

  /// Its length; nil in a log without times.
  package var seconds: Double? { last.seconds(since: first) }

  /// The requests that went well between its first and its last failure.
  package var successes: Int { max(0, last.successes - first.successes) }

  /// Whether another burst of the same log lies within this one.
  package func contains(_ other: Burst) -> Bool {
    first.record <= other.first.record && other.last.record <= last.record
  }

  /// Whether it went on at a time, as far as the gaps between its occurrences can tell.
  package func wentOn(at time: Timestamp) -> Bool {
    guard let start = first.time, let end = last.time else { return false }
    // After a long gap, another fault may have begun.
    let gap = min(Sighting.tolerance, end.seconds(since: start) / Double(max(1, count - 1)))
    // A server logs its error a moment before the failed request.
    return start.seconds(since: time) <= 0.5 && time.seconds(since: end) <= gap
  }

  /// Adds a burst that began during this one.
  package mutating func add(_ other: Burst) {
    count += other.count
    if let more = other.spent { spent?.add(more) }
    if other.last.seconds(since: last) ?? 0 > 0 { last = other.last }
  }

  /// Whether two bursts of the same log overlap.
  package func meets(_ other: Burst) -> Bool {
    first.record <= other.last.record && other.first.record <= last.record
  }
}

/// A series of occurrences, cut into bursts at its pauses.
///
/// A month of log may have thousands of bursts, nearly all of one stray line. Only the largest are
/// kept, with the first and the last, which a neighbouring part of the log may continue. So each
/// kept burst has its exact count and times, and two halves of a log give the same as the whole.
package struct Bursts: Equatable, Sendable, Codable {
  /// What ends a burst.
  enum Pause {
    /// For lines: half a minute without one.
    case silence
    /// For the failed requests of a service: ordinary work.
    case work
    /// For slow work, which has more stray cases than failed work: also a few quick seconds.
    case quickWork
    /// For the failed requests of one route: its next success.
    case success
    /// For redirects: the next page, or more time than a client needs to follow one.
    case pageOrSecond

    /// People call two failures one outage if they are less than this many seconds apart.
    private static let seconds = 30.0
    /// The same distance in a log without times.
    private static let records = 30
    /// So many successes show ordinary work, however little time they took.
    private static let manySuccesses = 100
    /// After a silence, so many successes are enough; an idle site is not a repaired one.
    private static let fewSuccesses = 3
    /// One slow replica of three leaves so much quick work in a row once in 3,000 times.
    private static let quickRun = (count: 20, seconds: 3.0)

    func lies(between earlier: Occurrence, and later: Occurrence) -> Bool {
      let successes = later.successes - earlier.successes
      let seconds = later.seconds(since: earlier).map(abs)
      let isSilent =
        seconds.map { $0 > Self.seconds } ?? (later.record - earlier.record > Self.records)
      switch self {
      case .silence: return isSilent
      case .work: return successes >= (isSilent ? Self.fewSuccesses : Self.manySuccesses)
      case .quickWork:
        return successes >= Self.quickRun.count && seconds ?? 0 > Self.quickRun.seconds
          || Pause.work.lies(between: earlier, and: later)
      case .success: return successes > 0
      case .pageOrSecond: return successes > 0 || isSilent || seconds ?? 0 > 1
      }
    }
  }

  /// The kept bursts, in the order of the log.
  package private(set) var kept: [Burst] = []
  /// The number of all occurrences, including those of forgotten bursts.
  package private(set) var count: Int = 0

  /// So many of a route's last runs of failures are kept whatever their size; they give its rate.
  package static let newestRuns: Int = 16

  package init() {}

  init(_ only: Burst) { (kept, count) = ([only], only.count) }

  /// Joins several series of lines of one log.
  init(interleaving series: [Bursts], limit: Int) {
    count = series.map(\.count).reduce(0, +)
    for burst in series.flatMap(\.kept).sorted(by: { $0.first.record < $1.first.record }) {
      guard let end = kept.last?.last, burst.first.record < end.record else {
        keep(burst, pause: .silence, limit: limit)
        continue
      }
      kept[kept.count - 1].count += burst.count
      if burst.last.record > end.record { kept[kept.count - 1].last = burst.last }
    }
  }

  /// The kept bursts that ended before a time.
  func part(before time: Timestamp) -> Bursts {
    var part = Bursts()
    part.kept = kept.filter { burst in burst.last.time ?? time < time }
    part.count = part.kept.map(\.count).reduce(0, +)
    return part
  }

  /// The last burst, if it came after all of so many successes.
  func last(after successes: Int) -> Burst? {
    kept.last.flatMap { $0.last.successes == successes ? $0 : nil }
  }

  mutating func add(
    _ occurrence: Occurrence, spent: TimeSpent? = nil, spread: RequestSpread? = nil, pause: Pause,
    limit: Int, newest: Int = 1
  ) {
    count += 1
    var burst = Burst(first: occurrence, last: occurrence, count: 1)
    burst.spent = spent
    burst.spread = spread
    // Work is logged at its end, and the wait began at its start.
    if let seconds = spent?.mean {
      burst.first.time = occurrence.time?.adding(seconds: -Int64(seconds))
    }
    keep(burst, pause: pause, limit: limit, newest: newest)
  }

  /// Appends the series of a later part of the log, which begins after `earlier`.
  mutating func append(
    _ later: Bursts, after earlier: Occurrence, pause: Pause, limit: Int, newest: Int = 1
  ) {
    count += later.count
    for (index, burst) in later.kept.enumerated() {
      var moved = burst
      moved.first = burst.first.following(earlier)
      moved.last = burst.last.following(earlier)
      keep(moved, pause: index == 0 ? pause : nil, limit: limit, newest: newest)
    }
  }

  /// Of the `limit` bursts that are kept, `newest` are the last ones.
  private mutating func keep(_ burst: Burst, pause: Pause?, limit: Int, newest: Int = 1) {
    if let pause, let end = kept.last?.last, !pause.lies(between: end, and: burst.first) {
      kept[kept.count - 1].last = burst.last
      kept[kept.count - 1].count += burst.count
      kept[kept.count - 1].spread?.add(burst.spread)
      if let more = burst.spent { kept[kept.count - 1].spent?.add(more) }
      return
    }
    kept.append(burst)
    guard kept.count > limit else { return }
    let inner = kept.indices.dropFirst().dropLast(newest)
    if let smallest = inner.min(by: { kept[$0].count < kept[$1].count }) {
      kept.remove(at: smallest)
    }
  }

  var isPlausible: Bool {
    count.isPlausibleCount
      && kept.allSatisfy {
        $0.count.isPlausibleCount && $0.first.isPlausible && $0.last.isPlausible
          && $0.spent?.isPlausible != false
      }
  }
}

extension Int {
  /// Whether a count of a stored part is small enough that sums of such counts cannot overflow.
  package var isPlausibleCount: Bool { (0..<1 << 40).contains(self) }
}
