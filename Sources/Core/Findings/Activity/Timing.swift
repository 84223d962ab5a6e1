/// How long the work of one route or job took, and when it took long.
///
/// What is slow for a route is known only at the end of the log. So the bursts of long work are
/// kept for each of the limits 1, 2, 4 and more seconds, and the reader chooses among them.
package struct Timing: Equatable, Sendable, Codable {
  package private(set) var durations = Durations()
  /// At index n, the work of at least 2ⁿ seconds; the `successes` of a burst are the faster work.
  private var long: [Bursts] = []

  /// The highest limit is a little over an hour.
  private static let maxLimits = 13
  private static let maxBursts = 12

  /// Each limit in seconds that some work has reached, ascending, with the bursts of that work.
  package var longWork: [(limit: Double, bursts: Bursts)] {
    long.enumerated().map { level, bursts in (Double(1 << level), bursts) }
  }

  mutating func add(seconds: Double, at place: Occurrence) {
    var level = 0
    while level < Self.maxLimits, seconds >= Double(1 << level) {
      let place = prepare(level, for: place)
      long[level].add(
        place, spent: TimeSpent(seconds: seconds), pause: .quickWork, limit: Self.maxBursts)
      level += 1
    }
    durations.add(seconds: seconds)
  }

  mutating func append(_ later: Timing, after earlier: Occurrence) {
    for (level, bursts) in later.long.enumerated() {
      let earlier = prepare(level, for: earlier)
      long[level].append(bursts, after: earlier, pause: .quickWork, limit: Self.maxBursts)
    }
    durations.merge(later.durations)
  }

  /// Makes room for a limit, and returns the place with the count of the faster work before it.
  private mutating func prepare(_ level: Int, for place: Occurrence) -> Occurrence {
    if level == long.count { long.append(Bursts()) }
    var place = place
    place.successes = durations.count - long[level].count
    return place
  }

  var isPlausible: Bool {
    durations.isPlausible && long.count <= Self.maxLimits && long.allSatisfy(\.isPlausible)
  }
}
