import Basics

extension YAMLParser {
  /// Reads `'…'` or `"…"`.
  mutating func parseQuoted(indent: Int) throws(YAMLError) {
    let (start, quote) = (mark, byte)
    let isSingle = quote == .singleQuote
    position += 1
    var text: [UInt8] = []
    while true {
      let run = skipQuotedRun(to: quote)
      guard !isAtEnd else {
        let advice = isSingle ? "add \"'\"" : "add '\"'"
        throw failure("this quote is never closed", advice: advice, at: start)
      }
      if byte.isBreak {
        try foldQuoted(run, into: &text, indent: indent, from: start)
        continue
      }
      text += source[run]
      if byte == .backslash {
        try parseEscape(into: &text, indent: indent, from: start)
      } else if isSingle, byte(at: position + 1) == quote {
        text.append(quote)
        position += 2
      } else {
        break
      }
    }
    position += 1
    endContent()
    let style: YAMLNode.Style = isSingle ? .singleQuoted : .doubleQuoted
    emit(.scalar(String(decoding: text, as: UTF8.self), style), from: start, to: position)
  }

  /// Moves to the next quote, line break, or backslash in double quotes, and returns the bytes
  /// before it.
  private mutating func skipQuotedRun(to quote: UInt8) -> Range<Int> {
    let start = position
    let backslash = quote == .doubleQuote ? UInt8.backslash : quote
    while !isAtEnd, byte != quote, byte != backslash, !byte.isBreak { position += 1 }
    return start..<position
  }

  /// Takes the bytes before a line break, without the blanks at their end, and folds the break.
  private mutating func foldQuoted(
    _ run: Range<Int>, into text: inout [UInt8], indent: Int, from open: Mark
  ) throws(YAMLError) {
    let bytes = source[run]
    let last = bytes.lastIndex { !$0.isBlank } ?? run.lowerBound - 1
    text.append(contentsOf: bytes[...last])
    let breaks = try skipQuotedBreaks(indent: indent, from: open)
    text += Self.folded(breaks: breaks)
  }

  /// Moves to the next line with text in quotes and returns the number of breaks before it.
  private mutating func skipQuotedBreaks(indent: Int, from open: Mark) throws(YAMLError) -> Int {
    var breaks = 0
    while byte.isBreak {
      skipBreak()
      breaks += 1
      guard !isAtDocumentMarker else {
        throw failure("a document marker inside quotes", advice: "close the quote before it")
      }
      position = lineLead
    }
    guard isAtEnd || lineIndent >= indent else {
      throw failure(
        "this line continues the quote that opens on line \(open.line)",
        advice: "close it there, or indent "
          + "it by at least \(Self.spaces(indent))")
    }
    return breaks
  }
}

// MARK: - Escapes

extension YAMLParser {
  private mutating func parseEscape(into text: inout [UInt8], indent: Int, from open: Mark)
    throws(YAMLError)
  {
    let start = mark
    position += 1
    let code = byte
    if code.isBreak {
      let breaks = try skipQuotedBreaks(indent: indent, from: open)
      text.append(contentsOf: repeatElement(.lineFeed, count: breaks - 1))
      return
    }
    position += 1
    switch code {
    case 0x78: try appendCode(digits: 2, to: &text, from: start)  // \x
    case 0x75: try appendCode(digits: 4, to: &text, from: start)  // \u
    case 0x55: try appendCode(digits: 8, to: &text, from: start)  // \U
    default:
      guard let bytes = Self.meaning(ofEscape: code) else {
        throw failure(
          "'\\' before this character means nothing in double quotes",
          advice: "write '\\\\' or use single "
            + "quotes", at: start)
      }
      text.append(contentsOf: bytes)
    }
  }

  private static func meaning(ofEscape code: UInt8) -> [UInt8]? {
    switch code {
    case 0x30: [0x00]  // \0
    case 0x61: [0x07]  // \a
    case 0x62: [0x08]  // \b
    case 0x74, .tab: [0x09]
    case 0x6E: [0x0A]  // \n
    case 0x76: [0x0B]  // \v
    case 0x66: [0x0C]  // \f
    case 0x72: [0x0D]  // \r
    case 0x65: [0x1B]  // \e
    case .space, .doubleQuote, 0x2F, .backslash: [code]
    case 0x4E: [0xC2, 0x85]  // \N
    case 0x5F: [0xC2, 0xA0]  // \_
    case 0x4C: [0xE2, 0x80, 0xA8]  // \L
    case 0x50: [0xE2, 0x80, 0xA9]  // \P
    default: nil
    }
  }

  private mutating func appendCode(
    digits: Int, to text: inout [UInt8], from start: Mark
  ) throws(YAMLError) {
    guard var value = readHex(digits: digits) else {
      throw failure("this escape needs \(digits) hexadecimal digits", at: start)
    }
    // JSON writes characters beyond U+FFFF as two escapes.
    if digits == 4, value & 0xFC00 == 0xD800, byte == .backslash, byte(at: position + 1) == 0x75 {
      position += 2
      guard let low = readHex(digits: 4), low & 0xFC00 == 0xDC00 else {
        throw failure(
          "this escape is half a character", advice: "write it as \\U and 8 digits", at: start)
      }
      value = 0x10000 + (value & 0x3FF) << 10 + low & 0x3FF
    }
    guard let scalar = UnicodeScalar(value) else {
      throw failure("this escape is no Unicode character", at: start)
    }
    text.append(contentsOf: Array(String(Character(scalar)).utf8))
  }

  private mutating func readHex(digits: Int) -> UInt32? {
    var value: UInt32 = 0
    for _ in 0..<digits {
      guard !isAtEnd, let digit = byte.hexValue else { return nil }
      value = value << 4 | digit
      position += 1
    }
    return value
  }
}
