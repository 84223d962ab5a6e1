/// A line of the user's files that an error is about.
package struct Place: Equatable, Sendable {
  /// The path within the input.
  package var file: String
  /// 1-based.
  package var line: Int
  /// The whole line.
  package var text: String
  /// The part of `text` that is meant.
  package var marked: String
  /// What is known about that part: `lb rejects this word`.
  package var note: String
  /// Whether the line has to change; otherwise the error only names it.
  package var isWrong: Bool
  /// The whole corrected line, where the right text is certain.
  package var replacement: String?

  package init(file: String, line: Int, text: String, marked: String, note: String, isWrong: Bool) {
    (self.file, self.line, self.text) = (file, line, text)
    (self.marked, self.note, self.isWrong) = (marked, note, isWrong)
  }

  /// The id of the risk that a program runs, but warns about one of its settings.
  package static let riskID: String = "app/setting-ignored"

  package var location: String { "\(file):\(line)" }
}
