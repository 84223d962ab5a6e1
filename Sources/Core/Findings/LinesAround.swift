/// The context lines before and after a line of evidence.
package struct LinesAround: Hashable, Sendable, Codable {
  /// One line, cut like the text of evidence.
  package struct Line: Hashable, Sendable, Codable {
    /// The 1-based line number.
    package var number: Int
    package var text: String

    package init(number: Int, text: String) {
      self.number = number
      self.text = text
    }
  }

  package var before: [Line]
  /// The line itself as it was logged; the text of its evidence may be only the error in it.
  package var marked: String?
  package var after: [Line] = []

  package init(before: [Line]) {
    self.before = before
  }
}
