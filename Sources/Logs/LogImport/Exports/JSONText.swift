import Basics
import LogStream

/// Finds and shortens values of JSON within a text, without building a tree.
enum JSONText {
  /// The next value at or after an offset, behind blanks, line ends and commas; nil at the end, at a
  /// closing bracket, and for one that is cut off.
  static func value(_ text: ByteText, from start: Int) -> Range<Int>? {
    var at = start
    while [0x20, 0x09, 0x0A, 0x0D, 0x2C].contains(text.byte(at)), at < text.count { at += 1 }
    var isEscaped = false
    switch text.byte(at) {
    case UInt8(ascii: "{"), UInt8(ascii: "["):
      return JSONObjectScanner.nestedEnd(text, at).map { at..<$0 }
    case UInt8(ascii: "\""):
      return JSONObjectScanner.stringEnd(text, at + 1, &isEscaped).map { at..<($0 + 1) }
    case UInt8(ascii: "]"), UInt8(ascii: "}"), 0: return nil
    default:
      var end = at
      while text.byte(end).isAlphanumeric || JSONObjectScanner.isNumberByte(text.byte(end)) {
        end += 1
      }
      return end > at ? at..<end : nil
    }
  }

  /// The content of a string without its escapes.
  static func unescaped(_ content: ByteText) -> String {
    let store = ByteStore(capacity: content.count + 16)
    Unescaping.append(content, to: store)
    return store.text.string
  }

  /// Appends a value on one line: without the blanks and line ends between its parts.
  static func append(_ value: ByteText, to store: ByteStore) {
    var at = 0
    var isEscaped = false
    while at < value.count {
      switch value.byte(at) {
      case 0x20, 0x09, 0x0A, 0x0D: at += 1
      case UInt8(ascii: "\""):
        let end =
          JSONObjectScanner.stringEnd(value, at + 1, &isEscaped).map { $0 + 1 } ?? value.count
        store.append(value[at..<end])
        at = end
      default:
        store.append(value.byte(at))
        at += 1
      }
    }
  }

  /// A value on one line.
  static func line(of value: ByteText) -> [UInt8] {
    let store = ByteStore(capacity: value.count)
    append(value, to: store)
    return store.text.array
  }
}
