/// An error in a pattern file.
package struct PatternProblem: Error, Hashable, Sendable {
  /// The path of the file as the user named its folder.
  package var path: String
  /// The 1-based line number.
  package var line: Int
  package var message: String
}

extension PatternProblem: CustomStringConvertible {
  package var description: String { "\(path):\(line): \(message)" }
}

extension PatternProblem: Comparable {
  package static func < (left: PatternProblem, right: PatternProblem) -> Bool {
    (left.path, left.line, left.message) < (right.path, right.line, right.message)
  }
}
