package import YAML

/// Something that a cause file refers to and that must exist elsewhere.
package struct CauseReference: Equatable, Sendable {
  package enum Kind: Sendable {
    /// The id of a finding, or `prefix/*`.
    case finding
    /// The id of a finding or of a cause.
    case consequence
    /// A `{name}` in a text, or the list of a `for-each`.
    case name
  }

  package var kind: Kind
  package var text: String
  /// The 1-based line on which the value with the reference begins.
  package var line: Int

  /// All references of a parsed cause file.
  package static func all(in root: YAMLNode) -> [CauseReference] { all(in: root, key: "") }

  /// The keys whose values are ids of findings.
  private static let findingKeys: Set<String> = [
    "finding", "requires", "refuted-by", "over-when", "risk-when", "when", "unless", "ruled-out-by",
    "apply-fixes-of", "evidence",
  ]

  private static func all(in node: YAMLNode, key: String) -> [CauseReference] {
    guard key != "source", !node.isNull else { return [] }
    guard let text = node.text else {
      return node.items.flatMap { all(in: $0, key: key) }
        + node.entries.flatMap { entry in
          // The keys of `set` are paths of settings, which may hold names.
          key == "set"
            ? all(in: entry.key, key: "") + all(in: entry.value, key: "")
            : all(in: entry.value, key: entry.key.text ?? "")
        }
    }
    func reference(_ kind: Kind, _ text: String) -> CauseReference {
      CauseReference(kind: kind, text: text, line: node.line)
    }
    if findingKeys.contains(key) { return [reference(.finding, text)] }
    if key == "explains" || key == "leads-to" {
      return text == CauseFile.stoppedService ? [] : [reference(.consequence, text)]
    }
    return (key == "for-each" ? [text] : StepText(text).names).map { name in
      // `{finding/id:value}`; the program of `{run:/bin/sh}` may have slashes, too.
      let id = name.prefix { $0 != ":" }
      return id.contains("/") ? reference(.finding, String(id)) : reference(.name, name)
    }
  }
}
