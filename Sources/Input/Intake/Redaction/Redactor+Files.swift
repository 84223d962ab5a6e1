import Builds
import JSON
import LogStream
package import Redaction
import StackModel
import YAML

extension Redactor {
  /// Remembers the secrets of a settings file; of one that is a secret as a whole, every line.
  package mutating func learn(file path: String, _ bytes: [UInt8], isSecret: Bool) {
    for network in ContainerNetworks.all(inFile: path, bytes) { keep(network: network) }
    learn(bytes, within: ScalarRanges(file: path, bytes))
    // `ENV API_TOKEN value` has no sign between the name and the secret.
    for (name, value) in Dockerfile.isName(path) ? Dockerfile(bytes).assignments : [] {
      learn("\(name)=\"\(value)\"")
    }
    // A line of a configuration, such as `[client]`, also stands in other texts.
    guard isSecret, !ConfigurationFile.matches(path) else { return }
    for line in String(decoding: bytes, as: UTF8.self).split(whereSeparator: \.isNewline) {
      learn(secret: String(line))
    }
  }

  /// Remembers the secrets that the lines of a log label.
  package mutating func learn(log bytes: [UInt8]) {
    var pieces = TextPieces(MemorySource(bytes))
    while let piece = try? pieces.next() { learn(piece) }
  }

  /// Returns a file without its secrets; of JSON, YAML and code only literals and comments change.
  package mutating func redact(file path: String, _ bytes: [UInt8]) -> [UInt8] {
    if let scalars = ScalarRanges(file: path, bytes) { return redact(bytes, within: scalars) }
    var (pieces, result): (TextPieces, [UInt8]) = (TextPieces(MemorySource(bytes)), [])
    while let piece = try? pieces.next() { result += redact(piece) }
    return result
  }
}

extension ScalarRanges {
  /// Nil unless the file is named like source code, or is valid JSON, JSON lines or YAML.
  package init?(file path: String, _ bytes: [UInt8]) {
    switch path.split(separator: ".").last {
    case "json" where JSONValue.canRead(bytes),
      "jsonl" where bytes.split(separator: 0x0a).allSatisfy({ JSONValue.canRead($0) }):
      let strings = JSONTexts.literals(in: bytes).map { range in range.dropFirst().dropLast() }
      let isSettings = bytes.first != UInt8(ascii: "[") && bytes.count <= Self.maxSettingsBytes
      let tree = isSettings ? try? YAMLStream(bytes, dialect: .lenient) : nil
      let secrets = (tree?.documents ?? []).flatMap { node in Self.secrets(in: node) }
      self.init(strings, isJSON: true, secrets: secrets.filter(Set(strings).contains))
    case "yaml", "yml":
      guard let stream = try? YAMLStream(bytes, dialect: .lenient) else { return nil }
      self.init(
        stream.documents.flatMap(Self.ranges) + stream.comments.map(\.range), isJSON: false,
        secrets: stream.documents.flatMap { node in Self.secrets(in: node) })
    default:
      guard let language = SourceLanguage(file: path) else { return nil }
      self.init(source: bytes, language: language)
    }
  }

  private static let maxSettingsBytes = 32 << 10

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
