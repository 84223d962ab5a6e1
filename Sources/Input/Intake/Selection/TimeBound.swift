package import Findings

/// A bound as in `docker logs --since`: a timestamp, or a duration before the end of the logs.
package enum TimeBound: Equatable {
  case time(Timestamp)
  /// Nanoseconds before the end.
  case before(Int64)
  /// The last occurrence of a time of day, in nanoseconds since midnight UTC.
  case clock(Int64)

  private static let second: Int64 = 1_000_000_000
  static let day = 86_400 * second
  private static let maxSeconds: Int64 = 100 * 365 * 86_400

  /// Reads `10m`, `1h30m`, `2026-01-02T03:04:05Z` and its beginnings, `14:30`, and seconds since 1970.
  package init?(_ text: String) {
    // Without a zone it is UTC, like a log's own time.
    for rest in ["", "Z", ":00Z", "T00:00:00Z"] {
      if let time = Timestamp(rfc3339: text + rest) {
        self = .time(time)
        return
      }
    }
    if let seconds = Self.secondsOfDay(text) {
      self = .clock(seconds * Self.second)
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

  /// Resolves the bound against the end of the logs.
  package func time(end: Timestamp) -> Timestamp {
    switch self {
    case .time(let time): return time
    case .before(let span):
      return Timestamp(nanoseconds: end.nanoseconds.subtractingReportingOverflow(span).partialValue)
    case .clock(let time):
      let sinceMidnight = (end.nanoseconds % Self.day + Self.day) % Self.day
      let back = (sinceMidnight - time + Self.day) % Self.day
      return Timestamp(nanoseconds: end.nanoseconds.subtractingReportingOverflow(back).partialValue)
    }
  }
}
