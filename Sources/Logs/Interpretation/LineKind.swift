import Basics
package import LogStream
import Rules

/// The hashes that stay the same when a program logs a line again.
///
/// Parts and good states store their values, so they must not change.
package enum LineKind {
  static let maxBytes = 240
  /// Letters and digits alternate at random in an id, and a lookup needs no branch between them.
  private static let isWordByte: [Bool] = (UInt8.min...UInt8.max).map(\.isAlphanumeric)
  private static let calendarWords: Set<[UInt8]> = Set(
    "Mon Tue Wed Thu Fri Sat Sun Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec AM PM"
      .split(separator: " ").map { Array($0.utf8) })

  /// The kind of a text's first line; UUIDs, names of addresses and words with a digit do not count.
  package static func of(_ whole: ByteText) -> UInt64 {
    let text = whole[0..<maxBytes]
    var hash = FNV.offsetBasis
    var index = 0
    while true {
      let start = index
      var word: UInt64 = 0
      while text.byte(index).isLetter {
        word = FNV.combine(word, UInt64(text.byte(index)))
        index += 1
      }
      if index == start, let end = whole.endOfAddressName(at: start), start < text.count {
        guard end < text.count, text.byte(end) != 0x0A else { return hash }
        index = end + 1
        continue
      }
      let hasDigit = text.byte(index).isDigit
      if hasDigit {
        let isWordByte = isWordByte
        while isWordByte[Int(text.byte(index))] { index += 1 }
      }
      if index - start == 8, let end = whole.endOfUUID(at: start) {
        index = end
      } else if !hasDigit {
        hash = FNV.combine(hash, word)
      }
      guard index < text.count, text.byte(index) != 0x0A else { return hash }
      index += 1
    }
  }

  package static func of(_ text: String) -> UInt64 { text.withByteText(of) }

  /// The kind of a record's message, which is read once for each shape of record.
  static func ofMessage(in record: Record, notes: inout ShapeNotes) -> UInt64 {
    let (message, last) = (record.message, record.message.byte(maxBytes - 1))
    // The letters of an id count where its digits are cut off.
    let mayCutID = notes.hasIDs && (last.isHexDigit || last == UInt8(ascii: "-"))
    guard !mayCutID, let range = record.text.range(of: message) else { return of(message) }
    if let known = notes.kind, known.message == range { return known.value }
    let kind = of(message)
    notes.kind = (range, kind)
    return kind
  }

  /// The kind of a failure, which includes its reason and its last line without an indent.
  ///
  /// All of Python's traces begin alike, and a structured log has one message for many reasons.
  static func ofFailure(_ message: ByteText, kind ofMessage: UInt64, reason: String?) -> UInt64 {
    var kind = ofMessage
    let last = (message.firstLine.count..<message.count).last { index in
      message.byte(index) == 0x0A && message.byte(index + 1) > 0x20
    }
    if let last {
      kind = kind &* 31 &+ of(message.dropping(last + 1))
      if let exception = pythonException(in: message, above: last) {
        kind = kind &* 31 &+ of(exception)
      }
    }
    return reason.map { kind &* 31 &+ of($0) } ?? kind
  }

  /// The text from a traceback's exception on, if that lies before the offset `end`.
  ///
  /// Database drivers add the statement or a link, which is the same for different errors.
  private static func pythonException(in message: ByteText, above end: Int) -> ByteText? {
    var (start, isBelowFrame) = (0, false)
    var exception: ByteText?
    while let newline = message.firstIndex(of: 0x0A, from: start), newline < end {
      start = newline + 1
      if message.hasPrefix("  File \"", at: start) {
        (exception, isBelowFrame) = (nil, true)
      } else if isBelowFrame, message.byte(start) > 0x20 {
        (exception, isBelowFrame) = (message.dropping(start), false)
      }
    }
    return exception
  }

  /// The kind that good states store: the first words of a whole line, without those of its date.
  package static func ofFirstWords(_ line: ArraySlice<UInt8>) -> UInt64 {
    let words = line.prefix(maxBytes).split { !$0.isAlphanumeric }
      .filter { word in word.allSatisfy(\.isLetter) && !calendarWords.contains(Array(word)) }
    return Array(words.prefix(12).joined(separator: [0x20])).withUnsafeBytes { of(ByteText($0)) }
  }
}

extension ByteText {
  /// The offset after a UUID that begins at `start`.
  func endOfUUID(at start: Int) -> Int? {
    let hasDashes =
      hasPrefix("-", at: start + 8) && hasPrefix("-", at: start + 13)
      && hasPrefix("-", at: start + 18) && hasPrefix("-", at: start + 23)
    guard hasDashes, !byte(start + 36).isAlphanumeric else { return nil }
    return (24..<36).allSatisfy { byte(start + $0).isHexDigit } ? start + 36 : nil
  }
}
