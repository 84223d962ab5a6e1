import BuiltInPatterns
package import LogStream
import Matching
import YAML

/// Translates the messages of `Patterns/tables/translations.yaml` into English, for the rules.
///
/// `open /data/x: Keine Berechtigung` becomes `open /data/x: Permission denied`.
struct TranslatedLines: LineRewriter {
  func take(_ line: ByteText, _ number: Int, to output: RewrittenLines) {
    SavedForm.english(line).withUnsafeBytes { output.add(ByteText($0), from: number) }
  }

  /// Whether one of the messages stands in a text.
  static func isNeeded(for text: ByteText) -> Bool {
    !Translations.table(text).matches(in: text).isEmpty
  }
}

extension SavedForm {
  /// A text with its known messages in English.
  package static func english(_ text: ByteText) -> [UInt8] {
    var bytes = text.withBytes { Array($0) }
    for (range, english) in Translations.table(text).matches(in: text).reversed() {
      bytes.replaceSubrange(range, with: english)
    }
    return bytes
  }
}

/// Foreign messages, each with the English one that has the same placeholders.
private struct Translations: Sendable {
  private var pairs: [(foreign: Template, english: Template)] = []
  private let scanner: LiteralScanner

  private static let plain = Translations(quote: "\"")
  private static let withinJSON = Translations(quote: "\\\"")
  private static let maxMessageLength = 1024

  /// The table for a text: quotes are escaped where a JSON object begins near its start.
  static func table(_ text: ByteText) -> Translations {
    text.firstIndex(of: "{\"").map { $0 < 300 } ?? false ? withinJSON : plain
  }

  private init(quote: String) {
    func templates(_ node: YAMLNode?) -> [Template] {
      (node?.texts ?? []).compactMap {
        try? Template(quote == "\"" ? $0 : $0.replacing("\"", with: quote))
      }
    }
    for row in BuiltInPatterns.table("translations") {
      guard let english = templates(row["en"]).first else { continue }
      pairs += row.entries.dropFirst().flatMap { templates($0.value) }.map { ($0, english) }
    }
    // Of two messages that begin alike, the longer one is tried first.
    pairs.sort { $0.foreign.literals[0].count > $1.foreign.literals[0].count }
    scanner = LiteralScanner(pairs.map { $0.foreign.literals[0] })
  }

  /// The messages in a text, from left to right, each with its English form.
  func matches(in text: ByteText) -> [(range: Range<Int>, english: [UInt8])] {
    var hits: [(offset: Int, pair: Int)] = []
    text.withBytes { scanner.scan($0) { hits.append(($0.offset, $0.literal)) } }
    var result: [(range: Range<Int>, english: [UInt8])] = []
    for (offset, index) in hits.sorted(by: <) where offset >= result.last?.range.upperBound ?? 0 {
      let (foreign, english) = pairs[index]
      let rest = text[offset..<min(text.count, offset + Self.maxMessageLength)]
      guard let match = foreign.firstMatch(in: rest), match.range.lowerBound == 0 else { continue }
      var bytes = english.literals[0]
      for (placeholder, literal) in zip(english.placeholders, english.literals.dropFirst()) {
        if let index = foreign.placeholders.firstIndex(of: placeholder) {
          rest[match.captures[index]].withBytes { bytes += $0 }
        }
        bytes += literal
      }
      result.append((offset..<(offset + match.range.upperBound), bytes))
    }
    return result
  }
}
