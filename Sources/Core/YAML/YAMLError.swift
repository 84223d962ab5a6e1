/// A YAML error with its position.
package struct YAMLError: Error, Equatable, CustomStringConvertible {
  /// 1-based.
  package var line: Int
  /// 1-based, counted in bytes.
  package var column: Int
  /// What is wrong there: `'[' is never closed`.
  package var problem: String
  /// What corrects it: `add ']'`; nil where the problem says that already.
  package var advice: String?

  /// The problem with its advice.
  package var message: String { problem + (advice.map { "; \($0)" } ?? "") }

  package var description: String { "\(line):\(column): \(message)" }
}
