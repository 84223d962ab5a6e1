import Basics

/// The warning and error counts of a log over time, in bars of equal length.
///
/// The length is the shortest that gives at most `maxBars` non-empty bars. It does not depend on
/// the insertion order, so merged parts equal the whole log.
package struct TroubleHistogram: Equatable, Sendable {
  /// The counts of one time interval.
  package struct Bar: Equatable, Sendable {
    /// The number of bar lengths since 1970.
    package var index: Int64
    package var warnings: Int
    package var errors: Int

    package var count: Int { warnings + errors }
    package var worst: Severity { errors > 0 ? .error : .warning }

    fileprivate mutating func add(_ other: Bar) {
      warnings += other.warnings
      errors += other.errors
    }
  }

  /// The bars that are not empty, in the order of time.
  package private(set) var bars: [Bar] = []
  /// The index of the current bar length in `lengths`.
  private var step = 0

  /// How long bars may be, in seconds; each is a multiple of the one before.
  package static let lengths: [Int64] =
    [1, 5, 15, 60, 300, 900, 3600, 21_600, 86_400]
    + [8, 64, 512, 4096, 32_768].map { $0 * 86_400 }
  static let maxBars = 128

  package init() {}

  /// The length of a bar in seconds.
  package var length: Int64 { Self.lengths[step] }
  package var warnings: Int { bars.reduce(0) { $0 + $1.warnings } }
  package var errors: Int { bars.reduce(0) { $0 + $1.errors } }

  /// When a bar begins.
  package func start(of bar: Bar) -> Timestamp {
    let (seconds, secondsOverflow) = bar.index.multipliedReportingOverflow(by: length)
    let (time, timeOverflows) = seconds.multipliedReportingOverflow(by: 1_000_000_000)
    return Timestamp(nanoseconds: secondsOverflow || timeOverflows ? .min : time)
  }

  /// Counts one warning or error.
  package mutating func add(_ severity: Severity, at time: Timestamp) {
    let isError = severity == .error
    let index = time.nanoseconds.flooredDivision(by: length * 1_000_000_000).quotient
    insert(Bar(index: index, warnings: isError ? 0 : 1, errors: isError ? 1 : 0))
    bound()
  }

  /// Adds the counts of another log, or of another part of the same log.
  package mutating func merge(_ other: TroubleHistogram) {
    var other = other
    lengthen(to: other.step)
    other.lengthen(to: step)
    for bar in other.bars { insert(bar) }
    bound()
  }

  package func merged(with other: TroubleHistogram) -> TroubleHistogram {
    var sum = self
    sum.merge(other)
    return sum
  }

  /// The histogram with bars of at least this length, taken from `lengths`.
  package func inBars(of seconds: Int64) -> TroubleHistogram {
    var result = self
    result.lengthen(to: Self.lengths.firstIndex { $0 >= seconds } ?? Self.lengths.count - 1)
    return result
  }

  private mutating func insert(_ bar: Bar) {
    // Searches from the end, since logs are mostly in time order.
    var index = bars.count
    while index > 0, bars[index - 1].index > bar.index { index -= 1 }
    if index > 0, bars[index - 1].index == bar.index {
      bars[index - 1].add(bar)
    } else {
      bars.insert(bar, at: index)
    }
  }

  private mutating func bound() {
    while bars.count > Self.maxBars, step + 1 < Self.lengths.count { lengthen(to: step + 1) }
  }

  private mutating func lengthen(to wanted: Int) {
    guard wanted > step else { return }
    let factor = Self.lengths[wanted] / length
    step = wanted
    let shorter = bars
    bars.removeAll(keepingCapacity: true)
    for var bar in shorter {
      bar.index = bar.index.flooredDivision(by: factor).quotient
      insert(bar)
    }
  }
}

extension TroubleHistogram: Codable {
  private enum CodingKeys: String, CodingKey {
    case length, bars
  }

  /// Decodes each bar from three numbers: index, warnings, errors.
  package init(from decoder: any Decoder) throws {
    let values = try decoder.container(keyedBy: CodingKeys.self)
    let length = try values.decode(Int64.self, forKey: .length)
    let numbers = try values.decode([Int64].self, forKey: .bars)
    // The file is untrusted, and later sums must not overflow.
    guard let step = Self.lengths.firstIndex(of: length), numbers.count % 3 == 0,
      numbers.count <= 3 * Self.maxBars, numbers.allSatisfy({ $0.magnitude < 1 << 40 })
    else {
      throw DecodingError.dataCorruptedError(
        forKey: .bars, in: values, debugDescription: "no bars of a histogram")
    }
    self.step = step
    for start in stride(from: 0, to: numbers.count, by: 3) {
      insert(
        Bar(
          index: numbers[start], warnings: max(0, Int(numbers[start + 1])),
          errors: max(0, Int(numbers[start + 2]))))
    }
  }

  package func encode(to encoder: any Encoder) throws {
    var values = encoder.container(keyedBy: CodingKeys.self)
    try values.encode(length, forKey: .length)
    try values.encode(
      bars.flatMap { [$0.index, Int64($0.warnings), Int64($0.errors)] }, forKey: .bars)
  }
}
