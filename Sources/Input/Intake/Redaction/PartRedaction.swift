import JSON
package import Redaction

/// Redacts every string in a part file's JSON, except the names and paths used for merging.
///
/// Pseudonyms are unnumbered (`<password>`), because each part would number them differently.
package struct PartRedaction {
  private var redactor = Redactor(isNumbered: false)

  package init(_ intake: EvidenceIntake? = nil, parts: [LogPart] = []) {
    intake?.learn(into: &redactor)
    for part in parts { redactor.learn(logged: part.secrets.all) }
  }

  package init(_ redactor: Redactor) { self.redactor = redactor }

  /// Returns the redacted JSON; a first pass learns passwords that other strings repeat unlabelled.
  package mutating func redacted(_ json: [UInt8]) -> [UInt8] {
    let texts = Self.texts(in: json).filter { !Self.kept.contains($0.key) }
    for text in texts { _ = redactor.redact(text.value, named: text.name) }
    return json.replacing(
      ranges: texts.compactMap { text in
        let shown = redactor.redact(text.value, named: text.name)
        guard shown != text.value else { return nil }
        return (text.range, JSONValue.string(shown).line)
      })
  }

  /// Keys whose values are names, paths and words of the program.
  private static let kept: Set<String> = [
    "path", "paths", "source", "sources", "service", "container", "name", "id", "ids", "signatures",
    "products", "stated", "severity", "patterns", "format", "formats", "level", "levels",
    "versions",
  ]

  /// A stored text.
  private struct Text {
    let range: Range<Int>
    let value: String
    /// The key of the text, or of its list.
    let key: String
    /// What may mark it as a secret: the key, or the `name` before a `value`.
    let name: String
  }

  /// The texts of a compact document, in order.
  private static func texts(in json: [UInt8]) -> [Text] {
    var (texts, key): ([Text], String) = ([], "")
    for range in JSONTexts.literals(in: json) {
      let string = JSONValue(json[range])?.string ?? ""
      guard json.has(":", at: range.upperBound) else {
        let label = key == "value" && texts.last?.key == "name" ? texts.last?.value : nil
        texts.append(Text(range: range, value: string, key: key, name: label ?? key))
        continue
      }
      key = string
    }
    return texts
  }
}
