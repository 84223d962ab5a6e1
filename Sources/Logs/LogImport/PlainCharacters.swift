import Basics
import LogStream

/// Undoes the damage of copying: non-breaking spaces, typographic quotes, and colour codes without
/// their escape byte.
struct PlainCharacters: LineRewriter, Sendable, Equatable {
  /// Whether the text has non-breaking spaces or typographic quotes.
  var hasTypography = false
  /// Whether it has codes such as `[36m` without their escape byte.
  var hasBareColours = false

  /// Nil for a text of plain characters.
  init?(of text: ByteText) {
    var at = 0
    // In JSON the escape byte is spelled out, and its reader knows it.
    let isJSON = text.hasPrefix("{")
    while !hasTypography, let mark = text.firstIndex(of: 0xE2, from: at) {
      // Single quotes alone are how GNU's programs quote: `cp: cannot stat ‘x’`.
      hasTypography = Self.plain(text, at: mark).map { $0.byte != UInt8(ascii: "'") } ?? false
      at = mark + 1
    }
    hasTypography = hasTypography || text.contains("\u{A0}")
    at = 0
    while !hasBareColours, let open = text.firstIndex(of: "[0m", from: at) {
      let isWhole =
        text.byte(open - 1) == 0x1B || isJSON && text[0..<open].hasSuffix("\\u001b")
      hasBareColours = !isWhole && Self.bareColour(text, at: open) != nil
      at = open + 1
    }
    guard hasTypography || hasBareColours else { return nil }
  }

  /// Whether only typography changed, which leaves most of a log parsable.
  var isSlight: Bool { !hasBareColours }

  func take(_ line: ByteText, _ number: Int, to output: RewrittenLines) {
    var from = 0
    var at = 0
    // Where straight quotes have survived, the program itself wrote the others, as within JSON.
    let keepsQuotes: Bool = hasTypography && line.contains("\":")
    while at < line.count {
      let byte = line.byte(at)
      var next: Int?
      var mark: UInt8?
      if hasTypography, byte >= 0xC2, let plain = Self.plain(line, at: at),
        !keepsQuotes || plain.byte != UInt8(ascii: "\"")
      {
        (mark, next) = (plain.byte, at + plain.length)
      } else if hasBareColours, byte == UInt8(ascii: "["), line.byte(at - 1) != 0x1B {
        next = Self.bareColour(line, at: at)
      }
      guard let next else {
        at += 1
        continue
      }
      let end = mark == nil ? Self.escapeStart(line, before: at, from: from) : at
      output.bytes.append(line[from..<end])
      if let mark { output.bytes.append(mark) }
      (from, at) = (next, next)
    }
    output.add(line.dropping(from), from: number)
  }

  /// The plain byte that a typographic character stands for, and the length of that character.
  private static func plain(_ text: ByteText, at: Int) -> (byte: UInt8, length: Int)? {
    if text.byte(at) == 0xC2, text.byte(at + 1) == 0xA0 { return (UInt8(ascii: " "), 2) }
    guard text.byte(at) == 0xE2, text.byte(at + 1) == 0x80 else { return nil }
    return switch text.byte(at + 2) {
    case 0x98, 0x99: (UInt8(ascii: "'"), 3)
    case 0x9C, 0x9D, 0x9E: (UInt8(ascii: "\""), 3)
    case 0x87, 0xAF: (UInt8(ascii: " "), 3)
    default: nil
    }
  }

  /// The offset behind `[36m` or `[1;31m`; `[5m]` is a length of time.
  private static func bareColour(_ text: ByteText, at open: Int) -> Int? {
    var at = open + 1
    while text.byte(at).isDigit || text.byte(at) == UInt8(ascii: ";"), at - open < 20 { at += 1 }
    guard at > open + 1, text.byte(at) == UInt8(ascii: "m"), text.byte(at + 1) != UInt8(ascii: "]")
    else { return nil }
    return at + 1
  }

  /// The start of a spelled-out escape byte such as `^[` or `\033` before `end`, else `end`.
  private static func escapeStart(_ line: ByteText, before end: Int, from start: Int) -> Int {
    let front = line[start..<end]
    for mark: StaticString in [
      "^[", "\\x1b", "\\x1B", "\\u001b", "\\u001B", "\\033", "#033", "\\e", "\u{241B}", "\u{FFFD}",
    ]
    where front.hasSuffix(mark) {
      return end - mark.utf8CodeUnitCount
    }
    return end
  }
}

/// Removes colour codes, which hide a prefix.
struct UncolouredLines: LineRewriter {
  func take(_ line: ByteText, _ number: Int, to output: RewrittenLines) {
    TerminalCodes.append(line, to: output.bytes)
    output.endLine(from: number)
  }
}
