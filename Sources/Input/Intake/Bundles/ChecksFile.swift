package import Basics
import Essentials
package import Docker

/// `checks.json` of a bundle: the results of the checks of the running stack.
package struct ChecksFile: Codable {
  package static let name = "checks.json"
  /// The start of its `schema` field, by which the file is recognised under any name.
  static let schemaPrefix = "logtriage.checks/"

  private var schema: String = ChecksFile.schemaPrefix + "1"
  package let containers: [ContainerCheck]

  package init(_ containers: [ContainerCheck]) {
    self.containers = containers
  }

  package init(json bytes: [UInt8]) throws(PlainError) {
    guard let file = try? JSONDecoder().decode(ChecksFile.self, from: Data(bytes)),
      file.schema == Self.schemaPrefix + "1"
    else { throw PlainError("it is damaged, or written by a newer logtriage") }
    self = file
  }

  /// Whether a text begins like this file.
  static func begins(_ text: String) -> Bool {
    let start = text.prefix(80)
    return start.first == "{" && start.contains("\"" + schemaPrefix)
  }

  /// The file's bytes: `schema` first, then one container a line.
  package var json: [UInt8] {
    let encoder = JSONEncoder()
    encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
    let lines = containers.compactMap { try? encoder.encode($0) }
      .map { String(decoding: $0, as: UTF8.self) }.joined(separator: ",\n")
    return Array("{\"schema\": \"\(schema)\", \"containers\": [\n\(lines)\n]}\n".utf8)
  }
}
