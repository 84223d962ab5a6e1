package import Findings

/// A series of like lines with which the log of a running program ended a while ago.
///
/// That alone is no fault: the program may have nothing to do.
package struct EndedWork {
  private let times: [Timestamp]
  package let end: Timestamp
  /// The shortest silence that its usual pauses do not explain, in seconds.
  private let gracePeriod: Double

  private static let minLines = 8
  /// The share of the lines of work and of input that must pair up.
  private static let minPaired = 0.8
  /// The longest usual distance between an input and its line of work, in seconds.
  private static let maxDelay = 3.0
  private static let maxInputLines = 2000

  package init?(_ log: StampedLog, started: Timestamp, now: Timestamp) {
    let lines = log.last(64).filter { $0.time >= started }
    times = lines.work.map(\.time).sorted()
    // The item at which it hangs may have a few lines of its own.
    guard times.count >= Self.minLines, let end = times.last, let last = lines.last,
      lines.count(where: { $0.time > end }) <= 3
    else { return nil }
    self.end = end
    gracePeriod = max(30, 10 * end.seconds(since: times[0]) / Double(times.count))
    guard now.seconds(since: last.time) >= gracePeriod else { return nil }
  }

  /// The later lines of the kind that the work used to follow one for one in another log.
  ///
  /// Empty unless they have gone on for long. Of several such kinds only the closest in time counts.
  package func unansweredInput(in log: StampedLog) -> [StampedLog.Line] {
    let slack = min(Self.maxDelay, end.seconds(since: times[0]) / Double(2 * times.count))
    let border = Timestamp(nanoseconds: end.nanoseconds &+ Int64(slack * 1e9))
    let earlier = log.last(Self.maxInputLines, until: border).filter {
      $0.isWork && times[0].seconds(since: $0.time) <= slack
    }
    let paired = Dictionary(grouping: earlier, by: \.kind).compactMapValues(delay)
    guard let kind = paired.min(by: { ($0.value, $0.key) < ($1.value, $1.key) })?.key else {
      return []
    }
    let later = log.last(Self.maxInputLines).filter {
      $0.kind == kind && $0.isWork && $0.time > border
    }
    guard later.count >= Self.minLines, let last = later.last else { return [] }
    return last.time.seconds(since: end) >= gracePeriod ? later : []
  }

  /// The median distance to the nearest input; nil unless inputs and work pair up.
  private func delay(after inputs: [StampedLog.Line]) -> Double? {
    let nearest = times.compactMap { time in
      inputs.map { abs($0.time.seconds(since: time)) }.enumerated().min { $0.element < $1.element }
    }
    let pairs = Set(nearest.map(\.offset)).count
    guard Double(pairs) >= Self.minPaired * Double(max(times.count, inputs.count)) else {
      return nil
    }
    let median = nearest.map(\.element).sorted()[nearest.count / 2]
    return median <= Self.maxDelay ? median : nil
  }
}
