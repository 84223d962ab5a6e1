import LogStream

/// A prefix that a tool added to each line when the log was shown, quoted or searched.
enum LinePrefix: Sendable, Equatable {
  /// The same few bytes before each line: `> `, blanks, `web: `.
  case same([UInt8])
  /// The line's number: `cat -n`, `grep -n`, editors.
  case number
  /// The file's name, perhaps with the line's number: `grep -r`.
  case file
  /// The names of pod and container: stern and kubetail.
  case pod
  /// The name of a container.
  case name
  /// A time before compose's prefix: `docker service logs -t`, jobs that keep the output of compose.
  case time

  /// Where the log's own line begins; nil for a line without the prefix.
  func end(in line: ByteText) -> Int? {
    switch self {
    case .same(let bytes):
      bytes.withUnsafeBytes { line.holds(ByteText($0), at: 0) } ? bytes.count : nil
    case .number: Self.numberEnd(line, from: 0)
    case .file: Self.fileEnd(line)?.text
    case .pod: Self.podNames(line)?.text
    case .name: Self.nameEnd(line)?.text
    case .time: Self.timeEnd(line)?.text
    }
  }

  /// Up to seven digits and a mark behind them.
  private static func numberEnd(_ line: ByteText, from start: Int) -> Int? {
    let first = line.skippingBlanks(from: start)
    var at = first
    while line.byte(at).isDigit { at += 1 }
    guard at > first, at - first <= 7 else { return nil }
    switch line.byte(at) {
    case UInt8(ascii: "\t"), UInt8(ascii: ":"), UInt8(ascii: "-"): return at + 1
    case UInt8(ascii: " "), UInt8(ascii: "|"), UInt8(ascii: "."), UInt8(ascii: ")"):
      while [0x20, 0x7C, 0x2E, 0x29].contains(line.byte(at)) { at += 1 }
      return at
    default: return at == line.count ? at : nil
    }
  }

  /// The line number in a `number` prefix.
  static func number(of line: ByteText) -> Int? {
    guard numberEnd(line, from: 0) != nil else { return nil }
    var value = 0
    var at = line.skippingBlanks(from: 0)
    while line.byte(at).isDigit {
      value = value * 10 + Int(line.byte(at) - 48)
      at += 1
    }
    return value
  }

  typealias Named = (name: Range<Int>, text: Int)

  /// `logs/db.log:`, `logs/db.log:12:`, `logs/db.log-12-`.
  private static func fileEnd(_ line: ByteText) -> Named? {
    var at = 0
    var point = 0
    while isNameByte(line.byte(at)) || line.byte(at) == UInt8(ascii: "/") {
      if line.byte(at) == UInt8(ascii: ".") { point = at }
      at += 1
    }
    if line.byte(at) != UInt8(ascii: ":") {
      // Names may contain dashes, so the extension ends at the first dash after the dot.
      at = line.firstIndex(of: UInt8(ascii: "-"), from: point) ?? line.count
    }
    let mark = line.byte(at)
    guard point > 0, at > point + 1, at <= 255, at < line.count, line.byte(point + 1).isLetter
    else { return nil }
    var end = at + 1
    while line.byte(end).isDigit { end += 1 }
    let isNumbered = end > at + 1 && end - at <= 8 && line.byte(end) == mark
    return (0..<at, isNumbered ? end + 1 : at + 1)
  }

  /// `pod container text`, `[pod container] text`, `[pod] text`.
  private static func podNames(_ line: ByteText) -> Named? {
    let isBracketed = line.byte(0) == UInt8(ascii: "[")
    let start = isBracketed ? 1 : 0
    var at = start
    while isNameByte(line.byte(at)) { at += 1 }
    guard at > start, line.byte(start).isLetter else { return nil }
    if line.byte(at) == UInt8(ascii: " ") {
      let second = at + 1
      at = second
      while isNameByte(line.byte(at)) { at += 1 }
      guard at > second, line.byte(second).isLetter else { return nil }
    } else if !isBracketed {
      return nil
    }
    let end = at
    if isBracketed {
      guard line.byte(at) == UInt8(ascii: "]") else { return nil }
      at += 1
    }
    guard line.byte(at) == UInt8(ascii: " ") else { return nil }
    return (start..<end, at + 1)
  }

  /// `name `, `name: `, `name | `.
  private static func nameEnd(_ line: ByteText) -> Named? {
    var at = 0
    while isNameByte(line.byte(at)) { at += 1 }
    let end = at
    guard end > 0, end <= 80, line.byte(0).isLetter else { return nil }
    while [0x20, 0x09, 0x7C, 0x3A, 0x3E].contains(line.byte(at)) { at += 1 }
    return at > end ? (0..<end, at) : nil
  }

  private static func timeEnd(_ line: ByteText) -> (time: ParsedInstant, text: Int)? {
    let time =
      InstantParser.dateTime(line, at: 0)
      ?? InstantParser.clock(line, at: 0).map { ParsedInstant(nanoseconds: nil, end: $0.end) }
    guard let time, time.end < line.count else { return nil }
    let text = line.skippingBlanks(from: time.end)
    let rest = line.dropping(text)
    guard text > time.end, let prefix = ComposePrefix.parse(rest, blanks: 2),
      LevelWord.level(rest[prefix.name]) == nil
    else { return nil }
    return (time, text)
  }

  /// The name in a prefix that has one.
  func name(in line: ByteText) -> Range<Int>? {
    switch self {
    case .file: Self.fileEnd(line)?.name
    case .pod: Self.podNames(line)?.name
    case .name: Self.nameEnd(line)?.name
    case .same, .number, .time: nil
    }
  }

  private static func isNameByte(_ byte: UInt8) -> Bool {
    byte.isAlphanumeric || byte == UInt8(ascii: "-") || byte == UInt8(ascii: "_")
      || byte == UInt8(ascii: ".")
  }
}
