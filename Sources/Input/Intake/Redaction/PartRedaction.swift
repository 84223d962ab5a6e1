import JSON
package import Redaction

/// Redacts every string in a part file's JSON, except the names and paths used for merging.
///
/// Pseudonyms are unnumbered (`<password>`), because each part would number them differently.
package struct PartRedaction {
  private var redactor = Redactor(isNumbered: false)

  /// For a scan.
  package init(_ intake: EvidenceIntake, parts: [LogPart]) {
    intake.learn(into: &redactor)
    for part in parts { redactor.learn(logged: part.secrets.all) }
  }

  /// For parts that become one.
  package init(hiding secrets: [PartSecrets]) { redactor.secretsOfParts = PartSecretIndex(secrets) }

  package init(_ redactor: Redactor) { self.redactor = redactor }

  /// The hashes of all secrets that it knows once it has read a part's JSON.
  func secrets(after json: [UInt8]) -> PartSecrets? {
    var redaction = self
    _ = redaction.redacted(json)
    return redaction.redactor.partSecrets
  }

  /// Returns the redacted JSON; a first pass learns passwords that other strings repeat unlabelled.
  package mutating func redacted(_ json: [UInt8]) -> [UInt8] {
    guard let document = JSONDocument(json) else { return redactor.redact(json) }
    let texts = document.roots.flatMap { root in Self.texts(in: root, key: "", name: "") }
    for text in texts { _ = redactor.redact(text.value, named: text.name) }
    return document.serialized(
      replacing: texts.compactMap { text in
        let shown = redactor.redact(text.value, named: text.name)
        return shown == text.value ? nil : (node: text.node, text: shown)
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
    let node: JSONDocument.Node
    let value: String
    /// What may mark it as a secret: its key, or the `name` beside a `value`.
    let name: String
  }

  /// The texts at or below a value that are not kept, in order; the items of a list have its key.
  private static func texts(in node: JSONDocument.Node, key: String, name: String) -> [Text] {
    switch node.content {
    case .string:
      return kept.contains(key) ? [] : [Text(node: node, value: node.string ?? "", name: name)]
    case .number, .literal: return []
    case .array(let items): return items.flatMap { item in texts(in: item, key: key, name: name) }
    case .object(let members):
      let label = members.first { member in member.key.string == "name" }?.value.string
      return members.flatMap { member -> [Text] in
        let key = member.key.string ?? ""
        return texts(in: member.value, key: key, name: key == "value" ? label ?? key : key)
      }
    }
  }
}
