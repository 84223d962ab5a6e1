import Basics

/// The time that the engine puts in front of a line (`docker logs --timestamps`), as nanoseconds.
///
/// `2026-01-02T03:04:05.000000000Z`: fixed width with nine digits
/// (`moby/moby pkg/jsonmessage RFC3339NanoFixed`), so that it is read without a formatter. The host's
/// offset stands in place of `Z` with the driver `local` of engines before 25 and with Podman.
enum LogStamp {
  private static let length = 30

  /// Nanoseconds since 1970; nil where the line does not begin with such a stamp.
  static func nanoseconds(_ line: UnsafeRawBufferPointer) -> Int64? {
    guard line.count >= length, line[4] == 0x2d, line[10] == 0x54, line[19] == 0x2e
    else { return nil }
    func number(_ range: Range<Int>) -> Int64? {
      var value: Int64 = 0
      for index in range {
        let digit = line[index] &- 0x30
        guard digit < 10 else { return nil }
        value = value * 10 + Int64(digit)
      }
      return value
    }
    guard let year = number(0..<4), let month = number(5..<7), let day = number(8..<10),
      let hour = number(11..<13), let minute = number(14..<16), let second = number(17..<19),
      let fraction = number(20..<29), (1...12).contains(month), (1...31).contains(day), year > 1970,
      let offset = offset(UnsafeRawBufferPointer(rebasing: line[29...]))
    else { return nil }
    let days = CivilDate(year: year, month: month, day: day).daysSince1970
    let seconds = days * 86_400 + hour * 3600 + minute * 60 + second - offset
    guard seconds < Int64.max / 1_000_000_000 else { return nil }
    return seconds * 1_000_000_000 + fraction
  }

  /// The seconds that a clock is ahead of UTC: `Z` or `+02:00`; nil for anything else.
  private static func offset(_ text: UnsafeRawBufferPointer) -> Int64? {
    if text[0] == 0x5a { return 0 }
    guard text[0] == 0x2b || text[0] == 0x2d, text.count >= 6, text[3] == 0x3a else { return nil }
    let digits = [text[1], text[2], text[4], text[5]].map { Int64($0) - 0x30 }
    guard digits.allSatisfy({ (0...9).contains($0) }) else { return nil }
    let seconds = (digits[0] * 10 + digits[1]) * 3600 + (digits[2] * 10 + digits[3]) * 60
    return text[0] == 0x2b ? seconds : -seconds
  }
}
