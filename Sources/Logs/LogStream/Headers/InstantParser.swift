import Basics

/// An instant that was read from bytes, and where it ended.
package struct ParsedInstant {
  /// Nanoseconds since 1970-01-01T00:00:00Z; nil where the year is not written.
  package var nanoseconds: Int64?
  /// The offset after the last byte of the instant.
  package var end: Int
}

/// Parses and validates the time formats of logs.
///
/// A time without a zone is taken as UTC, the default in containers.
package enum InstantParser {
  /// `2026-11-23T00:06:25.123456789Z`, also with a blank for `T`, `,` for the point, `/` in the
  /// date, one-digit hours (MariaDB), `±hh:mm` and no zone at all.
  package static func dateTime(_ text: ByteText, at start: Int) -> ParsedInstant? {
    if let common = commonDateTime(text, at: start) { return common }
    guard let year = number(text, start, 4) else { return nil }
    let mark = text.byte(start + 4)
    guard mark == UInt8(ascii: "-") || mark == UInt8(ascii: "/") || mark == UInt8(ascii: "."),
      text.byte(start + 7) == mark,
      let month = number(text, start + 5, 2), let day = number(text, start + 8, 2)
    else { return nil }
    var at = start + 10
    guard text.byte(at) == UInt8(ascii: "T") || text.byte(at) == UInt8(ascii: " ") else {
      return nil
    }
    at += 1
    if text.byte(at) == UInt8(ascii: " ") { at += 1 }
    // Gin has a dash between the date and the time.
    if text.hasPrefix("- ", at: at) { at += 2 }
    guard let clock = clock(text, at: at) else { return nil }
    return makeInstant(text, (year, month, day), clock)
  }

  /// The common spelling: dashes, one separator, two digits of everything.
  @inline(__always)
  private static func commonDateTime(_ text: ByteText, at start: Int) -> ParsedInstant? {
    guard let front = text.word(start), let date = DigitWord.match(front, DigitWord.date),
      text.byte(start + 8).isDigit, text.byte(start + 9).isDigit,
      text.byte(start + 10) == UInt8(ascii: "T") || text.byte(start + 10) == UInt8(ascii: " "),
      let clock = commonClock(text, at: start + 11)
    else { return nil }
    let year = DigitWord.pair(date, 0) * 100 + DigitWord.pair(date, 2)
    let day = Int(text.byte(start + 8) & 0xF) * 10 + Int(text.byte(start + 9) & 0xF)
    return makeInstant(text, (year, DigitWord.pair(date, 5), day), clock)
  }

  /// `hh:mm:ss` with two digits each; nil also where the range of one is wrong.
  @inline(__always)
  private static func commonClock(_ text: ByteText, at start: Int) -> Clock? {
    guard let seconds = text.word(start).flatMap({ DigitWord.timeOfDay($0) }) else { return nil }
    var clock = Clock(seconds: seconds, fraction: 0, end: start + 8)
    let point = text.byte(clock.end)
    if point == UInt8(ascii: ".") || point == UInt8(ascii: ","), text.byte(clock.end + 1).isDigit {
      (clock.fraction, clock.end) = fraction(text, at: clock.end + 1)
    }
    return clock
  }

  /// `261123  9:46:45` (MariaDB, and MySQL before 5.7).
  static func compactDate(_ text: ByteText, at start: Int) -> ParsedInstant? {
    guard text.hasPrefix(" ", at: start + 6), let date = number(text, start, 6),
      let clock = clock(text, at: text.skippingBlanks(from: start + 6))
    else { return nil }
    return makeInstant(text, (2000 + date / 10_000, date / 100 % 100, date % 100), clock)
  }

  /// `11/23/2026, 9:46:45 PM`; without `AM` or `PM`, the day may be first.
  static func americanDate(_ text: ByteText, at start: Int) -> ParsedInstant? {
    guard let month = number(text, start, 2), let day = number(text, start + 3, 2),
      let year = number(text, start + 6, 4), let clock = clock(text, at: start + 12),
      twelveHourClock(text, clock) != nil
    else { return nil }
    return makeInstant(text, (year, month, day), clock)
  }

  /// `23 Nov 2026 01:54:37.502` (Redis).
  static func dayMonthYear(_ text: ByteText, at start: Int) -> ParsedInstant? {
    guard let day = number(text, start, 2), let month = month(text, start + 3),
      let year = number(text, start + 7, 4), let clock = clock(text, at: start + 12)
    else { return nil }
    return makeInstant(text, (year, month, day), clock)
  }

  /// `23/Nov/2026:00:36:47 +0000` (access logs; Python's http.server has a blank for the colon, PHP
  /// dashes for the slashes).
  package static func accessLog(_ text: ByteText, at start: Int) -> ParsedInstant? {
    let mark = text.byte(start + 2)
    guard let day = number(text, start, 2), mark == UInt8(ascii: "/") || mark == UInt8(ascii: "-"),
      let month = month(text, start + 3), text.byte(start + 6) == mark,
      let year = number(text, start + 7, 4), let clock = clock(text, at: start + 12)
    else { return nil }
    var instant = makeInstant(text, (year, month, day), clock)
    if let found = instant, text.byte(found.end) == UInt8(ascii: " "),
      let zone = zone(text, at: found.end + 1), zone.end > found.end + 1
    {
      instant?.nanoseconds = found.nanoseconds.map { $0 - zone.seconds * 1_000_000_000 }
      instant?.end = zone.end
    }
    return instant
  }

  /// `Mon Nov 23 00:06:25 UTC 2026` and `Mon Nov 23 00:06:25.123 2026` (date(1), Apache).
  package static func weekday(_ text: ByteText, at start: Int) -> ParsedInstant? {
    guard isWeekday(text, at: start),
      text.byte(start + 3) == UInt8(ascii: " "), let month = month(text, start + 4)
    else { return nil }
    let isPadded = text.byte(start + 8) == UInt8(ascii: " ")
    guard let day = number(text, start + (isPadded ? 9 : 8), isPadded ? 1 : 2),
      let clock = clock(text, at: start + 11)
    else { return nil }
    var at = clock.end + 1
    if text.byte(at).isUpper {
      while text.byte(at).isUpper { at += 1 }
      at += 1
    }
    guard let year = number(text, at, 4) else { return nil }
    var instant = makeInstant(text, (year, month, day), clock)
    instant?.end = at + 4
    return instant
  }

  /// Parses a Unix time in seconds, milliseconds, microseconds or nanoseconds, by its magnitude:
  /// `1795392000.25`, `1795392000123`, `1.795392e+09`.
  package static func epoch(_ text: ByteText) -> Int64? {
    var whole: Int64 = 0
    var at = 0
    while text.byte(at).isDigit, at < 19 {
      let (shifted, over) = whole.multipliedReportingOverflow(by: 10)
      let (sum, overSum) = shifted.addingReportingOverflow(Int64(text.byte(at) - 48))
      guard !over, !overSum else { return nil }
      whole = sum
      at += 1
    }
    guard at >= 9 else { return at == 1 ? epoch(withExponent: text) : nil }
    var fraction: Int64 = 0
    if text.byte(at) == UInt8(ascii: ".") {
      let (value, end) = self.fraction(text, at: at + 1)
      fraction = value
      at = end
    }
    guard at == text.count else { return nil }
    let unit: Int64 =
      switch whole {
      case ..<100_000_000_000: 1_000_000_000
      case ..<100_000_000_000_000: 1_000_000
      case ..<100_000_000_000_000_000: 1_000
      default: 1
      }
    let (value, over) = whole.multipliedReportingOverflow(by: unit)
    let (sum, overSum) = value.addingReportingOverflow(
      unit >= 1_000_000 ? fraction / (1_000_000_000 / unit) : 0)
    return over || overSum ? nil : sum
  }

  /// Moves the point by the exponent, since a `Double` would change the last digits.
  private static func epoch(withExponent text: ByteText) -> Int64? {
    let mark = text.end(from: 2, while: \.isDigit)
    let digits = text.dropping(mark + (text.hasPrefix("+", at: mark + 1) ? 2 : 1))
    guard text.hasPrefix(".", at: 1), text.byte(mark) | 0x20 == UInt8(ascii: "e"), mark < 40,
      (1...2).contains(digits.count), let exponent = number(digits, 0, digits.count),
      (8...18).contains(exponent)
    else { return nil }
    var plain = [text.byte(0)] + text[2..<mark].array
    plain += repeatElement(UInt8(ascii: "0"), count: max(0, exponent + 2 - plain.count))
    plain.insert(UInt8(ascii: "."), at: exponent + 1)
    return plain.withByteText { epoch($0) }
  }

  /// A time of day.
  package struct Clock {
    var seconds: Int64
    var fraction: Int64
    package var end: Int
  }

  /// `hh:mm:ss` with an optional fraction after a point or a comma; the hour may have one digit.
  package static func clock(_ text: ByteText, at start: Int) -> Clock? {
    if let common = commonClock(text, at: start) { return common }
    let hourDigits = text.byte(start + 1) == UInt8(ascii: ":") ? 1 : 2
    let at = start + hourDigits
    guard let hour = number(text, start, hourDigits), hour < 24,
      text.byte(at) == UInt8(ascii: ":"), let minute = number(text, at + 1, 2), minute < 60,
      text.byte(at + 3) == UInt8(ascii: ":"), let second = number(text, at + 4, 2), second < 61
    else { return nil }
    var end = at + 6
    var fraction: Int64 = 0
    let point = text.byte(end)
    if point == UInt8(ascii: ".") || point == UInt8(ascii: ","), text.byte(end + 1).isDigit {
      (fraction, end) = self.fraction(text, at: end + 1)
    }
    return Clock(seconds: Int64(hour * 3600 + minute * 60 + second), fraction: fraction, end: end)
  }

  /// Whether an English weekday abbreviation is at an offset.
  static func isWeekday(_ text: ByteText, at start: Int) -> Bool {
    weekdays.contains { text.hasPrefix($0, at: start) }
  }

  private static let weekdays: [StaticString] = ["Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun"]
  private static let months: [StaticString] = [
    "Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec",
  ]

  /// The month, 1 to 12, whose English abbreviation is at an offset.
  static func month(_ text: ByteText, _ at: Int) -> Int? {
    guard text.byte(at).isUpper else { return nil }
    return months.firstIndex { text.hasPrefix($0, at: at) }.map { $0 + 1 }
  }

  private static func fraction(_ text: ByteText, at start: Int) -> (value: Int64, end: Int) {
    var value: Int64 = 0
    var digits = 0
    var at = start
    if let word = text.word(start) {
      let front = DigitWord.fraction(word)
      at = start + front.digits
      guard front.digits == 8, text.byte(at).isDigit else { return (front.value, at) }
      (value, digits) = (front.value / 10, 8)
    }
    while text.byte(at).isDigit {
      if digits < 9 { value = value * 10 + Int64(text.byte(at) - 48) }
      digits += 1
      at += 1
    }
    while digits < 9 {
      value *= 10
      digits += 1
    }
    return (value, at)
  }

  /// Parses `count` digits; nil if any byte is not a digit.
  static func number(_ text: ByteText, _ start: Int, _ count: Int) -> Int? {
    var value = 0
    for at in start..<(start + count) {
      let digit = text.byte(at)
      guard digit.isDigit else { return nil }
      value = value * 10 + Int(digit - 48)
    }
    return value
  }

  private static func zone(_ text: ByteText, at start: Int) -> (seconds: Int64, end: Int)? {
    let sign = text.byte(start)
    if sign == UInt8(ascii: "Z") { return (0, start + 1) }
    guard sign == UInt8(ascii: "+") || sign == UInt8(ascii: "-"),
      let hours = number(text, start + 1, 2), hours < 24
    else { return nil }
    var end = start + 3
    if text.byte(end) == UInt8(ascii: ":") { end += 1 }
    var minutes = 0
    if let found = number(text, end, 2) {
      minutes = found
      end += 2
    }
    let seconds = Int64(hours * 3600 + minutes * 60)
    return (sign == UInt8(ascii: "-") ? -seconds : seconds, end)
  }

  /// The time of day that a following `AM` or `PM` makes of a clock.
  @inline(__always)
  private static func twelveHourClock(_ text: ByteText, _ clock: Clock) -> Clock? {
    guard text.byte(clock.end + 2) == UInt8(ascii: "M"), (3600..<13 * 3600).contains(clock.seconds),
      !text.byte(clock.end + 3).isAlphanumeric
    else { return nil }
    let isAfternoon = text.hasPrefix(" P", at: clock.end)
    guard isAfternoon || text.hasPrefix(" A", at: clock.end) else { return nil }
    let seconds = clock.seconds % 43_200 + (isAfternoon ? 43_200 : 0)
    return Clock(seconds: seconds, fraction: clock.fraction, end: clock.end + 3)
  }

  /// An offset after a blank: `+0530`, `+05:30`, or PostgreSQL's `-03` before its process id.
  private static func detachedZone(_ text: ByteText, at blank: Int) -> (seconds: Int64, end: Int)? {
    guard text.byte(blank) == 0x20, text.byte(blank + 2).isDigit,
      let zone = zone(text, at: blank + 1),
      !text.byte(zone.end).isDigit
    else { return nil }
    let hasMinutes = zone.end - blank >= 6
    return hasMinutes || zone.end == text.count || text.hasPrefix(" [", at: zone.end) ? zone : nil
  }

  private static func makeInstant(
    _ text: ByteText, _ date: (year: Int, month: Int, day: Int), _ clock: Clock
  ) -> ParsedInstant? {
    guard (1...12).contains(date.month), date.day >= 1,
      date.day <= daysInMonth(date.year, date.month)
    else { return nil }
    let clock = twelveHourClock(text, clock) ?? clock
    var end = clock.end
    var offset: Int64 = 0
    if let zone = zone(text, at: end) ?? detachedZone(text, at: end) {
      offset = zone.seconds
      end = zone.end
    } else if let named = ZoneName.offset(text, at: end) {
      // The zone name is ambiguous: no time is better than a wrong one.
      guard let seconds = named else { return ParsedInstant(nanoseconds: nil, end: end) }
      offset = seconds
    }
    // Years outside this range do not fit the nanoseconds, and mean "never" where they are seen.
    guard (1970...2261).contains(date.year) else {
      return ParsedInstant(nanoseconds: nil, end: end)
    }
    let day = CivilDate(year: Int64(date.year), month: Int64(date.month), day: Int64(date.day))
    let seconds = day.daysSince1970 * 86_400 + clock.seconds - offset
    return ParsedInstant(nanoseconds: seconds * 1_000_000_000 + clock.fraction, end: end)
  }

  private static func daysInMonth(_ year: Int, _ month: Int) -> Int {
    switch month {
    case 2: year % 4 == 0 && (year % 100 != 0 || year % 400 == 0) ? 29 : 28
    case 4, 6, 9, 11: 30
    default: 31
    }
  }
}
