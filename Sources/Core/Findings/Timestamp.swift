import Basics

/// A point in time with the precision of its source.
///
/// Counted in nanoseconds since 1970-01-01T00:00:00Z, so it covers the years 1678 to 2261.
package struct Timestamp: Hashable, Comparable, Sendable, Codable {
  package var nanoseconds: Int64

  package init(nanoseconds: Int64) {
    self.nanoseconds = nanoseconds
  }

  package static func < (left: Timestamp, right: Timestamp) -> Bool {
    left.nanoseconds < right.nanoseconds
  }

  /// The seconds from `other` to this point; negative when this point is earlier.
  package func seconds(since other: Timestamp) -> Double {
    let (difference, overflow) = nanoseconds.subtractingReportingOverflow(other.nanoseconds)
    return overflow ? 0 : Double(difference) / 1e9
  }
}

extension Timestamp: CustomStringConvertible {
  /// RFC 3339 in UTC with as many fraction digits as are needed (0, 3, 6 or 9).
  package var description: String {
    let (days, nanosOfDay) = nanoseconds.flooredDivision(by: 86_400_000_000_000)
    let date = CivilDate(daysSince1970: days)
    let seconds = nanosOfDay / 1_000_000_000
    let fraction = nanosOfDay % 1_000_000_000
    let clock = [seconds / 3600, seconds / 60 % 60, seconds % 60].map { $0.zeroPadded(to: 2) }
    let monthAndDay = [date.month, date.day].map { $0.zeroPadded(to: 2) }.joined(separator: "-")
    let day = "\(date.year.zeroPadded(to: 4))-\(monthAndDay)"
    return "\(day)T\(clock.joined(separator: ":"))\(Self.fractionText(fraction))Z"
  }

  private static func fractionText(_ fraction: Int64) -> String {
    if fraction == 0 { return "" }
    if fraction % 1_000_000 == 0 { return "." + (fraction / 1_000_000).zeroPadded(to: 3) }
    if fraction % 1000 == 0 { return "." + (fraction / 1000).zeroPadded(to: 6) }
    return "." + fraction.zeroPadded(to: 9)
  }

  /// Reads RFC 3339 text such as `2026-11-23T01:00:30.061082869Z` or with an offset `+02:00`.
  ///
  /// Accepts 0 to 9 fraction digits (more are cut) and a blank in place of the `T`.
  package init?(rfc3339 text: String) {
    var reader = DigitReader(text)
    guard let year = reader.number(4), reader.take("-"), let month = reader.number(2),
      reader.take("-"), let day = reader.number(2), reader.take("T") || reader.take(" "),
      let hour = reader.number(2), reader.take(":"), let minute = reader.number(2),
      reader.take(":"), let second = reader.number(2),
      (1...12).contains(month), (1...31).contains(day), hour < 24, minute < 60, second < 61
    else { return nil }
    let fraction = reader.take(".") || reader.take(",") ? reader.fraction() : 0
    guard let offset = reader.zoneOffset(), reader.isAtEnd else { return nil }
    let days = CivilDate(year: year, month: month, day: day).daysSince1970
    let seconds = days * 86_400 + hour * 3600 + minute * 60 + second - offset
    guard (-9_000_000_000...9_000_000_000).contains(seconds) else { return nil }
    self.init(nanoseconds: seconds * 1_000_000_000 + fraction)
  }
}

/// Reads fixed-width numbers from the front of a text.
private struct DigitReader {
  private var rest: Substring.UTF8View

  init(_ text: String) {
    rest = Substring(text).utf8
  }

  var isAtEnd: Bool { rest.isEmpty }

  mutating func take(_ character: Character) -> Bool {
    guard let byte = character.asciiValue, rest.first == byte else { return false }
    rest = rest.dropFirst()
    return true
  }

  mutating func number(_ count: Int) -> Int64? {
    let front = rest.prefix(count)
    guard front.count == count, front.allSatisfy(\.isDigit) else { return nil }
    rest = rest.dropFirst(count)
    return Self.value(of: front)
  }

  /// The digits of a fraction of a second, as nanoseconds.
  mutating func fraction() -> Int64 {
    let front = rest.prefix(while: \.isDigit)
    rest = rest[front.endIndex...]
    let nanoseconds = front.prefix(9)
    return (nanoseconds.count..<9).reduce(Self.value(of: nanoseconds)) { value, _ in value * 10 }
  }

  private static func value(of digits: Substring.UTF8View) -> Int64 {
    digits.reduce(0) { $0 * 10 + Int64($1 - UInt8(ascii: "0")) }
  }

  /// The zone's offset from UTC in seconds.
  mutating func zoneOffset() -> Int64? {
    if take("Z") || take("z") { return 0 }
    let negative = take("-")
    guard negative || take("+"), let hours = number(2) else { return nil }
    _ = take(":")
    guard let minutes = number(2) else { return nil }
    return (hours * 3600 + minutes * 60) * (negative ? -1 : 1)
  }
}
