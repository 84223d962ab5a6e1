import JSON
package import Redaction
import YAML

/// The structure of a file, as far as redaction has to keep it.
package enum FileSyntax {
  case json(JSONFields)
  /// YAML or source code, which is redacted in place.
  case scalars(ScalarRanges)

  /// Nil unless the file is named like source code, or is valid JSON, JSON Lines or YAML.
  package init?(file path: String, _ bytes: [UInt8]) {
    let ending = path.split(separator: ".").last
    switch ending {
    case "json", "jsonl":
      guard let document = JSONDocument(bytes), ending == "jsonl" || document.roots.count == 1
      else { return nil }
      self = .json(JSONFields(document))
    case "yaml", "yml":
      guard let stream = try? YAMLStream(bytes, dialect: .lenient) else { return nil }
      self = .scalars(
        ScalarRanges(
          stream.documents.flatMap(Self.ranges) + stream.comments.map(\.range),
          secrets: stream.documents.flatMap { node in Self.secrets(in: node) }))
    default:
      guard let language = SourceLanguage(file: path) else { return nil }
      self = .scalars(ScalarRanges(source: bytes, language: language))
    }
  }

  /// The values that only their key path marks as secrets, such as `Jwt.Key`.
  private static func secrets(in node: YAMLNode, named name: String = "") -> [Range<Int>] {
    guard node.alias == nil else { return [] }
    let inEntries = node.entries.flatMap { entry -> [Range<Int>] in
      let key = entry.key.text ?? ""
      guard entry.value.text != nil else { return secrets(in: entry.value, named: key) }
      let kind = SecretNames.kind(ofKey: ArraySlice(key.utf8), in: ArraySlice(name.utf8))
      return kind == nil ? [] : ranges(in: entry.value)
    }
    return inEntries + node.items.flatMap { item in secrets(in: item) }
  }

  private static func ranges(in node: YAMLNode) -> [Range<Int>] {
    guard node.alias == nil else { return [] }
    guard case .scalar(_, let style) = node.content else {
      return (node.items + node.entries.flatMap { [$0.key, $0.value] }).flatMap(ranges)
    }
    let isQuoted = style == .singleQuoted || style == .doubleQuoted
    return [isQuoted ? node.range.dropFirst().dropLast() : node.range]
  }
}
