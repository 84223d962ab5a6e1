import Findings
package import LogStream
package import Matching
import YAML

/// Tells by the hits of a scanner whether a line is worth keeping.
///
/// Its literals are the words of `KeywordFilter`, and a part of each known message that these would miss,
/// such as `database is locked`. The whole of a template is compared later, for kept lines.
package final class KnownPhrases: Sendable {
  /// The hits of `literals` in a text that was searched already.
  package struct Search {
    let text: ByteText
    let hits: [LiteralScanner.Hit]

    package init(of text: ByteText, hits: [LiteralScanner.Hit]) {
      (self.text, self.hits) = (text, hits)
    }
  }

  /// What a folding scanner has to look for: the keywords, then the phrases.
  package let literals: [[UInt8]]
  private let meanings: [(mark: KeywordFilter.Mark, length: Int, isKeyword: Bool)]
  /// For a text that nobody has searched.
  private let scanner: Lazy<LiteralScanner>

  /// Shorter parts stand in too many lines.
  static let shortest = 8

  /// For text that is classified without pattern files.
  package static let none = KnownPhrases(.empty)

  package init(_ library: RuleLibrary) {
    var all = KeywordFilter.marked
    for (var template, wanted) in library.markedTemplates {
      template.withUTF8 { template in
        var part = UnsafeRawBufferPointer(start: nil, count: 0)
        let isMarked = Self.hasPart(UnsafeRawBufferPointer(template)) { next in
          if next.count > part.count { part = next }
          return KeywordFilter.found(in: next) == wanted
        }
        guard !isMarked, part.count >= Self.shortest else { return }
        all.append((Array(part), wanted))
      }
    }
    literals = all.map(\.literal)
    meanings = all.enumerated().map { ($1.mark, $1.literal.count, $0 < KeywordFilter.marked.count) }
    scanner = Lazy { [literals] in LiteralScanner(literals, isFolding: true) }
  }

  /// The literals without the keywords.
  package var phrases: ArraySlice<[UInt8]> { literals.dropFirst(KeywordFilter.marked.count) }

  /// What a text may tell; it is searched unless it is a part of what `search` covers.
  package func mark(in text: UnsafeRawBufferPointer, _ search: Search?) -> KeywordFilter.Mark? {
    guard let search, let range = search.text.range(of: ByteText(text)) else {
      var hits: [LiteralScanner.Hit] = []
      scanner.value.scan(text) { hits.append($0) }
      return mark(in: text, Search(of: ByteText(text), hits: hits))
    }
    guard !search.hits.isEmpty else { return nil }
    // Only the start of a text counts, but a long stack trace names its failure at the end.
    if text.count > KeywordFilter.maxBytes, ByteText(text).firstIndex(of: 0x0A) != nil,
      mark(in: range.suffix(KeywordFilter.maxBytes), search.hits) == .failure
    {
      return .failure
    }
    return mark(in: range.prefix(KeywordFilter.maxBytes), search.hits)
  }

  private func mark(in range: Range<Int>, _ hits: [LiteralScanner.Hit]) -> KeywordFilter.Mark? {
    var general: KeywordFilter.Mark?
    var longestPhrase = 0..<0
    for hit in hits where contains(hit, in: range) {
      let (mark, length, isKeyword) = meanings[hit.literal]
      if isKeyword {
        general = max(general ?? mark, mark)
      } else if mark == .failure {
        return .failure
      } else if (length, longestPhrase.lowerBound) > (longestPhrase.count, hit.offset) {
        longestPhrase = hit.offset..<(hit.offset + length)
      }
    }
    guard !longestPhrase.isEmpty else { return general }
    guard general == .failure else { return general ?? .activity }
    // `Waiting for connections` is a ready line, unless the rest of it speaks of a failure.
    let failsElsewhere = hits.contains { hit in
      let (mark, length, _) = meanings[hit.literal]
      return mark == .failure && contains(hit, in: range)
        && !longestPhrase.overlaps(hit.offset..<(hit.offset + length))
    }
    return failsElsewhere ? .failure : .activity
  }

  private func contains(_ hit: LiteralScanner.Hit, in range: Range<Int>) -> Bool {
    hit.offset >= range.lowerBound && hit.offset + meanings[hit.literal].length <= range.upperBound
  }

  /// Looks at the stretches outside the placeholders that JSON does not escape.
  private static func hasPart(
    _ template: UnsafeRawBufferPointer, where isWanted: (UnsafeRawBufferPointer) -> Bool
  ) -> Bool {
    var start = 0
    var isPlaceholder = false
    for at in template.indices {
      let sign = Unicode.Scalar(template[at])
      switch sign {
      case "{", "}", "\"", "\\", "<", ">", "&":
        if !isPlaceholder, isWanted(.init(rebasing: template[start..<at])) { return true }
        // The second brace of `{{` takes the first back.
        (isPlaceholder, start) = (sign == "{" && !isPlaceholder, at + 1)
      default: break
      }
    }
    return isWanted(.init(rebasing: template[start...]))
  }
}

extension RuleLibrary {
  /// The templates whose lines are to be kept, each with the mark that such a line needs.
  fileprivate var markedTemplates: [(text: String, mark: KeywordFilter.Mark)] {
    messages.rules.flatMap { rule -> [(String, KeywordFilter.Mark)] in
      // `Listening on 127.0.0.1` is classified among the ready lines.
      let isFailure =
        rule.role == .givenUp || rule.role == .failure && rule.failureClass != .listensElsewhere
      guard isFailure || rule.role == .ready else { return [] }
      return rule.match.map { ($0.text, isFailure ? .failure : .ready) }
    }
  }
}
