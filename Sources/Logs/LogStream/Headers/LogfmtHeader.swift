import Basics

/// Parses `key=value` lines: logfmt, the text formats of logrus and slog, and logrus on a terminal.
enum LogfmtHeader {
  /// Parses a line of pairs that has a level, a message or a time:
  /// `ts=2026-11-23T00:00:00.123Z caller=main.go:1 level=info msg=ready`.
  static func parse(_ line: ByteText) -> TextHeader? {
    guard startsWithKnownName(line) else { return nil }
    var fields: [FieldRange] = []
    guard scan(line, from: 0, limit: 8, { fields.append($0) }) else { return nil }
    var header = TextHeader(isPresent: true, pairs: 0)
    var isKnown = false
    for field in fields {
      let value = field.value(in: line)
      let role = FieldRole(field.name(in: line))
      switch role {
      case .time: header.time = header.time ?? FieldRole.instant(value)
      case .level: header.level = header.level ?? LevelWord.level(value)
      case .message: header.message = Int(field.valueStart)
      case nil: break
      }
      isKnown = isKnown || role != nil
    }
    return isKnown ? header : nil
  }

  /// logrus on a terminal: `WARN[0012] message   key=value`; `at` is the offset of the bracket.
  static func terminal(_ line: ByteText, _ level: Level, at: Int) -> TextHeader? {
    var end = at + 1
    while line.byte(end).isDigit { end += 1 }
    guard end > at + 1, line.byte(end) == UInt8(ascii: "]") else { return nil }
    let message = line.skippingBlanks(from: end + 1)
    return TextHeader(
      level: level, message: message, isPresent: true, pairs: pairsStart(line, from: message))
  }

  /// Where trailing pairs start: the first blank after which everything is pairs.
  private static func pairsStart(_ line: ByteText, from start: Int) -> Int? {
    var from = start
    var tries = 0
    while let blank = line.firstIndex(of: UInt8(ascii: " "), from: from), tries < 64 {
      from = blank + 1
      guard line.byte(from).isLetter || line.byte(from) == UInt8(ascii: "_") else { continue }
      var end = from
      while isNameByte(line.byte(end)) { end += 1 }
      guard line.byte(end) == UInt8(ascii: "=") else { continue }
      tries += 1
      if scan(line, from: from, limit: .max, { _ in }) { return from }
    }
    return nil
  }

  /// Passes each pair from `start` on to `found`; false if there is other text between them.
  static func scan(
    _ line: ByteText, from start: Int, limit: Int, _ found: (FieldRange) -> Void
  ) -> Bool {
    var at = line.skippingBlanks(from: start)
    var count = 0
    while at < line.count, line.byte(at) != UInt8(ascii: "\n"),
      count < min(limit, JSONObjectScanner.maxFields)
    {
      let name = at
      while isNameByte(line.byte(at)) { at += 1 }
      guard at > name, line.byte(at) == UInt8(ascii: "=") else { return false }
      var field = FieldRange(
        nameStart: Int32(name), nameEnd: Int32(at), valueStart: Int32(at + 1),
        valueEnd: Int32(at + 1), kind: .literal, valueIsEscaped: false)
      at += 1
      if line.byte(at) == UInt8(ascii: "\"") {
        guard let end = JSONObjectScanner.stringEnd(line, at + 1, &field.valueIsEscaped) else {
          return false
        }
        field.kind = .string
        field.valueStart = Int32(at + 1)
        field.valueEnd = Int32(end)
        at = end + 1
      } else {
        while at < line.count, !isSpace(line.byte(at)) { at += 1 }
        field.valueEnd = Int32(at)
      }
      found(field)
      count += 1
      guard at >= line.count || isSpace(line.byte(at)) else { return false }
      at = line.skippingBlanks(from: at)
      if line.byte(at) == UInt8(ascii: "\r") { at += 1 }
    }
    return count > 0
  }

  private static func isSpace(_ byte: UInt8) -> Bool {
    byte == UInt8(ascii: " ") || byte == UInt8(ascii: "\t") || byte == UInt8(ascii: "\n")
  }

  private static func isNameByte(_ byte: UInt8) -> Bool {
    byte.isAlphanumeric || byte == UInt8(ascii: "_") || byte == UInt8(ascii: ".")
      || byte == UInt8(ascii: "-") || byte == UInt8(ascii: "@") || byte == UInt8(ascii: "/")
  }

  private static func startsWithKnownName(_ line: ByteText) -> Bool {
    var end = 0
    while isNameByte(line.byte(end)), end < 24 { end += 1 }
    guard line.byte(end) == UInt8(ascii: "=") else { return false }
    return FieldRole(line[0..<end]) != nil || line.contains(" level=") || line.contains(" msg=")
  }
}
