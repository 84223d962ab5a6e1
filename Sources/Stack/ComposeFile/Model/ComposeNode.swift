import YAML

/// One node of the resolved project tree: merge keys, variables, includes, `extends` and overrides
/// are applied; every node knows where it was written.
package struct ComposeNode: Sendable {
  /// One key with its value; the value's origin is the location of the key.
  package struct Entry: Sendable {
    package var key: String
    package var value: ComposeNode
  }

  /// What a node is; a scalar holds its text after interpolation.
  package indirect enum Content: Sendable {
    case null
    case scalar(String)
    case list([ComposeNode])
    case map([Entry])
  }

  /// A collection of a file that contributes entries to this node, itself or through `<<`.
  package struct Source: Hashable, Sendable {
    package var file: String
    /// The first byte of the collection in the file.
    package var offset: Int
    /// The anchor through which it is reached; nil when it is written in place.
    package var anchor: String?
  }

  package var content: Content
  package var origin: SettingOrigin
  /// The text of a scalar before interpolation, when interpolation changed it.
  package var written: String?
  /// Whether a scalar was written in quotes or as a block; a plain `1` is a number, a quoted one is not.
  package var isQuoted = false
  /// Whether it was written as `- NAME=value`.
  package var isAssignment = false
  /// The variables that interpolation looked up in this scalar.
  package var variables: [VariableUse] = []
  /// The collections that a collection was merged from, highest precedence first.
  package var sources: [Source] = []
  /// A local tag such as `!reset`; nil when none was written.
  package var tag: String?
}

extension ComposeNode {
  /// The text of a scalar after interpolation; nil for null and collections.
  package var text: String? {
    if case .scalar(let text) = content { text } else { nil }
  }

  /// The type of an unquoted scalar; nil for a string or an interpolated value.
  var plain: ValueShape.Plain? {
    guard case .scalar(let text) = content, !isQuoted, written == nil, tag == nil else {
      return nil
    }
    switch YAMLSchema.compose.value(of: text) {
    case .bool: return .flag
    case .integer, .float: return .number
    case .null: return .null
    case .string: return nil
    }
  }

  package var isNull: Bool {
    if case .null = content { true } else { false }
  }

  var isMap: Bool {
    if case .map = content { true } else { false }
  }

  /// The items of a list; empty for anything else.
  package var items: [ComposeNode] {
    if case .list(let items) = content { items } else { [] }
  }

  /// The entries of a map in the order of the file; empty for anything else.
  package var entries: [Entry] {
    if case .map(let entries) = content { entries } else { [] }
  }

  /// The value of a key of a map; nil when there is none.
  package subscript(key: String) -> ComposeNode? {
    entries.last { $0.key == key }?.value
  }

  /// The value below a path of keys; nil when a part is missing.
  package subscript(path path: [String]) -> ComposeNode? {
    path.reduce(self as ComposeNode?) { node, key in node?[key] }
  }

  /// A scalar as one item, a list of scalars as its items; for settings that take both forms.
  package var texts: [Sourced<String>] {
    if let text { return [Sourced(text, origin)] }
    return items.compactMap { item in item.text.map { Sourced($0, item.origin) } }
  }
}

extension ComposeNode {
  /// A copy with other content and the same origin.
  func with(_ content: Content) -> ComposeNode {
    var node = self
    node.content = content
    return node
  }

  /// A map with each value transformed; any other node as it is.
  func mapEntries(_ transform: (Entry) -> ComposeNode) -> ComposeNode {
    isMap ? with(.map(entries.map { Entry(key: $0.key, value: transform($0)) })) : self
  }

  /// A map with the value of one key transformed; any other node as it is.
  func updating(_ key: String, _ transform: (ComposeNode) -> ComposeNode) -> ComposeNode {
    mapEntries { $0.key == key ? transform($0.value) : $0.value }
  }
}
