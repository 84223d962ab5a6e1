import BuiltInPatterns
import YAML

/// A row of one of Weaviate's files in `Patterns/tables`, whose first lines describe its keys.
protocol TableRow: Sendable {
  /// The file's name without `.yaml`.
  static var table: String { get }

  /// Reads a row, and refuses unknown keys and values.
  init(_ row: YAMLNode) throws(TableError)
}

/// What is wrong with a row.
struct TableError: Error {
  let line: Int
  let message: String
}

extension TableRow {
  /// The rows of the built-in file; `WeaviateTableTests` ensures that none is refused.
  static func builtInRows() -> [Self] { BuiltInPatterns.table(table).compactMap { try? Self($0) } }
}

extension YAMLNode {
  /// Throws unless this is a mapping without other keys.
  func allowKeys(_ keys: String...) throws(TableError) {
    guard isMapping else { throw TableError(line: line, message: "keys are expected") }
    for key in entries.map(\.key) where !keys.contains(key.text ?? "") {
      throw TableError(line: key.line, message: "unknown key \(key.text ?? "")")
    }
  }

  /// The texts of a key that must have at least one.
  func requiredList(_ key: String) throws(TableError) -> [String] {
    if let texts = self[key]?.texts, !texts.isEmpty { return texts }
    throw TableError(line: line, message: "\(key) is missing")
  }

  /// The text of a key that must be there.
  func required(_ key: String) throws(TableError) -> String {
    if let text = self[key]?.text { return text }
    throw TableError(line: line, message: "\(key) is missing")
  }

  /// The items of a key that may be left out.
  func list(_ key: String) throws(TableError) -> [YAMLNode] {
    guard let list = self[key] else { return [] }
    if list.items.isEmpty { throw TableError(line: list.line, message: "\(key) is no list") }
    return list.items
  }

  /// The names and values of a key that may be left out.
  func pairs(_ key: String) throws(TableError) -> [(String, YAMLNode)] {
    guard let map = self[key] else { return [] }
    if !map.isMapping { throw TableError(line: map.line, message: "\(key) is no mapping") }
    return map.entries.map { ($0.key.text ?? "", $0.value) }
  }

  /// The value that `parse` makes of this scalar.
  func parsed<Value>(_ parse: (String) -> Value?) throws(TableError) -> Value {
    if let value = text.flatMap(parse) { return value }
    throw TableError(line: line, message: "unknown value \(text ?? "")")
  }
}
