import Matching

/// Finds the rules without an id that may match one of the few lines that were kept.
final class MessageTable: Sendable {
  private let scanner: LiteralScanner
  /// By the index of the literal in `scanner`.
  private let templates: [(rule: Int, template: Int)]

  init(_ rules: [MessageRule]) {
    var (literals, templates): ([[UInt8]], [(rule: Int, template: Int)]) = ([], [])
    for (number, rule) in rules.enumerated() {
      for (index, literal) in rule.literals.enumerated() {
        literals.append(literal.bytes)
        templates.append((number, index))
      }
    }
    (scanner, self.templates) = (LiteralScanner(literals), templates)
  }

  /// The indices of the rules and of their templates, in the order of the rules.
  func candidates(in text: FoldedText) -> [(rule: Int, template: Int)] {
    var found = Set<Int>()
    text.folded.withUnsafeBytes { bytes in
      scanner.scan(bytes) { hit in found.insert(hit.literal) }
    }
    return found.sorted().map { literal in templates[literal] }
  }
}
