package import Findings

/// A position in the log of one service.
package struct Moment: Equatable, Sendable {
  /// The 1-based number of the record among those of the service.
  package var record: Int
  /// Nil in a log without times.
  package var time: Timestamp?

  package init(record: Int, time: Timestamp? = nil) {
    self.record = record
    self.time = time
  }

  package init(_ occurrence: Occurrence) {
    self.init(record: occurrence.record, time: occurrence.time)
  }

  /// Whether two records belong to one event, by their times or else by their distance.
  func isBeside(_ other: Moment) -> Bool {
    seconds(since: other).map { abs($0) <= HealthPolicy.sameEvent }
      ?? (abs(record - other.record) <= HealthPolicy.minRepeats)
  }

  /// The seconds from an earlier moment to this one; nil if either has no time.
  package func seconds(since earlier: Moment) -> Double? {
    guard let time, let before = earlier.time else { return nil }
    return time.seconds(since: before)
  }
}
