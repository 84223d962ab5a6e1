import Basics
package import Findings

/// A bound as in `docker logs --since`: a timestamp, or a duration before the end of the logs.
package enum TimeBound: Equatable {
  case time(Timestamp)
  /// Nanoseconds before the end.
  case before(Int64)
  /// A date and a time without a zone of their own, as the times at which the clocks show them.
  case wallClock(ClosedRange<Timestamp>)
  /// The last occurrence of a time of day, in nanoseconds since midnight.
  case clock(Int64, ClockZone)

  private static let second: Int64 = 1_000_000_000
  static let day = 86_400 * second
  private static let maxSeconds: Int64 = 100 * 365 * 86_400

  /// Reads `10m`, `1h30m`, `2026-01-02T03:04:05Z` and its beginnings, `14:30`, and seconds since 1970.
  package init?(_ text: String, in zone: ClockZone = .utc) {
    let completed = ["Z", ":00Z", "T00:00:00Z"].compactMap { Timestamp(rfc3339: text + $0) }
    if let time = Timestamp(rfc3339: text) {
      self = .time(time)
    } else if let wallClock = completed.first {
      self = .wallClock(zone.times(showing: wallClock))
    } else if let seconds = Self.secondsOfDay(text) {
      self = .clock(seconds * Self.second, zone)
    } else if let seconds = Int64(text.prefix { $0 != "." }),
      (100_000_000...9_000_000_000).contains(seconds),
      text.allSatisfy({ $0.isASCII && $0.isNumber || $0 == "." })
    {
      self = .time(Timestamp(nanoseconds: seconds * Self.second))
    } else if let seconds = Self.span(text) {
      self = .before(seconds * Self.second)
    } else if text.last?.isLetter == true, let seconds = WaitTime.seconds(text), seconds > 0 {
      self = .before(Int64(seconds * 1e9))
    } else {
      return nil
    }
  }

  /// Seconds of `14:30` and `14:30:05`.
  private static func secondsOfDay(_ text: String) -> Int64? {
    let parts = text.split(separator: ":", omittingEmptySubsequences: false)
    let numbers = parts.compactMap { $0.count == 2 ? UInt8($0).map(Int64.init) : nil }
    guard (2...3).contains(parts.count), numbers.count == parts.count, numbers[0] < 24,
      numbers.dropFirst().allSatisfy({ $0 < 60 })
    else { return nil }
    return numbers[0] * 3600 + numbers[1] * 60 + (numbers.count > 2 ? numbers[2] : 0)
  }

  /// Seconds of `90s`, `10m`, `1h30m`, `2d`.
  private static func span(_ text: String) -> Int64? {
    let units: [Character: Int64] = ["s": 1, "m": 60, "h": 3600, "d": 86_400]
    var (sum, rest): (Int64, Substring) = (0, text[...])
    while !rest.isEmpty {
      let digits = rest.prefix { $0.isASCII && $0.isNumber }
      rest = rest[digits.endIndex...]
      guard let count = UInt32(digits), let unit = units[rest.popFirst() ?? " "] else { return nil }
      sum += Int64(count) * unit
      guard sum <= maxSeconds else { return nil }
    }
    return sum > 0 ? sum : nil
  }

  /// Whether its meaning depends on the time zone.
  package var isClockTime: Bool {
    switch self {
    case .wallClock, .clock: true
    case .time, .before: false
    }
  }

  /// The times that it means whatever the logs hold; nil for a duration and a time of day.
  package var fixedTimes: ClosedRange<Timestamp>? {
    switch self {
    case .time(let time): time...time
    case .wallClock(let times): times
    case .before, .clock: nil
    }
  }

  /// Resolves the bound against the end of the logs; of a time that occurs twice, the first counts.
  package func time(end: Timestamp) -> Timestamp { times(end: end).lowerBound }

  /// The first and the last time that it means; they differ in the hour in which clocks go back.
  func times(end: Timestamp, daysLater: Int64 = 0) -> ClosedRange<Timestamp> {
    switch self {
    case .time(let time): return time...time
    case .wallClock(let times): return times
    case .before(let span):
      let time = Timestamp(nanoseconds: end.nanoseconds &- span)
      return time...time
    case .clock(let time, let zone):
      let now = zone.wallClock(at: end).nanoseconds
      let today = now &- now.flooredDivision(by: Self.day).remainder &+ time
      func times(inDays days: Int64) -> ClosedRange<Timestamp> {
        zone.times(showing: Timestamp(nanoseconds: today &+ days * Self.day))
      }
      return times(inDays: daysLater - (times(inDays: 0).lowerBound > end ? 1 : 0))
    }
  }
}
