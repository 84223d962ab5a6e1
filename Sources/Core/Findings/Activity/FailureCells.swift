/// The failed work of a log by interval of time, route and status.
///
/// A burst of failures may hold several faults and deployments. Each failure lies in one cell, so
/// the cells divide a burst without losing or doubling any. The intervals widen from a second to a
/// minute, and then the oldest cells go; merged parts equal the whole log.
package struct FailureCells: Sendable {
  package struct Cell: Equatable, Sendable {
    /// The hash of its route or job.
    package let route: UInt64
    package let status: Int
    /// The `successes` of its ends count the answered work of all routes.
    package var failures: Burst
  }

  private struct Key: Hashable, Comparable {
    let interval: Int64
    let route: UInt64
    let status: Int

    static func < (left: Key, right: Key) -> Bool {
      (left.interval, left.route, left.status) < (right.interval, right.route, right.status)
    }
  }

  private var table: [Key: Cell] = [:]
  private var seconds: Int64 = 1

  private static let intervalLengths: [Int64] = [1, 5, 15, 60]
  private static let capacity = 1024

  /// By interval, the oldest first.
  package var all: [Cell] { newestKeys.compactMap { key in table[key] } }

  private var newestKeys: [Key] { table.keys.sorted().suffix(Self.capacity) }

  mutating func add(route: UInt64, status: Int, at place: Occurrence) {
    insert(Cell(route: route, status: status, failures: Burst(first: place, last: place, count: 1)))
    if table.count > Self.capacity { makeRoom() }
  }

  /// Appends the cells of a later part of the log, which begins after `earlier`.
  mutating func append(_ later: FailureCells, after earlier: Occurrence) {
    widen(to: later.seconds)
    for var cell in later.table.values {
      cell.failures.first = cell.failures.first.following(earlier)
      cell.failures.last = cell.failures.last.following(earlier)
      insert(cell)
    }
    makeRoom()
  }

  func part(before time: Timestamp) -> FailureCells {
    var part = self
    part.table = table.filter { _, cell in cell.failures.last.time ?? time < time }
    return part
  }

  private mutating func insert(_ cell: Cell) {
    guard let time = cell.failures.first.time else { return }
    let key = Key(interval: time.index(ofLength: seconds), route: cell.route, status: cell.status)
    guard let index = table.index(forKey: key) else {
      table[key] = cell
      return
    }
    var sum = table.values[index].failures
    sum.count += cell.failures.count
    if cell.failures.first.record < sum.first.record { sum.first = cell.failures.first }
    if cell.failures.last.record > sum.last.record { sum.last = cell.failures.last }
    table.values[index].failures = sum
  }

  private mutating func makeRoom() {
    for length in Self.intervalLengths where table.count > Self.capacity { widen(to: length) }
    // Dropping half at a time keeps an addition at constant cost.
    guard table.count >= 2 * Self.capacity, let oldest = newestKeys.first else { return }
    table = table.filter { key, _ in key >= oldest }
  }

  private mutating func widen(to length: Int64) {
    guard length > seconds else { return }
    let narrow = table.values
    seconds = length
    table = [:]
    for cell in narrow { insert(cell) }
  }
}

extension FailureCells: Equatable, Codable {
  package static func == (left: FailureCells, right: FailureCells) -> Bool {
    left.seconds == right.seconds && left.all == right.all
  }

  /// One list of numbers: the length of an interval, and eleven for each cell.
  package func encode(to encoder: any Encoder) throws {
    var numbers = encoder.unkeyedContainer()
    try numbers.encode(seconds)
    for cell in all {
      try numbers.encode(cell.route)
      try numbers.encode(contentsOf: [cell.status, cell.failures.count])
      for end in [cell.failures.first, cell.failures.last] {
        try numbers.encode(contentsOf: [end.record, end.line])
        try numbers.encode(end.time?.nanoseconds ?? 0)
        try numbers.encode(end.successes)
      }
    }
  }

  package init(from decoder: any Decoder) throws {
    var numbers = try decoder.unkeyedContainer()
    let damage = DecodingError.dataCorruptedError(in: numbers, debugDescription: "no failure cells")
    func readCount() throws -> Int {
      let count = try numbers.decode(Int.self)
      guard count.isPlausibleCount else { throw damage }
      return count
    }
    func readEnd() throws -> Occurrence {
      try Occurrence(
        record: readCount(), line: readCount(),
        time: Timestamp(nanoseconds: numbers.decode(Int64.self)), successes: readCount())
    }
    seconds = try numbers.decode(Int64.self)
    guard Self.intervalLengths.contains(seconds) else { throw damage }
    for _ in 0..<Self.capacity where !numbers.isAtEnd {
      let route = try numbers.decode(UInt64.self)
      let (status, count) = try (readCount(), readCount())
      let failures = try Burst(first: readEnd(), last: readEnd(), count: count)
      insert(Cell(route: route, status: status, failures: failures))
    }
  }
}
