import Basics

/// A zone's offset and its yearly daylight saving time, in the syntax of POSIX's variable TZ.
struct ZoneRule: Equatable, Sendable {
  /// When the clocks change in each year: `M3.5.0/2` is the last Sunday of March at 02:00.
  private struct Change: Equatable, Sendable {
    private enum Day: Equatable {
      case weekday(month: Int64, week: Int64, weekday: Int64)
      /// From 1, without 29 February.
      case julian(Int64)
      /// From 0.
      case ofYear(Int64)
    }

    private let day: Day
    private let seconds: Int64

    init?(_ text: Substring) {
      let parts = text.split(separator: "/", maxSplits: 1)
      guard let date = parts.first, let time = parts.count > 1 ? ZoneRule.seconds(parts[1]) : 7200
      else { return nil }
      let numbers = date.drop(while: \.isLetter).split(separator: ".").compactMap { digits in
        UInt16(digits).map(Int64.init)
      }
      switch (date.first, numbers.count) {
      case ("M", 3) where (1...12).contains(numbers[0]) && (1...5).contains(numbers[1]):
        day = .weekday(month: numbers[0], week: numbers[1], weekday: numbers[2])
      case ("J", 1): day = .julian(numbers[0])
      case (let first?, 1) where first.isNumber: day = .ofYear(numbers[0])
      default: return nil
      }
      seconds = time
    }

    /// What the clocks show just before the change, in seconds since 1970.
    func wallClock(in year: Int64) -> Int64 {
      func start(of month: Int64) -> Int64 {
        CivilDate(year: year + (month - 1) / 12, month: (month - 1) % 12 + 1, day: 1).daysSince1970
      }
      var days: Int64
      switch day {
      case .ofYear(let index): days = start(of: 1) + index
      case .julian(let number):
        days = number < 60 ? start(of: 1) + number - 1 : start(of: 3) + number - 60
      case .weekday(let month, let week, let weekday):
        // 1 January 1970 was a Thursday.
        let wait = (weekday - start(of: month) - 4).flooredDivision(by: 7).remainder
        days = start(of: month) + wait + 7 * (week - 1)
        if days >= start(of: month + 1) { days -= 7 }
      }
      return days * 86_400 + seconds
    }
  }

  private struct Summer: Equatable, Sendable {
    let offset: ClockZone.Offset
    let start: Change
    let end: Change
  }

  let standard: ClockZone.Offset
  private var summer: Summer?

  init?(_ text: String) {
    let parts = text.split(separator: ",")
    guard var rest = parts.first, let standard = Self.offset(&rest, implied: nil) else {
      return nil
    }
    self.standard = standard
    if rest.isEmpty, parts.count == 1 { return }
    guard let offset = Self.offset(&rest, implied: standard.seconds + 3600), rest.isEmpty,
      parts.count == 3, let start = Change(parts[1]), let end = Change(parts[2])
    else { return nil }
    summer = Summer(offset: offset, start: start, end: end)
  }

  func offset(atSecond time: Int64) -> ClockZone.Offset {
    guard let summer else { return standard }
    let day = (time + standard.seconds).flooredDivision(by: 86_400).quotient
    let year = CivilDate(daysSince1970: day).year
    let start = summer.start.wallClock(in: year) - standard.seconds
    let end = summer.end.wallClock(in: year) - summer.offset.seconds
    // South of the equator, the summer includes the turn of the year.
    let isSummer = start < end ? start <= time && time < end : time < end || start <= time
    return isSummer ? summer.offset : standard
  }

  /// Takes a name and its offset, which POSIX counts westwards: `CET-1`, `<+04>-4`.
  private static func offset(_ rest: inout Substring, implied: Int64?) -> ClockZone.Offset? {
    let isQuoted = rest.hasPrefix("<")
    let name =
      isQuoted
      ? rest.dropFirst().prefix { character in character != ">" } : rest.prefix(while: \.isLetter)
    rest = rest.dropFirst(name.count + (isQuoted ? 2 : 0))
    let digits = rest.prefix { character in character.isNumber || "+-:".contains(character) }
    rest = rest.dropFirst(digits.count)
    guard let east = digits.isEmpty ? implied : seconds(digits).map({ west in -west }) else {
      return nil
    }
    return ClockZone.Offset(checking: east, name: String(name))
  }

  /// Seconds of `2`, `-3:30` and `2:45:30`.
  static func seconds(_ text: Substring) -> Int64? {
    let parts = text.trimmingPrefix("-").split(separator: ":", omittingEmptySubsequences: false)
    let numbers = parts.compactMap { digits in UInt8(digits).map(Int64.init) }
    guard numbers.count == parts.count, parts.count <= 3,
      numbers.dropFirst().allSatisfy({ number in number < 60 })
    else { return nil }
    let size = zip(numbers, [3600, 60, 1]).map { number, unit in number * unit }.reduce(0, +)
    return text.hasPrefix("-") ? -size : size
  }
}

extension ClockZone.Offset {
  /// Nil for an offset of a day or more, and for a name that is not safe to print.
  init?(checking seconds: Int64, name: String) {
    let isPlain = name.allSatisfy { character in
      character.isASCII && (character.isLetter || character.isNumber || "+-".contains(character))
    }
    guard isPlain, (3...8).contains(name.count), abs(seconds) < 86_400 else { return nil }
    self.init(seconds: seconds, name: name)
  }
}
