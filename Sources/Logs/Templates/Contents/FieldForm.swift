import LogStream

/// The low-cardinality form of a field's value in a structured record.
///
/// `true`, `false` and `null` are kept. A list or an object keeps its brackets and the count of
/// elements in each innermost pair: `{3}` for three members, `[{2}{2}]` for two objects of two. An
/// error field keeps the shape of its message without bracketed or quoted text; only this form has
/// blanks. Names, numbers and other texts have no form: they vary from stack to stack.
struct FieldForm {
  static let maxBytes = 160
  /// The maximum length of a bracket form, in bytes.
  private static let maxBrackets = 32
  /// Deeper nesting is not distinguished.
  private static let maxDepth = 16

  private var writer = ShapeWriter()
  /// The form that was written last.
  private(set) var bytes: [UInt8] = []

  /// Writes the form of a field over the last one; false when it has none.
  mutating func write(_ field: RecordFields.Field) -> Bool {
    bytes.removeAll(keepingCapacity: true)
    let value = field.value
    if value.equals("true") || value.equals("false") || value.equals("null") {
      value.withBytes { bytes.append(contentsOf: $0) }
      return true
    }
    let list = value.hasPrefix("map[") ? value.dropping(3) : value
    if [UInt8(ascii: "["), UInt8(ascii: "{")].contains(list.byte(0)) {
      writeBrackets(list[0..<ShapeWriter.maxMessageBytes])
      return true
    }
    guard Self.isErrorField(field.name), value.firstIndex(of: UInt8(ascii: " ")) != nil else {
      return false
    }
    writer.write(value)
    writeMessage(writer.bytes)
    return true
  }

  /// Copies a shape without bracketed or quoted text: `cannot join map[<*>] now`.
  private mutating func writeMessage(_ shape: [UInt8]) {
    /// The byte that closes the omitted text.
    var closing: UInt8?
    for byte in shape where bytes.count < Self.maxBytes {
      if let end = closing {
        guard byte == end else { continue }
        bytes.append(contentsOf: "<*>".utf8)
        closing = nil
      } else {
        switch byte {
        case UInt8(ascii: "["): closing = UInt8(ascii: "]")
        case UInt8(ascii: "{"): closing = UInt8(ascii: "}")
        case UInt8(ascii: "\""): closing = byte
        default: break
        }
      }
      bytes.append(byte)
    }
  }

  /// Whether a field is named `error`, `err`, `last_error`, `exception` or the like.
  private static func isErrorField(_ name: ByteText) -> Bool {
    ["err", "Err", "xception", "reason", "cause"].contains { name.contains($0) }
  }

  // MARK: Brackets

  /// The state of one open bracket.
  private struct Level {
    var commas = 0
    var words = 0
    var hasBrackets = false
  }

  private mutating func writeBrackets(_ text: ByteText) {
    var levels: [Level] = []
    var (isInWord, isEscaped) = (false, false)
    var at = 0
    while at < text.count, bytes.count < Self.maxBrackets {
      let byte = text.byte(at)
      switch byte {
      case UInt8(ascii: "["), UInt8(ascii: "{"):
        if let last = levels.indices.last { levels[last].hasBrackets = true }
        guard levels.count < Self.maxDepth else { return }
        levels.append(Level())
        bytes.append(byte)
        isInWord = false
      case UInt8(ascii: "]"), UInt8(ascii: "}"):
        guard let level = levels.popLast() else { return }
        close(level, with: byte)
        if levels.isEmpty { return }
        isInWord = true
      case UInt8(ascii: ","), UInt8(ascii: " "):
        if byte == UInt8(ascii: ",") { levels[levels.count - 1].commas += 1 }
        isInWord = false
      default:
        if !isInWord { levels[levels.count - 1].words += 1 }
        isInWord = true
        if byte == UInt8(ascii: "\"") {
          at = JSONObjectScanner.stringEnd(text, at + 1, &isEscaped) ?? text.count
        }
      }
      at += 1
    }
  }

  private mutating func close(_ level: Level, with bracket: UInt8) {
    let parts = level.commas > 0 ? level.commas + 1 : level.words
    if !level.hasBrackets, parts > 0 {
      bytes.append(contentsOf: parts < 10 ? Array("\(parts)".utf8) : Array("many".utf8))
    }
    bytes.append(bracket)
  }
}
