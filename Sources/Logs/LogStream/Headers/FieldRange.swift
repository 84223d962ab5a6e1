import Basics

/// The 0-based offsets of one field within a structured text.
package struct FieldRange {
  package enum Kind: UInt8 {
    case string, number, literal, nested
  }

  var nameStart: Int32
  var nameEnd: Int32
  package var valueStart: Int32
  package var valueEnd: Int32
  package var kind: Kind
  /// Whether the value has backslash escapes.
  package var valueIsEscaped: Bool

  /// The raw name within `text`.
  @inline(__always)
  package func name(in text: ByteText) -> ByteText { text[Int(nameStart)..<Int(nameEnd)] }
  /// The raw value within `text`; a string without its quotes.
  package func value(in text: ByteText) -> ByteText { text[Int(valueStart)..<Int(valueEnd)] }
}

/// Finds the top-level fields of one JSON object without building a tree.
///
/// The whole text has to be one object; nested values are only checked for balance. Depth is
/// bounded, and so is the number of fields that are remembered.
package enum JSONObjectScanner {
  private static let depthLimit = 256
  static let maxFields = 512

  /// Appends the fields to `fields`; false when the text is not one whole JSON object.
  package static func scan(_ text: ByteText, into fields: inout [FieldRange]) -> Bool {
    scan(text) { if fields.count < maxFields { fields.append($0) } }
  }

  /// Whether the text is one whole JSON object.
  package static func isObject(_ text: ByteText) -> Bool { scan(text) { _ in } }

  /// Passes each field before any error to `found`; false if the text is not one whole JSON object.
  @inline(__always)
  static func scan(_ text: ByteText, _ found: (FieldRange) -> Void) -> Bool {
    // Offsets stay within the text, so they neither overflow nor lose bits.
    var at = skipSpace(text, 0)
    guard text.byte(at) == UInt8(ascii: "{"), text.count < Int32.max else { return false }
    at = skipSpace(text, at &+ 1)
    if text.byte(at) == UInt8(ascii: "}") { return skipSpace(text, at &+ 1) == text.count }
    while true {
      var (ignored, isValueEscaped) = (false, false)
      let name = at &+ 1
      guard text.byte(at) == UInt8(ascii: "\""), let nameEnd = stringEnd(text, name, &ignored)
      else { return false }
      at = skipSpace(text, nameEnd &+ 1)
      guard text.byte(at) == UInt8(ascii: ":") else { return false }
      at = skipSpace(text, at &+ 1)
      let (kind, value, valueEnd): (FieldRange.Kind, Int, Int)
      if text.byte(at) == UInt8(ascii: "\"") {
        guard let end = stringEnd(text, at &+ 1, &isValueEscaped) else { return false }
        (kind, value, valueEnd, at) = (.string, at &+ 1, end, end &+ 1)
      } else {
        guard let other = unquotedValue(text, at) else { return false }
        (kind, value, valueEnd, at) = (other.kind, at, other.end, other.end)
      }
      found(
        FieldRange(
          nameStart: Int32(truncatingIfNeeded: name), nameEnd: Int32(truncatingIfNeeded: nameEnd),
          valueStart: Int32(truncatingIfNeeded: value),
          valueEnd: Int32(truncatingIfNeeded: valueEnd),
          kind: kind, valueIsEscaped: isValueEscaped))
      at = skipSpace(text, at)
      guard text.byte(at) == UInt8(ascii: ",") else {
        return text.byte(at) == UInt8(ascii: "}") && skipSpace(text, at &+ 1) == text.count
      }
      at = skipSpace(text, at &+ 1)
    }
  }

  private static func unquotedValue(_ text: ByteText, _ at: Int) -> (
    kind: FieldRange.Kind, end: Int
  )? {
    var end = at
    switch text.byte(at) {
    case UInt8(ascii: "{"), UInt8(ascii: "["): return nestedEnd(text, at).map { (.nested, $0) }
    case UInt8(ascii: "t"), UInt8(ascii: "f"), UInt8(ascii: "n"):
      while text.byte(end).isLetter { end += 1 }
      return (.literal, end)
    default:
      while isNumberByte(text.byte(end)) { end += 1 }
      return end > at ? (.number, end) : nil
    }
  }

  /// The offset of the quote that closes the string whose content starts at `start`.
  @inline(__always)
  package static func stringEnd(_ text: ByteText, _ start: Int, _ escaped: inout Bool) -> Int? {
    let (quote, backslash) = (UInt8(ascii: "\""), UInt8(ascii: "\\"))
    var at = start
    while UInt(bitPattern: at) < UInt(bitPattern: text.count) {
      if at &+ 16 <= text.count {
        let length = (text.start.matches(quote, at: at) .| text.start.matches(backslash, at: at))
          .firstSet
        at &+= length
        if length == 16 { continue }
      }
      let byte = text.byte(at)
      if byte == quote { return at }
      if byte == backslash { (escaped, at) = (true, at &+ 1) }
      at &+= 1
    }
    return nil
  }

  /// The offset after the object or array that starts at `start`.
  package static func nestedEnd(_ text: ByteText, _ start: Int) -> Int? {
    var depth = 0
    var at = start
    var ignored = false
    while at < text.count {
      switch text.byte(at) {
      case UInt8(ascii: "{"), UInt8(ascii: "["):
        depth += 1
        if depth > depthLimit { return nil }
      case UInt8(ascii: "}"), UInt8(ascii: "]"):
        depth -= 1
        if depth == 0 { return at + 1 }
      case UInt8(ascii: "\""):
        guard let close = stringEnd(text, at + 1, &ignored) else { return nil }
        at = close
      default: break
      }
      at += 1
    }
    return nil
  }

  package static func isNumberByte(_ byte: UInt8) -> Bool {
    byte.isDigit || byte == UInt8(ascii: "-") || byte == UInt8(ascii: ".")
      || byte == UInt8(ascii: "e") || byte == UInt8(ascii: "E") || byte == UInt8(ascii: "+")
  }

  @inline(__always)
  package static func skipSpace(_ text: ByteText, _ start: Int) -> Int {
    var at = start
    guard text.byte(at) <= 0x20 else { return at }
    while true {
      switch text.byte(at) {
      case 0x20, 0x09, 0x0A, 0x0D: at += 1
      default: return at
      }
    }
  }
}
