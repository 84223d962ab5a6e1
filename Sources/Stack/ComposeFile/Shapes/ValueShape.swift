/// The schema of a value in a compose file.
///
/// `Patterns/tables/compose-schema.yaml` has that of a whole file.
package indirect enum ValueShape: Sendable {
  /// A text. A plain `80`, `true` or `1.5` is none; in quotes it is one.
  case text
  /// A text or something that is written without quotes.
  case scalar(Set<Plain>)
  /// One of a few words.
  case word(Set<String>)
  /// A text, or a plain value, that must look like something.
  case form(TextForm)
  case null
  case list(ValueShape)
  /// Keys that the author chooses.
  case map(ValueShape)
  /// Keys that compose knows, and some of them that must be there.
  case keys([String: ValueShape], needed: [String] = [])
  case either([ValueShape])
  case anything

  /// What an unquoted scalar can be other than a text.
  package enum Plain: Sendable {
    case number, flag, null
  }
}

extension ValueShape {
  /// A description for messages.
  var phrase: String {
    switch self {
    case .text: "a text"
    case .scalar(let plain):
      plain.contains(.number) ? "a number or a text" : "true, false or a text"
    case .word(let words): "one of " + words.sorted().joined(separator: ", ")
    case .form(let form): form.phrase
    case .null: "nothing"
    case .list: "a list"
    case .map, .keys: "a map of keys and values"
    case .either(let shapes):
      shapes.filter { if case .null = $0 { false } else { true } }.map(\.phrase)
        .joined(separator: " or ")
    case .anything: "anything"
    }
  }

  /// Whether a node has the right type, ignoring its children.
  func holds(_ node: ComposeNode) -> Bool {
    switch (self, node.content) {
    case (.anything, _), (.null, .null), (.list, .list), (.map, .map), (.keys, .map): true
    case (.text, .scalar), (.word, .scalar): node.plain == nil
    case (.scalar(let taken), .scalar): node.plain.map(taken.contains) ?? true
    case (.form(let form), .scalar): node.plain.map(form.plain.contains) ?? true
    case (.scalar(let taken), .null): taken.contains(.null)
    case (.either(let shapes), _): shapes.contains { $0.holds(node) }
    default: false
    }
  }
}
