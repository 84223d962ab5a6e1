package import Matching
import YAML

/// Finds the rules with a role whose templates stand in a line, without trying each of thousands.
package struct MessageIndex: Sendable {
  /// One template that matches a line.
  package struct Hit {
    package var rule: Rule
    package var template: Template
    package var match: LooseMatch
  }

  package let rules: [Rule]
  /// All templates, each with the index of its rule.
  private let entries: [(rule: Int, template: Template)]
  private let scanner: Lazy<LiteralScanner>

  init(_ rules: [Rule]) {
    self.rules = rules
    entries = rules.indices.flatMap { index in rules[index].match.map { (index, $0) } }
    scanner = Lazy { [entries] in LiteralScanner(entries.map(\.template.longestLiteral)) }
  }

  /// The hits in the order of the rules.
  package func hits(in text: FoldedText) -> [Hit] {
    var candidates: Set<Int> = []
    text.folded.withUnsafeBytes { scanner.value.scan($0) { candidates.insert($0.literal) } }
    return candidates.sorted().compactMap { index in
      let (rule, template) = entries[index]
      return template.looseMatch(in: text).map {
        Hit(rule: rules[rule], template: template, match: $0)
      }
    }
  }

  /// The rules that match a line.
  package func rules(matching line: String) -> [Rule] { hits(in: FoldedText(line)).map(\.rule) }
}
