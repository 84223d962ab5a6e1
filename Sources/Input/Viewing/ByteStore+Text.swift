import Findings
import LogStream

extension ByteStore {
  func append(literal: StaticString) {
    literal.withUTF8Buffer { append(ByteText(UnsafeRawBufferPointer($0))) }
  }

  func append(text: String) { text.withByteText { append($0) } }

  /// Appends a text with its control characters escaped; line feeds and tabs stay.
  func append(printable text: ByteText) {
    if text.isPrintable { append(text) } else { append(text: SanitizedText.lines(text.string)) }
  }

  /// Appends a JSON string.
  func append(quoted text: ByteText) {
    func escape(_ text: ByteText) {
      for index in 0..<text.count {
        switch text.byte(index) {
        case 0x0A: append(literal: "\\n")
        case 0x09: append(literal: "\\t")
        case 0x22: append(literal: "\\\"")
        case 0x5C: append(literal: "\\\\")
        case let byte: append(byte)
        }
      }
    }
    append(0x22)
    let start = count
    escape(text)
    // What is left of control characters becomes `\u001b`, and invalid bytes U+FFFD.
    if self.text.dropping(start).withBytes({ $0.contains { $0 &- 0x20 >= 0x5F } }) {
      let escaped = SanitizedText.lines(self.text.dropping(start).string)
      truncate(to: start)
      append(text: escaped)
    }
    append(0x22)
  }

  /// Colours what `write` appends, by the parameters of an SGR sequence; nil for no colour.
  func paint(_ colour: StaticString?, _ write: () -> Void) {
    guard let colour else { return write() }
    append(literal: "\u{1b}[")
    append(literal: colour)
    append(UInt8(ascii: "m"))
    write()
    append(literal: "\u{1b}[0m")
  }
}

extension ByteText {
  /// Whether it is ASCII without other control characters than line feeds and tabs.
  var isPrintable: Bool {
    let unusual = firstIndex {
      ByteVector(repeating: 0x5E) .< ($0.vector() &- ByteVector(repeating: 0x20))
    } passes: {
      byte($0) &- 0x20 >= 0x5F && byte($0) != 0x0A && byte($0) != 0x09
    }
    return unusual == nil
  }
}
