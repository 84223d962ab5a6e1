package import Findings

/// The user's filter on log lines.
package struct LineSelection {
  package var since: TimeBound?
  package var until: TimeBound?
  package var services: [String] = []
  package var words: [String] = []
  /// The current time for running containers; saved logs end at their last line.
  package var now: Timestamp?

  package init() {}

  /// Whether lines are chosen by their time.
  package var hasTimes: Bool { since != nil || until != nil }

  /// What to type instead, if some of the words look like a regular expression.
  package var syntaxHint: String? {
    guard words.contains(where: Self.looksLikePattern) else { return nil }
    return "--grep takes plain text, and no pattern; for a or b, write --grep a --grep b"
  }

  package static func looksLikePattern(_ text: String) -> Bool {
    let marks = [".*", ".+", "\\d", "\\s", "\\w", "\\b", "\\.", "\\[", "[0-9]", "[a-z]", "(?"]
    return text.contains("|") && !text.contains(" | ") || text.hasPrefix("^") || text.hasSuffix("$")
      || marks.contains { text.contains($0) }
  }
}
