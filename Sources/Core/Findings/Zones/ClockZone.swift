import Basics

/// A time zone, in which people read and type clock times.
package struct ClockZone: Equatable, Sendable {
  /// How the clocks are set for some time.
  package struct Offset: Equatable, Sendable {
    /// Positive east of Greenwich.
    package let seconds: Int64
    /// `CEST`, or `UTC+04` where there is no abbreviation.
    package let name: String

    init(seconds: Int64, name: String) {
      self.seconds = seconds
      self.name = name.hasPrefix("+") || name.hasPrefix("-") ? "UTC" + name : name
    }

    /// Nil for an offset of a day or more, and for a name that is not safe to print.
    package init?(checking seconds: Int64, name: String) {
      let isPlain = name.allSatisfy { character in
        character.isASCII && (character.isLetter || character.isNumber || "+-".contains(character))
      }
      guard isPlain, (3...8).contains(name.count), abs(seconds) < 86_400 else { return nil }
      self.init(seconds: seconds, name: name)
    }
  }

  /// A change of the clocks.
  package struct Transition: Equatable, Sendable {
    /// Seconds since 1970.
    let time: Int64
    let offset: Offset

    package init(at time: Int64, to offset: Offset) {
      (self.time, self.offset) = (time, offset)
    }
  }

  /// The zone of the times that `Phrase` writes; a command binds it for its own thread.
  @TaskLocal package static var shown: ClockZone = .utc

  package static let utc: ClockZone = ClockZone(first: Offset(seconds: 0, name: "UTC"))

  /// The offset before the first transition.
  private let first: Offset
  /// In the order of time.
  private let transitions: [Transition]

  private static let second: Int64 = 1_000_000_000

  package init(first: Offset, transitions: [Transition] = []) {
    (self.first, self.transitions) = (first, transitions)
  }

  /// Returns `body` with the shown zone of this thread, for another thread to run.
  package static func keepingShown<Value>(_ body: @escaping @Sendable () -> Value)
    -> @Sendable () -> Value
  {
    let zone = shown
    return { $shown.withValue(zone, operation: body) }
  }

  package func offset(at time: Timestamp) -> Offset {
    offset(atSecond: time.nanoseconds.flooredDivision(by: Self.second).quotient)
  }

  /// The time at which a clock in UTC shows what the clocks of this zone show at `time`.
  package func wallClock(at time: Timestamp) -> Timestamp {
    let shift = offset(at: time).seconds * Self.second
    let (shifted, overflow) = time.nanoseconds.addingReportingOverflow(shift)
    return overflow ? time : Timestamp(nanoseconds: shifted)
  }

  /// The first and the last time at which the clocks show `wallClock`.
  ///
  /// They differ in the hour that is repeated. For a skipped hour, both are the time of the change.
  package func times(showing wallClock: Timestamp) -> ClosedRange<Timestamp> {
    let (wall, fraction) = wallClock.nanoseconds.flooredDivision(by: Self.second)
    let candidates = [wall - 86_400, wall + 86_400].map { near in
      wall - offset(atSecond: near).seconds
    }.sorted()
    let fitting = candidates.filter { time in time + offset(atSecond: time).seconds == wall }
    func timestamp(_ seconds: Int64, _ fraction: Int64) -> Timestamp {
      Timestamp(nanoseconds: seconds &* Self.second &+ fraction)
    }
    if let earliest = fitting.first, let latest = fitting.last {
      let (start, end) = (timestamp(earliest, fraction), timestamp(latest, fraction))
      return min(start, end)...max(start, end)
    }
    let later = offset(atSecond: candidates[1])
    let change = (candidates[0]...candidates[1]).first { time in offset(atSecond: time) == later }
    let time = timestamp(change ?? candidates[1], 0)
    return time...time
  }

  private func offset(atSecond time: Int64) -> Offset {
    var (low, high) = (0, transitions.count)
    while low < high {
      let middle = (low + high) / 2
      if transitions[middle].time <= time { low = middle + 1 } else { high = middle }
    }
    return low == 0 ? first : transitions[low - 1].offset
  }
}

extension ClockZone {
  /// Reads a fixed offset, east of Greenwich if positive: `+02:00`, `-0330`, `UTC+2`.
  package init?(offset text: String) {
    let signed = text.uppercased().trimmingPrefix("UTC")
    var digits = String(signed.dropFirst())
    if digits.count == 4, !digits.contains(":") {
      digits = digits.prefix(2) + ":" + digits.suffix(2)
    }
    let parts = digits.split(separator: ":", omittingEmptySubsequences: false)
    let numbers = parts.compactMap { part in UInt8(part).map(Int64.init) }
    guard let sign = signed.first, "+-".contains(sign), digits.first?.isNumber == true,
      numbers.count == parts.count, numbers.count <= 2
    else { return nil }
    let (hours, minutes) = (numbers[0], numbers.count == 2 ? numbers[1] : 0)
    let size = hours * 3600 + minutes * 60
    guard minutes < 60, size <= 14 * 3600 else { return nil }
    let name = "\(sign)\(hours.zeroPadded(to: 2)):\(minutes.zeroPadded(to: 2))"
    self.init(first: Offset(seconds: sign == "-" ? -size : size, name: name))
  }
}
