package import LogStream

/// Literal text with placeholders that a line of a log is compared with.
///
/// A template is `literal (placeholder literal)*`, where only the first and the last literal may be
/// empty. It is searched anywhere in a text unless it is anchored, and matches within one line.
///
/// A class, so that the hot path shares it and copies none of its lists. Two are equal when they
/// were written alike.
package final class Template: Hashable, Sendable {
  /// One `{name:kind}`.
  package struct Placeholder: Hashable, Sendable {
    /// Empty when the text is not kept.
    package var name: String
    package var kind: PlaceholderKind
  }

  /// The template as it was written.
  package let text: String
  /// The literals around the placeholders, one more than those.
  package let literals: [[UInt8]]
  package let placeholders: [Placeholder]
  /// Whether it begins where a line begins.
  package let isAnchoredAtStart: Bool
  /// Whether it ends where a line ends.
  package let isAnchoredAtEnd: Bool
  /// Whether none of its placeholders has a name.
  package let keepsNothing: Bool
  let steps: TemplateSteps

  /// The most placeholders of one template.
  package static let maxPlaceholders = 24

  /// Reads a template; see `Patterns/README.md` for the syntax.
  ///
  /// A loose one has folded literals, and is searched with `looseMatch`.
  package init(_ text: String, isLoose: Bool = false) throws(TemplateError) {
    var reader = TemplateReader(text, isFolding: isLoose)
    try reader.read()
    self.text = text
    literals = reader.literals
    placeholders = reader.placeholders
    isAnchoredAtStart = reader.isAnchoredAtStart
    isAnchoredAtEnd = reader.isAnchoredAtEnd
    keepsNothing = placeholders.allSatisfy { $0.name.isEmpty }
    steps = TemplateSteps(literals, placeholders)
  }

  package static func == (left: Template, right: Template) -> Bool { left.text == right.text }

  package func hash(into hasher: inout Hasher) { hasher.combine(text) }

  /// The names under which it keeps text, in order.
  package var names: [String] {
    placeholders.map(\.name).filter { !$0.isEmpty }
  }

  /// Its longest literal, the first of several: what a line must hold for it to match.
  package var longestLiteral: [UInt8] { Self.longest(of: literals) }

  package static func longest(of literals: [[UInt8]]) -> [UInt8] {
    literals.indices.max { literals[$0].count < literals[$1].count }.map { literals[$0] } ?? []
  }

  /// The first match in a text; the leftmost start wins, then the shortest placeholders.
  ///
  /// - Complexity: Linear in the length of the text for a given template.
  package func firstMatch(in text: ByteText) -> TemplateMatch? {
    var captures: [Range<Int>] = []
    return firstMatch(in: text) { captures.append($1) }.map {
      TemplateMatch(range: $0, captures: captures)
    }
  }

  /// The range of the first match; `capture` gets the index and the range of each placeholder.
  package func firstMatch(in text: ByteText, capture: (Int, Range<Int>) -> Void) -> Range<Int>? {
    TemplateSearch.with(self, in: text) { search in
      guard let range = search.firstMatch() else { return nil }
      for index in search.captures.indices { capture(index, search.captures[index]) }
      return range
    }
  }

  /// Whether it is found in a text.
  package func isFound(in text: ByteText) -> Bool {
    TemplateSearch.with(self, in: text) { $0.firstMatch() != nil }
  }
}

/// Where a template matches a text; ranges are 0-based bytes of that text.
package struct TemplateMatch: Equatable, Sendable {
  package var range: Range<Int>
  /// One range per placeholder, in the order of the template.
  package var captures: [Range<Int>]
}
