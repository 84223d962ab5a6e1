package import Findings

/// A stretch of time in seconds since 1970; in a log without times, the records are the clock.
package struct Span: Equatable, Sendable {
  package let first: Double
  package let last: Double

  package init(_ first: Double, _ last: Double) {
    (self.first, self.last) = (min(first, last), max(first, last))
  }

  package var length: Double { last - first }
  package var middle: Double { (first + last) / 2 }

  package func contains(_ time: Double) -> Bool { first <= time && time <= last }

  package func widened(by seconds: Double) -> Span { Span(first - seconds, last + seconds) }

  /// The seconds that two spans have in common; negative for the time between them.
  package func shared(with other: Span) -> Double {
    min(last, other.last) - max(first, other.first)
  }

  /// The seconds by which the starts or the ends of two spans differ, whichever is more.
  package func distance(to other: Span) -> Double {
    max(abs(first - other.first), abs(last - other.last))
  }
}

extension Timestamp {
  /// Its place in a `Span`.
  package var clock: Double { seconds(since: Timestamp(nanoseconds: 0)) }
}

extension Occurrence {
  /// Its place in a `Span`.
  package var clock: Double { time?.clock ?? Double(record) }
}

extension Burst {
  package var span: Span { Span(first.clock, last.clock) }

  /// One burst for several, in any order.
  package init?(spanning bursts: [Burst]) {
    let inOrder = bursts.sorted { left, right in left.first.clock < right.first.clock }
    guard let first = inOrder.first else { return nil }
    self = inOrder.dropFirst().reduce(into: first) { whole, next in whole.add(next) }
  }

  /// The seconds by which its first and last failure may miss the true ends of their fault.
  package var tolerance: Double {
    max(OutagePolicy.lag, OutagePolicy.onsetGaps * (seconds ?? 0) / Double(max(1, count)))
  }
}

extension Array {
  /// Groups the elements whose bursts overlap, in the order of time; one without times stands alone.
  package func overlapping(within seconds: Double, by burst: (Element) -> Burst) -> [[Element]] {
    var groups: [[Element]] = []
    var end = -Double.infinity
    for element in sorted(by: { left, right in burst(left).first.clock < burst(right).first.clock })
    {
      let next = burst(element)
      if next.first.time == nil || next.first.clock - end > seconds { groups.append([]) }
      groups[groups.count - 1].append(element)
      end = Swift.max(end, next.span.last)
    }
    return groups
  }
}

extension Outage {
  package var span: Span { failures.span }

  /// Without times, only a line of the front's own log can be placed.
  func contains(_ moment: Moment, of service: String) -> Bool {
    guard first == nil else { return overlaps(moment.time, nil, within: HealthPolicy.minQuiet) }
    return service == front && span.contains(Double(moment.record))
  }

  /// Whether something of a service happened in its time; without times, only the service tells.
  package func meets(_ start: Timestamp?, _ end: Timestamp?, of service: String?) -> Bool {
    first == nil ? service == front : overlaps(start, end, within: OutagePolicy.lead)
  }
}
