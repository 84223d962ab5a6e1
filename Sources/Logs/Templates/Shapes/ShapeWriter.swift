import LogStream

/// Writes the shape of a message: its text with `<*>` for what varies, in a buffer that is used again.
///
/// Variables that stand side by side, or joined by `,`, `:` or `-`, are one; a day or month name before
/// a variable belongs to it; blanks are one blank. At most `maxBytes` of text and `maxTokens` tokens;
/// what comes after is one variable.
struct ShapeWriter {
  /// The maximum of bytes in a shape, without a trailing `<*>`.
  static let maxBytes = 640
  /// The maximum of tokens in a shape, without a trailing `<*>`.
  static let maxTokens = 160
  /// The bytes of a message that are read.
  static let maxMessageBytes = 4096

  /// The shape that was written last.
  private(set) var bytes: [UInt8] = []

  /// Writes the shape of a message over the last one.
  mutating func write(_ message: ByteText) {
    withUnsafeTemporaryAllocation(byteCount: Self.maxBytes + 16, alignment: 16) { buffer in
      var shape = ShapeBuffer(buffer: buffer)
      MessageLexer.read(message[0..<Self.maxMessageBytes], into: &shape)
      if message.count > Self.maxMessageBytes { shape.writeVariable(isSpaced: false) }
      bytes.removeAll(keepingCapacity: true)
      bytes.append(
        contentsOf: UnsafeRawBufferPointer(start: buffer.baseAddress, count: shape.count))
    }
  }
}

/// One shape while it is written.
private struct ShapeBuffer: MessageTokenReceiver {
  /// Where the text written last could be joined with a variable that follows.
  private enum Ending {
    case none
    case variable
    /// A variable and this mark; `end` is the end of the variable.
    case variableAndMark(UInt8, end: Int, isSpaced: Bool)
  }

  private let buffer: UnsafeMutableRawBufferPointer
  private(set) var count = 0
  private var tokens = 0
  private var ending = Ending.none
  /// Where calendar words that nothing else follows begin, and what came before them.
  private var date: (start: Int, ending: Ending)?

  init(buffer: UnsafeMutableRawBufferPointer) { self.buffer = buffer }

  @inline(__always)
  mutating func take(_ token: MessageToken, of text: ByteText) -> Bool {
    tokens += 1
    let isTooLong = count + token.range.count + 1 > ShapeWriter.maxBytes
    guard tokens <= ShapeWriter.maxTokens, !isTooLong || token.kind == .variable else {
      writeVariable(isSpaced: token.isSpaced)
      return false
    }
    switch token.kind {
    case .word: writeWord(token, of: text)
    case .mark: writeMark(token, of: text)
    case .leader:
      date = nil
      ending = .none
      append(UInt8(ascii: "."))
      append(UInt8(ascii: "."))
    case .variable: writeVariable(isSpaced: token.isSpaced)
    }
    return true
  }

  private mutating func writeWord(_ token: MessageToken, of text: ByteText) {
    if token.isSpaced, CalendarWord.matches(text, token.range) {
      if date == nil { date = (count, ending) }
    } else {
      date = nil
    }
    copy(token, of: text)
    ending = .none
  }

  private mutating func writeMark(_ token: MessageToken, of text: ByteText) {
    let mark = text[token.range.lowerBound]
    let staysInDate = mark == UInt8(ascii: ",") || mark == UInt8(ascii: ".")
    if token.isSpaced || !staysInDate { date = nil }
    let end = count
    copy(token, of: text)
    if case .variable = ending, token.range.count == 1 {
      ending = .variableAndMark(mark, end: end, isSpaced: token.isSpaced)
    } else {
      ending = .none
    }
  }

  mutating func writeVariable(isSpaced: Bool) {
    if isSpaced, let date {
      count = date.start
      ending = date.ending
    }
    date = nil
    switch ending {
    case .variable: return
    case .variableAndMark(let mark, let end, let markIsSpaced):
      if Self.joins(mark, isAdjacent: !markIsSpaced && !isSpaced) {
        count = end
        ending = .variable
        return
      }
    case .none: break
    }
    if isSpaced, count > 0 { append(UInt8(ascii: " ")) }
    append(UInt8(ascii: "<"))
    append(UInt8(ascii: "*"))
    append(UInt8(ascii: ">"))
    ending = .variable
  }

  /// Whether a mark joins two variables into one: `nodes 1, 2, 3 left`, `from 10 - 20`.
  private static func joins(_ mark: UInt8, isAdjacent: Bool) -> Bool {
    switch mark {
    case UInt8(ascii: ","), UInt8(ascii: ":"), UInt8(ascii: "-"): true
    case UInt8(ascii: "."), UInt8(ascii: "|"): isAdjacent
    default: false
    }
  }

  private mutating func copy(_ token: MessageToken, of text: ByteText) {
    if token.isSpaced, count > 0 { append(UInt8(ascii: " ")) }
    // Eight bytes at a time, of which the last may be too many.
    let end = min(count + token.range.count, buffer.count)
    var offset = token.range.lowerBound
    while count < end, count + 8 <= buffer.count, let word = text.word(offset) {
      buffer.storeBytes(of: word.littleEndian, toByteOffset: count, as: UInt64.self)
      (count, offset) = (min(count + 8, end), offset + 8)
    }
    while count < end {
      append(text[offset])
      offset += 1
    }
  }

  private mutating func append(_ byte: UInt8) {
    guard count < buffer.count else { return }
    buffer[count] = byte
    count += 1
  }
}
