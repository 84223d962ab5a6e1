import Basics

/// A text with some of its escapes decoded, which maps its ranges back to the text as written.
struct DecodedView {
  /// An escape sequence: its length in bytes and its decoded value.
  typealias Escape = (length: Int, meaning: [UInt8])

  private(set) var bytes: [UInt8] = []
  private var edits: [(decoded: Range<Int>, written: Range<Int>)] = []

  /// Decodes every escape that `escape` finds at an index; nil where there is none.
  private init?(_ text: [UInt8], escape: (Int) -> Escape?) {
    var (index, copied) = (0, 0)
    while index < text.count {
      guard let found = escape(index) else {
        // An escape begins with one of these marks, or is the prefix of a line.
        index =
          text[index] == 0x0a ? index + 1 : text.next(oneOf: "\u{1b}\\^#&%\n", from: index + 1)
        continue
      }
      bytes += text[copied..<index]
      copied = index + found.length
      edits.append((bytes.count..<(bytes.count + found.meaning.count), index..<copied))
      bytes += found.meaning
      index = copied
    }
    guard !edits.isEmpty else { return nil }
    bytes += text[copied...]
  }

  /// The text without colour codes and the prefixes of log lines, and with JSON's `\u003c` and `\/` decoded.
  ///
  /// These do not occur in a secret by chance, so the view can be scanned in place of the text.
  init?(unambiguousEscapesOf text: [UInt8]) {
    self.init(text) { index in
      Self.linePrefix(in: text, at: index) ?? Self.colour(in: text, at: index)
        ?? Self.json(in: text, at: index)
    }
  }

  /// The text with `\n`, `\t`, HTML entities and percent-encoding decoded.
  ///
  /// A secret may hold such bytes literally, so the view is scanned in addition to the text.
  init?(ambiguousEscapesOf text: [UInt8]) {
    self.init(text) { index in
      switch text[index] {
      case UInt8(ascii: "\\"): Self.whitespace(in: text, at: index)
      case UInt8(ascii: "&"): Self.entity(in: text, at: index)
      case UInt8(ascii: "%"): Self.printable(hexIn: text, at: index + 1).map { (3, [$0]) }
      default: nil
      }
    }
  }

  /// Maps a non-empty range of the view back to the original text.
  func written(_ range: Range<Int>) -> Range<Int> {
    written(byte: range.lowerBound).lowerBound..<written(byte: range.upperBound - 1).upperBound
  }

  private func written(byte index: Int) -> Range<Int> {
    let low = edits.insertionIndex { $0.decoded.lowerBound <= index }
    guard low > 0 else { return index..<(index + 1) }
    let edit = edits[low - 1]
    if edit.decoded.contains(index) { return edit.written }
    let start = edit.written.upperBound + index - edit.decoded.upperBound
    return start..<(start + 1)
  }

  /// The timestamp that the engine puts before each line; a zero stands for any digit.
  private static let engineTimestamp = Array("0000-00-00T00:00:00.000000000Z ".utf8)

  /// Compose's `web-1  | ` and the engine's timestamp, which part a name from a value below it.
  private static func linePrefix(in text: [UInt8], at index: Int) -> Escape? {
    guard index == 0 || text[index - 1] == 0x0a else { return nil }
    let nameEnd = text.run(from: index, limit: 64) {
      $0.isLower || $0.isDigit || $0.isOne(of: "-_")
    }
    let bar = text.run(from: nameEnd, limit: 64, while: \.isBlank)
    let isReplica =
      nameEnd > index + 2 && text[nameEnd - 1].isDigit && text[nameEnd - 2].isOne(of: "-_")
    let start = isReplica && text.has("| ", at: bar) ? bar + 2 : index
    let hasTimestamp = text[start...].starts(with: engineTimestamp) { byte, expected in
      expected.isDigit ? byte.isDigit : byte == expected
    }
    let end = hasTimestamp ? start + engineTimestamp.count : start
    return end > index ? (end - index, []) : nil
  }

  /// ESC and `[`, as a byte and as JSON, Python, shells, `cat -v` and rsyslog write it.
  private static let colourStarts: [StaticString] = [
    "\u{1b}[", "\\u001b[", "\\x1b[", "\\033[", "\\e[", "^[[", "#033[",
  ]

  private static func colour(in text: [UInt8], at index: Int) -> Escape? {
    guard text[index].isOne(of: "\u{1b}\\^#"),
      let start = colourStarts.first(where: { text.has($0, at: index) })
    else { return nil }
    let end = text.run(from: index + start.utf8CodeUnitCount, limit: 48) {
      $0.isDigit || $0.isOne(of: ";:")
    }
    return text.at(end).isOne(of: "mK") ? (end + 1 - index, []) : nil
  }

  private static func json(in text: [UInt8], at index: Int) -> Escape? {
    guard text[index].isBackslash else { return nil }
    let end = text.run(from: index, limit: 4, while: \.isBackslash)
    if text.has("/", at: end) { return (end + 1 - index, [UInt8(ascii: "/")]) }
    guard text.has("u00", at: end), let byte = printable(hexIn: text, at: end + 3),
      !byte.isBackslash
    else { return nil }
    // A quote stays escaped, or it would end the enclosing string.
    return (end + 5 - index, byte == UInt8(ascii: "\"") ? [UInt8(ascii: "\\"), byte] : [byte])
  }

  private static func whitespace(in text: [UInt8], at index: Int) -> Escape? {
    let end = text.run(from: index, limit: 4, while: \.isBackslash)
    switch text.at(end) {
    case UInt8(ascii: "n"): return (end + 1 - index, [0x0a])
    case UInt8(ascii: "r"): return (end + 1 - index, [0x0d])
    case UInt8(ascii: "t"): return (end + 1 - index, [0x09])
    default: return nil
    }
  }

  private static let entities: [(name: StaticString, meaning: Unicode.Scalar)] = [
    ("&lt;", "<"), ("&gt;", ">"), ("&amp;", "&"), ("&quot;", "\""), ("&#34;", "\""),
    ("&apos;", "'"), ("&#39;", "'"), ("&#039;", "'"), ("&#x27;", "'"),
  ]

  private static func entity(in text: [UInt8], at index: Int) -> Escape? {
    entities.first { text.has($0.name, at: index) }.map {
      ($0.name.utf8CodeUnitCount, [UInt8(ascii: $0.meaning)])
    }
  }

  /// The printable ASCII character that two hexadecimal digits stand for.
  private static func printable(hexIn text: [UInt8], at index: Int) -> UInt8? {
    guard let high = text.at(index).hexValue, let low = text.at(index + 1).hexValue else {
      return nil
    }
    let byte = UInt8(high * 16 + low)
    return (0x20..<0x7f).contains(byte) ? byte : nil
  }
}
