import Basics

extension YAMLStream {
  /// Requires UTF-8 without control characters (5.1, 5.2), before anything is parsed.
  ///
  /// - Returns: Whether all is printable ASCII, so that `requirePrintable` has nothing to find.
  static func checkEncoding(of source: [UInt8]) throws(YAMLError) -> Bool {
    if source.starts(with: [0xFE, 0xFF]) || source.starts(with: [0xFF, 0xFE]) {
      throw YAMLError(line: 1, column: 1, problem: "the text is UTF-16", advice: "save it as UTF-8")
    }
    var isPrintable = true
    var offset = 0
    while offset < source.count {
      let byte = source[offset]
      var length = 1
      if byte >= 0x7F {
        isPrintable = false
        length = byte == 0x7F ? 1 : sequenceLength(at: offset, of: source)
      } else if byte < .space, byte != .tab, !byte.isBreak {
        length = 0
      }
      guard length > 0 else {
        guard byte < 0x80 else {
          throw failure(
            at: offset, of: source, "the text is not UTF-8 here", advice: "save it as UTF-8")
        }
        let escape = "\\x" + byte.zeroPadded(to: 2, radix: 16)
        throw failure(
          at: offset, of: source, "a control character",
          advice: "write it as \(escape) in double quotes")
      }
      offset += length
    }
    return isPrintable
  }

  private static func failure(
    at offset: Int, of source: [UInt8], _ problem: String, advice: String? = nil
  ) -> YAMLError {
    let before = source[..<offset]
    let lineStart = before.lastIndex(where: \.isBreak).map { $0 + 1 } ?? 0
    // A carriage return alone counts too; before a line feed it is the same break.
    let returns = before.indices.count {
      source[$0] == .carriageReturn && source[$0 + 1] != .lineFeed
    }
    return YAMLError(
      line: before.count { $0 == .lineFeed } + returns + 1, column: offset - lineStart + 1,
      problem: problem, advice: advice)
  }

  /// Requires that DEL, C1 controls and noncharacters occur only in quotes, where JSON allows them.
  static func requirePrintable(
    _ source: [UInt8], outsideQuotesOf events: [YAMLEvent]
  ) throws(YAMLError) {
    var next = 0
    for event in events {
      switch event.kind {
      case .scalar(_, .singleQuoted), .scalar(_, .doubleQuoted):
        try requirePrintable(source, in: next..<event.range.lowerBound)
        next = event.range.upperBound
      default: break
      }
    }
    try requirePrintable(source, in: next..<source.count)
  }

  private static func requirePrintable(
    _ source: [UInt8], in range: Range<Int>
  ) throws(YAMLError) {
    guard let offset = range.first(where: { isUnprintable(at: $0, of: source) }) else { return }
    throw failure(
      at: offset, of: source,
      "a character that is not printable", advice: "write it as \\x or \\u in double quotes")
  }

  private static func isUnprintable(at offset: Int, of source: [UInt8]) -> Bool {
    let byte = source[offset]
    guard byte >= 0x7F else { return false }
    switch byte {
    case 0x7F: return true
    // Whole sequences follow: the text was checked to be UTF-8. U+0085 is printable.
    case 0xC2: return source[offset + 1] <= 0x9F && source[offset + 1] != 0x85
    case 0xEF: return source[offset + 1] == 0xBF && source[offset + 2] >= 0xBE
    default: return false
    }
  }

  /// The bytes of the character at an offset; 0 when it is not UTF-8 (RFC 3629, 4).
  private static func sequenceLength(at offset: Int, of source: [UInt8]) -> Int {
    var parser = UTF8.ForwardParser()
    var bytes = source[offset...].makeIterator()
    guard case .valid(let character) = parser.parseScalar(from: &bytes) else { return 0 }
    return character.count
  }
}
