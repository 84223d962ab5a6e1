/// A YAML error with its position.
package struct YAMLError: Error, Equatable, CustomStringConvertible {
  /// 1-based.
  package var line: Int
  /// 1-based, counted in bytes.
  package var column: Int
  /// The problem, and what was expected.
  package var message: String

  package var description: String { "\(line):\(column): \(message)" }
}
