import Basics
import ComposeFile
import YAML

/// Reads the keys of a mounted configuration file, without knowing its program.
///
/// YAML and JSON are read as trees. Any other text is read by lines: `key = value` below a
/// `[section]`, or directives such as `proxy_pass http://api;`.
struct FileSettings {
  let service: String
  let file: MountedFile

  private static let maxSettings = 2048

  var settings: [Setting] {
    var result: [Setting] = []
    let isTree = [".yaml", ".yml", ".json"].contains(where: file.path.hasSuffix)
    if isTree, let stream = try? YAMLStream(file.bytes) {
      for document in stream.documents { walk(document, path: [], &result) }
    } else {
      readLines(&result)
    }
    return result
  }

  private func setting(_ path: [String], _ text: String, line: Int, range: Range<Int>) -> Setting {
    var origin = SettingOrigin.unwritten
    (origin.file, origin.line, origin.range) = (file.path, line, range)
    return Setting(
      path.joined(separator: "."), text, of: service, .file(isSurelyRead: file.isSurelyRead),
      at: origin)
  }

  private func walk(_ node: YAMLNode, path: [String], _ result: inout [Setting]) {
    guard result.count < Self.maxSettings, node.alias == nil else { return }
    if let text = node.text, !node.isNull, node.tag == nil {
      result.append(setting(path, text, line: node.line, range: node.range))
    }
    for (index, item) in node.items.enumerated() {
      walk(item, path: item.isMapping ? path + ["\(index)"] : path, &result)
    }
    for entry in node.entries { walk(entry.value, path: path + [entry.key.text ?? ""], &result) }
  }

  private func readLines(_ result: inout [Setting]) {
    var section: [String] = []
    let lines = file.bytes.splitAtLineFeeds()
    for (offset, whole) in lines.enumerated() where whole.count <= 4096 {
      guard result.count < Self.maxSettings else { return }
      let line = Self.withoutComment(whole)
      if line.first == UInt8(ascii: "["), line.last == UInt8(ascii: "]") {
        section = [Self.text(line.trimming { "[]".utf8.contains($0) })]
        continue
      }
      let pairs =
        Self.assignment(line).map { [(section + [$0.key], $0.value)] }
        ?? Self.directives(line).map { ([$0.key], $0.value) }
      let isDirective = Self.assignment(line) == nil
      result += pairs.map { path, value in
        var setting = setting(
          path, Self.text(value), line: offset + 1, range: value.startIndex..<value.endIndex)
        if isDirective, pairs.count == 1 { setting.directive = Self.text(line) }
        return setting
      }
    }
  }

  private typealias Pair = (key: String, value: ArraySlice<UInt8>)

  private static func text(_ bytes: ArraySlice<UInt8>) -> String {
    String(decoding: bytes, as: UTF8.self)
  }

  private static func withoutComment(_ whole: ArraySlice<UInt8>) -> ArraySlice<UInt8> {
    let line = whole.trimming { $0 <= 0x20 }
    guard !["#", ";", "//"].contains(where: { line.starts(with: $0.utf8) }) else { return [] }
    let end = line.firstRange(of: Array(" #".utf8))?.lowerBound ?? line.endIndex
    return line[..<end].trimming { $0 <= 0x20 }
  }

  /// `key = value`, `key: value` or `'key' => 'value',`.
  private static func assignment(_ line: ArraySlice<UInt8>) -> Pair? {
    let key = line.prefix { $0.isAlphanumeric(or: "._-\"'$") }
    let rest = line[key.endIndex...].drop(while: \.isBlank)
    guard !key.isEmpty, rest.first == UInt8(ascii: "=") || rest.starts(with: ": ".utf8) else {
      return nil
    }
    var value = rest.dropFirst(rest.starts(with: "=>".utf8) ? 2 : 1).drop(while: \.isBlank)
    if let quote = value.first, "\"'".utf8.contains(quote) {
      value = value.dropFirst().prefix { $0 != quote }
    } else if value.contains(UInt8(ascii: "(")) && !value.contains(UInt8(ascii: "@")) {
      // Code computes it.
      value = value.prefix(0)
    }
    return (
      text(key.trimming { "\"'$".utf8.contains($0) }), value.trimming { ",;".utf8.contains($0) }
    )
  }

  /// Each argument of each directive in a line, under the directive's name.
  private static func directives(_ line: ArraySlice<UInt8>) -> [Pair] {
    var pairs: [Pair] = []
    var key: String?
    for word in line.split(whereSeparator: \.isBlank) {
      let bare = word.trimming { "\"';{".utf8.contains($0) }
      if let key {
        // `{$HOST}` is a placeholder, and keeps its brace.
        if !bare.isEmpty { pairs.append((key, word.first == UInt8(ascii: "{") ? word : bare)) }
      } else if bare.first?.isLetter == true {
        key = text(bare)
      }
      if word.last.map(";{".utf8.contains) == true { key = nil }
    }
    return pairs
  }
}
