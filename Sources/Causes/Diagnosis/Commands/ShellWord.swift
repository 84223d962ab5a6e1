import Basics

/// Quotes untrusted text as one shell argument.
package enum ShellWord {
  /// Returns the quoted argument; nil if the text is unsafe in a command.
  ///
  /// Control characters would end a line or rewrite the screen, and a word such as `--help` would
  /// be taken for an option.
  package static func quoted(_ text: String) -> String? {
    guard isSafe(text) else { return nil }
    if isPlain(text) { return text }
    return "'"
      + text.split(separator: "'", omittingEmptySubsequences: false).joined(separator: "'\\''")
      + "'"
  }

  /// Joins the words of a command; nil if one has a control character.
  ///
  /// A word may be an option, so the caller checks values of the input with `isSafe`.
  package static func line(_ words: [String]) -> String? {
    let quoted = words.compactMap { word in
      word.utf8.allSatisfy { $0.isAlphanumeric(or: "-=_.") } && !word.isEmpty
        ? word : Self.quoted(word)
    }
    return quoted.count == words.count ? quoted.joined(separator: " ") : nil
  }

  private static let unsafeCategories: [Unicode.GeneralCategory] = [
    .control, .format, .lineSeparator, .paragraphSeparator,
  ]

  /// Whether a text is safe in a command once it is quoted.
  package static func isSafe(_ text: String) -> Bool {
    !text.isEmpty && text.utf8.count <= 1000 && text.first != "-"
      && !text.unicodeScalars.contains { unsafeCategories.contains($0.properties.generalCategory) }
  }

  /// Whether the text needs no escaping in a shell, SQL or JSON.
  package static func isPlain(_ text: String) -> Bool {
    !text.isEmpty && text.utf8.allSatisfy { $0.isAlphanumeric(or: "_-./:@%+,") }
  }
}
