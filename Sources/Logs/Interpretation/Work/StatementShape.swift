import Basics
import LogStream

/// Writes a statement of a database without its values: `SELECT * FROM carts WHERE id IN (?)`.
struct StatementShape {
  /// They differ in what double quotes and backslashes mean.
  private enum Dialect { case standard, mysql, json }

  private let text: ByteText
  private let dialect: Dialect
  private var shape: [UInt8] = []

  /// A longer list of columns would push the table and the conditions out of a row.
  private static let maxColumnsLength = 60
  /// The fields of a command of MongoDB that choose its documents.
  private static let filterFields: [StaticString] = ["filter", "query", "q", "pipeline"]

  static func of(_ statement: ByteText) -> String {
    if statement.hasPrefix("{") { return ofCommand(statement) }
    let first = statement.firstLine
    let sql =
      SlowLogEntry.timestamp(first) == nil
      ? StatementShape(statement, .standard)
      : StatementShape(statement.dropping(first.count), .mysql)
    return sql.shape.withByteText { shape in
      guard shape[0..<7].string.uppercased() == "SELECT ",
        let from = shape.firstIndex(of: " FROM ") ?? shape.firstIndex(of: " from "),
        from > maxColumnsLength
      else { return shape.string }
      return shape[0..<7].string + "…" + shape.dropping(from).string
    }
  }

  /// The name of a command is its first key.
  private static func ofCommand(_ command: ByteText) -> String {
    var words: [String] = []
    RecordFields.forEachRaw(in: command) { name, value in
      if filterFields.contains(where: { name.equals($0) }) {
        words.append(String(decoding: StatementShape(value, .json).shape, as: UTF8.self))
      } else if words.isEmpty {
        words.append(name.string)
      }
    }
    return words.joined(separator: " ")
  }

  private init(_ text: ByteText, _ dialect: Dialect) {
    (self.text, self.dialect) = (text, dialect)
    var index = 0
    while index < text.count {
      if let end = endOfSpace(at: index) {
        if shape.last ?? 0x20 != 0x20 { shape.append(0x20) }
        index = end
      } else if let end = endOfValue(at: index) {
        shape.append(UInt8(ascii: "?"))
        dropRepeat(of: "?")
        index = end
      } else {
        let word = text[index..<endOfName(at: index)]
        if word.equals(","), shape.last == 0x20 { shape.removeLast() }
        word.withBytes { shape += $0 }
        if word.equals(")") { dropRepeat(of: "(?)") }
        index += word.count
      }
    }
    while shape.last == 0x20 || shape.last == UInt8(ascii: ";") { shape.removeLast() }
  }

  /// Lists of any length have one shape.
  private mutating func dropRepeat(of item: StaticString) {
    let length = shape.withByteText { written -> Int in
      guard written.hasSuffix(item) else { return written.count }
      var comma = written.count - item.utf8CodeUnitCount - 1
      if written.byte(comma) == 0x20 { comma -= 1 }
      return written.hasPrefix(",", at: comma) && written[0..<comma].hasSuffix(item)
        ? comma : written.count
    }
    shape.removeLast(shape.count - length)
  }

  /// Blanks, comments, and the line breaks that a JSON log has escaped.
  private func endOfSpace(at index: Int) -> Int? {
    if text[index] <= 0x20 { return index + 1 }
    if text.hasPrefix("\\n", at: index) || text.hasPrefix("\\t", at: index) { return index + 2 }
    if text.hasPrefix("--", at: index) {
      return text.firstIndex(of: 0x0A, from: index) ?? text.count
    }
    guard text.hasPrefix("/*", at: index) else { return nil }
    return (text.firstIndex(of: "*/", from: index) ?? text.count) + 2
  }

  private func endOfValue(at index: Int) -> Int? {
    switch text[index] {
    case UInt8(ascii: "'"): return endOfQuote(at: index)
    case UInt8(ascii: "\"") where dialect != .standard:
      let end = endOfQuote(at: index)
      return dialect == .json && text.hasPrefix(":", at: end) ? nil : end
    case UInt8(ascii: "$") where !text.byte(index + 1).isDigit:
      let tag = text[index..<(text.end(from: index + 1) { $0.isAlphanumeric(or: "_") } + 1)]
      guard tag.hasSuffix("$") else { return nil }
      return (text.firstIndex(of: tag, from: index + tag.count) ?? text.count) + tag.count
    case UInt8(ascii: "$"), UInt8(ascii: "0")...UInt8(ascii: "9"),
      UInt8(ascii: "-") where text.byte(index + 1).isDigit:
      return text.end(from: index + 1) { $0.isAlphanumeric(or: ".") }
    default: return nil
    }
  }

  private func endOfName(at index: Int) -> Int {
    if text.hasPrefix("\"", at: index) { return endOfQuote(at: index) }
    return max(index + 1, text.end(from: index) { $0.isAlphanumeric(or: "_") })
  }

  private func endOfQuote(at start: Int) -> Int {
    let hasEscapes = dialect != .standard || text.byte(start - 1) | 0x20 == UInt8(ascii: "e")
    var index = start + 1
    while index < text.count {
      let isQuote = text[index] == text[start]
      if isQuote, text.byte(index + 1) != text[start] { return index + 1 }
      index += isQuote || hasEscapes && text[index] == UInt8(ascii: "\\") ? 2 : 1
    }
    return text.count
  }
}
