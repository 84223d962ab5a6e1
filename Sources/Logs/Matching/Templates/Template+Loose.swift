import Basics
import LogStream

/// Where a loose template matches a line.
package struct LooseMatch {
  /// From its first literal to its last.
  package var range: Range<Int>
  /// What the named placeholders took, in their order.
  package var values: [(name: String, text: String)]
}

/// Loose templates are written for the messages of many programs and versions.
///
/// Case does not matter, and `-`, `_` and a blank are the same. Placeholders without a kind are limited:
/// one at either end takes one word, and any other at most 400 bytes. A name in capitals takes only
/// capitals. A final dot ends the sentence, so `for: {host}.` takes all of `10.0.0.5`.
extension Template {
  private static let maxValueLength = 400

  /// How many letters and digits its literals have: the more, the surer a match is.
  package var letterCount: Int { literals.joined().count { $0.isLetter || $0.isDigit } }

  /// Whether it has a `{cause}`, so that its words only lead up to the reason.
  package var leavesReason: Bool { placeholders.contains { $0.name == "cause" } }

  /// The literals of a loose template, without preparing its search; none if it has a mistake.
  package static func looseLiterals(of text: String) -> [[UInt8]] {
    var reader = TemplateReader(text, isFolding: true)
    return (try? reader.read()) == nil ? [] : reader.literals
  }

  /// The first match of a template that was made with `isLoose`.
  package func looseMatch(in text: FoldedText) -> LooseMatch? {
    let found = text.original.withUnsafeBytes { original in
      text.folded.withUnsafeBytes { folded in
        TemplateSearch.with(self, in: ByteText(original), folded: ByteText(folded)) { search in
          search.firstMatch().map { TemplateMatch(range: $0, captures: Array(search.captures)) }
        }
      }
    }
    guard let found else { return nil }
    var match = LooseMatch(range: found.range, values: [])
    for (index, placeholder) in placeholders.enumerated() {
      var range = found.captures[index]
      let isOpenEnd = index == placeholders.count - 1 && !isAnchoredAtEnd
      if placeholder.kind != .any {
        // Its kind has bounded it.
      } else if index == 0, literals[0].isEmpty, !isAnchoredAtStart {
        match.range = range.upperBound..<match.range.upperBound
        range = text.word(before: range.upperBound)
      } else if isOpenEnd, literals[index + 1].isEmpty {
        match.range = match.range.lowerBound..<range.lowerBound
        range = text.word(from: range.lowerBound)
      } else {
        if isOpenEnd, literals[index + 1] == [UInt8(ascii: ".")] {
          range = range.lowerBound..<text.fullStop(from: range.upperBound)
          match.range = match.range.lowerBound..<(range.upperBound + 1)
        }
        guard range.count <= Self.maxValueLength else { return nil }
      }
      if !placeholder.name.isEmpty { match.values.append((placeholder.name, text.text(range))) }
    }
    return match.values.allSatisfy { Self.fits($0.text, $0.name) } ? match : nil
  }

  private static func fits(_ text: String, _ name: String) -> Bool {
    guard name.allSatisfy({ $0.isUppercase || $0 == "_" }) else { return true }
    return text.contains(where: \.isUppercase)
      && text.allSatisfy { $0.isUppercase || $0.isNumber || "_$".contains($0) }
  }
}

extension FoldedText {
  /// The dot that ends the sentence, from a first dot on, skipping those in hosts, versions and paths.
  ///
  /// Falls back to the last dot where the line was cut off before the end of the sentence.
  fileprivate func fullStop(from firstDot: Int) -> Int {
    let dots = folded.indices.dropFirst(firstDot).filter { folded[$0] == UInt8(ascii: ".") }
    return dots.first { index in
      guard index + 1 < folded.count else { return true }
      let next = folded[index + 1]
      return !next.isLetter && !next.isDigit && !"/.".utf8.contains(next)
    } ?? dots.last ?? firstDot
  }

  /// The word that ends before an index.
  fileprivate func word(before end: Int) -> Range<Int> {
    var last = end
    while last > 0, !isWord(at: last - 1) { last -= 1 }
    var first = last
    while first > 0, isWord(at: first - 1) { first -= 1 }
    return first..<last
  }

  /// The word that begins at or behind an index.
  fileprivate func word(from start: Int) -> Range<Int> {
    var first = start
    while first < original.count, !isWord(at: first) { first += 1 }
    var last = first
    while last < original.count, isWord(at: last) { last += 1 }
    return first..<last
  }

  private func isWord(at index: Int) -> Bool {
    !original[index].isBlank && !"\"'`,;()[]{}<>".utf8.contains(original[index])
      || original.withUnsafeBytes { bytes in ByteText(bytes).isBracketOfAddressName(at: index) }
  }
}
