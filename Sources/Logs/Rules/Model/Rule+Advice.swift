import Findings
import Matching

extension Rule {
  /// Whether it says what to do about its message.
  package var hasAdvice: Bool { fix != nil || check != nil }

  /// The rule with captured values substituted into its title, meaning, fix and check.
  ///
  /// Only plain words are substituted, because a log is untrusted and `fix` may hold a command. Any
  /// other placeholder stays in braces, and the report describes it instead.
  package func filled(with values: [(name: String, text: String)]) -> Rule {
    var rule = self
    for (name, text) in values where name != "compose-file" {
      guard name != "service" || reporter != nil else { continue }
      let placeholder = "{\(name)}"
      let word = String(text.drop(while: Self.isQuote).prefix { !Self.isQuote($0) })
      guard word.count + 2 >= text.count, Self.isPlain(word) else { continue }
      rule.title = rule.title.replacing(placeholder, with: word)
      rule.meaning = rule.meaning?.replacing(placeholder, with: word)
      rule.fix = rule.fix.map { fix in Self.advice(fix, with: word, for: placeholder) }
      rule.check = rule.check.map { check in Self.advice(check, with: word, for: placeholder) }
    }
    return rule
  }

  /// The rule without the sentences of its fix whose command the failed step has just run.
  func omittingCommands(of step: String) -> Rule {
    let words = Set(step.split(whereSeparator: \.isWhitespace))
    let kept = (fix ?? "").split(separator: ". ").filter { sentence in
      let parts = sentence.split(separator: "`", omittingEmptySubsequences: false)
      // A command of two words, such as `npm install`, may be meant for the user's own machine.
      let commands = parts.indices.filter { index in index % 2 == 1 }
        .map { index in parts[index].split(separator: " ") }.filter { command in command.count > 2 }
      return commands.isEmpty || !commands.allSatisfy(words.isSuperset)
    }
    var rule = self
    rule.fix = kept.isEmpty ? nil : kept.joined(separator: ". ")
    return rule
  }

  /// Its title; nil if it has none, or if a placeholder in it has no value.
  package var completeTitle: String? { title.isEmpty || title.contains("{") ? nil : title }

  /// Its meaning, with capitals for the placeholders that have no value.
  package var explanation: String? {
    match.flatMap(\.names).reduce(meaning) { text, name in
      text?.replacing("{\(name)}", with: name.uppercased())
    }
  }

  /// Its advice as the values of a finding, from which the diagnosis reads it.
  package var adviceValues: [String: [String]] {
    guard hasAdvice else { return [:] }
    let values: [String: String?] = [
      "fix": fix, "usual-fix": isFixUsual ? "yes" : nil, "rule-check": check,
      "rule-procedure": fix == nil ? nil : procedure,
      "rule-title": role == .signature ? nil : completeTitle,
      "rule-source": String(id.prefix { character in character != ":" }),
    ]
    return values.compactMapValues { value in value.map { text in [text] } }
  }

  func excludes(_ line: FoldedText) -> Bool {
    unless.contains { template in template.looseMatch(in: line) != nil }
  }

  /// A finding of this signature with its advice among the values, and any meaning as the title.
  func advising(_ finding: Finding) -> Finding {
    guard meaning != nil || hasAdvice else { return finding }
    // Of several values, none is known to be the one that the fix needs.
    let single = finding.values.filter { $0.value.count == 1 }.map { ($0.key, $0.value[0]) }
    let rule = filled(with: single.sorted { $0 < $1 })
    var finding = finding
    let headline = finding.values.sorted { $0.key < $1.key }.reduce(rule.meaning ?? title) {
      $0.replacing("{\($1.key)}", with: $1.value.prefix(3).joined(separator: ", "))
    }
    finding.title = headline.hasSuffix(".") ? String(headline.dropLast()) : headline
    finding.values["fix"] = nil
    finding.values.merge(rule.adviceValues) { _, advice in advice }
    finding.values["raises"] = rule.settingToRaise.map { [$0] }
    return finding
  }

  /// Between backquotes is a command, where a leading dash would make an option.
  private static func advice(_ text: String, with word: String, for placeholder: String) -> String {
    let parts = text.split(separator: "`", omittingEmptySubsequences: false).map(String.init)
    return parts.enumerated().map { index, part in
      index % 2 == 1 && word.hasPrefix("-") ? part : part.replacing(placeholder, with: word)
    }.joined(separator: "`")
  }

  private static func isQuote(_ character: Character) -> Bool {
    character == "'" || character == "\""
  }

  /// Whether a value is safe in a command: `shop.test:80`, but not `$(id)`.
  private static func isPlain(_ word: String) -> Bool {
    (1...120).contains(word.utf8.count)
      && word.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || "._-:/@+".contains($0)) }
  }
}
