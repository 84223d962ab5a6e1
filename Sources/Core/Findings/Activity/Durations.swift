import Basics

/// How long pieces of work took, as a histogram with 16 bins for each doubling.
///
/// A percentile is the mean of its bin: within 6.25% of the true value, and exact if the bin holds
/// only one value. All sums are whole numbers, so merged parts equal the whole.
package struct Durations: Equatable, Sendable, Codable {
  private struct Bin: Equatable, Codable {
    var index: Int
    var total: TimeSpent
  }

  /// Those that are not empty, ascending; there are fewer than 600.
  private var bins: [Bin] = []
  package private(set) var count: Int = 0

  package init() {}

  /// In seconds; nil without any work.
  package var median: Double? { percentile(50) }

  /// The seconds within which so many percent of the work ended.
  package func percentile(_ percent: Int) -> Double? {
    var rank = (count * percent + 99) / 100
    for bin in bins {
      rank -= bin.total.count
      if rank <= 0 { return bin.total.mean }
    }
    return nil
  }

  /// The work that took less than so many seconds; exact for a power of two.
  package func below(_ seconds: Double) -> Durations {
    var result = Durations()
    for bin in bins where bin.index < Self.index(of: seconds) { result.add(bin) }
    return result
  }

  package mutating func add(seconds: Double) {
    add(Bin(index: Self.index(of: seconds), total: TimeSpent(seconds: seconds)))
  }

  package mutating func merge(_ other: Durations) {
    for bin in other.bins { add(bin) }
  }

  /// The exponent of the number and the first four bits of its fraction.
  private static func index(of seconds: Double) -> Int {
    Int(min(max(1e-6, seconds), TimeSpent.maxSeconds).bitPattern >> 48)
  }

  private mutating func add(_ bin: Bin) {
    count += bin.total.count
    let low = bins.insertionIndex { $0.index < bin.index }
    if low < bins.count, bins[low].index == bin.index {
      bins[low].total.add(bin.total)
    } else {
      bins.insert(bin, at: low)
    }
  }

  var isPlausible: Bool {
    count.isPlausibleCount && bins.count < 600 && bins.allSatisfy(\.total.isPlausible)
  }
}

/// The sum of some durations.
package struct TimeSpent: Equatable, Sendable, Codable {
  package private(set) var count: Int = 0
  private(set) var microseconds: Int = 0

  /// Longer work counts as one day.
  static let maxSeconds: Double = 86_400
  /// The sum stops here, so that no input overflows it.
  private static let maxSum = 1 << 61

  /// In seconds; nil without any work.
  package var mean: Double? { count > 0 ? Double(microseconds) / 1e6 / Double(count) : nil }

  mutating func add(_ other: TimeSpent) {
    count += other.count
    microseconds = min(microseconds + other.microseconds, Self.maxSum)
  }

  var isPlausible: Bool { count.isPlausibleCount && (0...Self.maxSum).contains(microseconds) }
}

extension TimeSpent {
  init(seconds: Double) {
    self.init(count: 1, microseconds: Int(min(max(0, seconds), Self.maxSeconds) * 1e6 + 0.5))
  }
}
