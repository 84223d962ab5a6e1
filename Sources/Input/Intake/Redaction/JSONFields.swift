import Basics
package import JSON
package import Redaction

/// The values of a JSON document with their keys, as the redactor takes them.
package struct JSONFields {
  private let document: JSONDocument
  private(set) var values: KeyedValues = KeyedValues()
  /// The node of each value.
  private var nodes: [JSONDocument.Node] = []
  /// The end of the last token in the source.
  private var position: Int = 0

  /// A larger document holds data, in which `key` and `value` are ordinary names.
  private static let maxSettingsBytes: Int = 32 << 10
  private static let maxFieldNameBytes: Int = 32

  package init(_ document: JSONDocument) {
    self.document = document
    let isSettings =
      document.source.first != UInt8(ascii: "[") && document.source.count <= Self.maxSettingsBytes
    for root in document.roots { add(root, isSettings: isSettings) }
  }

  /// Redacts the values, and then writes the document.
  package func redacted(by redactor: inout Redactor) -> [UInt8] {
    let changes = zip(nodes, redactor.redact(values)).compactMap { node, shown in
      shown.map { bytes in (node: node, text: String(decoding: bytes, as: UTF8.self)) }
    }
    return document.serialized(replacing: changes)
  }

  /// The bytes of the source that spell a secret or a placeholder, in order.
  func hiddenRanges(by redactor: Redactor) -> [Range<Int>] {
    zip(nodes, redactor.hiddenRanges(in: values)).flatMap { node, parts in
      parts.map(node.sourceRange(of:))
    }
  }

  private mutating func add(
    _ node: JSONDocument.Node, named name: [UInt8] = [], in parent: [UInt8] = [], isSettings: Bool
  ) {
    begin(node)
    switch node.content {
    case .string(let bytes):
      let isSecret = isSettings && SecretNames.kind(ofKey: name[...], in: parent[...]) != nil
      values.add(string: bytes, isSecret: isSecret)
      nodes.append(node)
    case .number where !name.isEmpty:
      values.add(number: Array(document.source[node.range]))
      nodes.append(node)
    case .number, .literal: values.add(context: document.source[node.range])
    case .array(let items):
      values.add(context: "[".utf8)
      for (index, item) in items.enumerated() {
        if index > 0 { values.add(context: ",".utf8) }
        add(item, isSettings: isSettings)
      }
      values.add(context: "]".utf8)
    case .object(let members):
      values.add(context: "{".utf8)
      for (index, member) in members.enumerated() {
        if index > 0 { values.add(context: ",".utf8) }
        add(key: member.key)
        add(member.value, named: member.key.bytes ?? [], in: name, isSettings: isSettings)
      }
      values.add(context: "}".utf8)
    }
  }

  /// A plain name is never replaced; any other key may be data, such as an address.
  private mutating func add(key: JSONDocument.Node) {
    begin(key)
    let bytes = key.bytes ?? []
    if bytes.count <= Self.maxFieldNameBytes,
      bytes.allSatisfy({ byte in byte.isLetter || byte == UInt8(ascii: "_") })
    {
      values.add(context: "\"".utf8)
      values.add(context: bytes)
      values.add(context: "\"".utf8)
    } else {
      values.add(key: bytes)
      nodes.append(key)
    }
    values.add(context: ":".utf8)
  }

  /// Keeps the line break before a value, since a mere cue such as `token` counts only on its line.
  private mutating func begin(_ node: JSONDocument.Node) {
    if document.source[position..<node.range.lowerBound].contains(0x0a) {
      values.add(context: "\n".utf8)
    }
    position = node.range.lowerBound
  }
}
