import Findings

extension Rule {
  /// The rule with captured values substituted into `meaning` and `fix`.
  ///
  /// Only plain words are substituted, because a log is untrusted and `fix` may hold a command. Any
  /// other placeholder stays in braces, and the report describes it instead.
  package func filled(with values: [(name: String, text: String)]) -> Rule {
    var rule = self
    for (name, text) in values where name != "service" && name != "compose-file" {
      let word = String(text.drop(while: Self.isQuote).prefix { !Self.isQuote($0) })
      guard word.count + 2 >= text.count, Self.isPlain(word) else { continue }
      rule.meaning = rule.meaning?.replacing("{\(name)}", with: word)
      // Between backquotes is a command, where a leading dash would make an option.
      rule.fix = rule.fix?.split(separator: "`", omittingEmptySubsequences: false).enumerated()
        .map { index, part in
          index % 2 == 1 && word.hasPrefix("-")
            ? String(part) : String(part).replacing("{\(name)}", with: word)
        }.joined(separator: "`")
    }
    return rule
  }

  /// A finding of this signature with its meaning as the title, and its fix among the values.
  func advising(_ finding: Finding) -> Finding {
    guard meaning != nil else { return finding }
    // Of several values, none is known to be the one that the fix needs.
    let single = finding.values.filter { $0.value.count == 1 }.map { ($0.key, $0.value[0]) }
    let rule = filled(with: single.sorted { $0 < $1 })
    var finding = finding
    let headline = finding.values.sorted { $0.key < $1.key }.reduce(rule.meaning ?? title) {
      $0.replacing("{\($1.key)}", with: $1.value.prefix(3).joined(separator: ", "))
    }
    finding.title = headline.hasSuffix(".") ? String(headline.dropLast()) : headline
    finding.values["fix"] = rule.fix.map { [$0] }
    finding.values["raises"] = rule.settingToRaise.map { [$0] }
    if isFixUsual { finding.values["usual-fix"] = ["yes"] }
    return finding
  }

  private static func isQuote(_ character: Character) -> Bool {
    character == "'" || character == "\""
  }

  /// Whether a value is safe in a command: `shop.test:80`, but not `$(id)`.
  private static func isPlain(_ word: String) -> Bool {
    (1...120).contains(word.utf8.count)
      && word.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || "._-:/".contains($0)) }
  }
}
