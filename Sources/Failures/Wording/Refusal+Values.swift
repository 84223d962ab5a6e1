extension ProductKnowledge.Refusal {
  /// The refusal with the values that its template took from a line put into `means` and `fix`.
  ///
  /// Only plain words are put in, because a log is untrusted and `fix` may hold a command. Any other
  /// name stays in braces, and the report describes it instead.
  func filled(with values: [(name: String, text: String)]) -> Self {
    var refusal = self
    for (name, text) in values where name != "service" && name != "compose-file" {
      let word = String(text.drop(while: Self.isQuote).prefix { !Self.isQuote($0) })
      guard word.count + 2 >= text.count, Self.isPlain(word) else { continue }
      refusal.means = refusal.means.replacing("{\(name)}", with: word)
      // Between backquotes is a command, where a leading dash would make an option.
      refusal.fix = refusal.fix.split(separator: "`", omittingEmptySubsequences: false).enumerated()
        .map { index, part in
          index % 2 == 1 && word.hasPrefix("-")
            ? String(part) : String(part).replacing("{\(name)}", with: word)
        }.joined(separator: "`")
    }
    return refusal
  }

  private static func isQuote(_ character: Character) -> Bool {
    character == "'" || character == "\""
  }

  private static func isPlain(_ word: String) -> Bool {
    (1...120).contains(word.utf8.count)
      && word.utf8.allSatisfy { $0.isLetter || $0.isDigit || "._-:/".utf8.contains($0) }
  }
}
