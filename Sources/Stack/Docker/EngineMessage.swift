import Basics
import BuiltInPatterns
import Matching
import YAML

/// An error or warning of `docker compose up` (v1 or v2) or of the engine.
package struct EngineMessage: Equatable, Sendable {
  /// The kind of message.
  enum Meaning: Equatable, Sendable {
    case failure(StartFailure)
    /// A variable of the compose file has no value, so compose uses an empty string.
    case variableNotSet(String)
  }

  /// What `docker compose up` says that it does.
  package enum Step: Equatable, Sendable {
    case started(container: String)
    case attached, stopping
  }

  var meaning: Meaning
  /// The service or container that the line names; empty when it names none.
  package var name: String
  package var text: String
  /// The 1-based line in its input.
  package var line: Int

  /// The size limit of one output.
  package static let maxBytes = 4 << 20

  /// The number of messages within which one is repeated.
  private static let maxRepeatDistance = 32

  /// Parses an output; progress, build lines and errors that a later try overcame are left out.
  package static func list(output bytes: [UInt8]) -> [EngineMessage] {
    let lines = bytes.prefix(maxBytes).split(separator: 10, omittingEmptySubsequences: false)
    var messages: [EngineMessage] = []
    for (index, line) in lines.enumerated() {
      let text = plainText(of: line)
      if let message = read(text, line: index + 1) {
        let recent = messages.indices.suffix(maxRepeatDistance)
        if let earlier = recent.first(where: { index in message.repeats(messages[index]) }) {
          messages.remove(at: earlier)
        }
        messages.append(message)
      } else if let name = messages.isEmpty ? nil : captures("started", in: text)?.first {
        messages.removeAll { $0.name == name }
      }
    }
    return messages
  }

  /// Compose v1 prints each error for the container, such as `shop_web_1`, and again for its service.
  private func repeats(_ earlier: EngineMessage) -> Bool {
    !name.isEmpty && earlier.name.containsBytes(of: "_\(name)_")
      && earlier.text.replacing(earlier.name, with: name, maxReplacements: 1) == text
  }

  /// Whether it reports that a build or a start failed.
  package var isFailure: Bool { if case .failure = meaning { true } else { false } }

  /// The reason in a line that begins like an error of Docker's client; nil for any other line.
  package static func reasonOfClient(in line: String) -> String? {
    captures("client-error", in: line)?.last
  }

  /// Whether a line belongs to a step of a build, or says that a step or a start has succeeded.
  package static func isProgress(_ line: ArraySlice<UInt8>) -> Bool {
    let text = plainText(of: line)
    return captures("started", in: text) ?? captures("progress", in: text) != nil
  }

  /// The step that a line of Compose announces; nil for any other line.
  package static func step(in line: String) -> Step? {
    let text = plainText(of: ArraySlice(line.utf8))
    if let name = captures("started", in: text)?.first { return .started(container: name) }
    if captures("attached", in: text) != nil { return .attached }
    return captures("stopping", in: text) == nil ? nil : .stopping
  }

  private static func plainText(of line: ArraySlice<UInt8>) -> String {
    withoutColours(String(decoding: line.prefix(8192), as: UTF8.self)).trimmingBlanks
  }

  private static func read(_ text: String, line: Int) -> EngineMessage? {
    // v1 writes `The DB_PASSWORD variable is not set`, and v2
    // `The \"API_KEY\" variable is not set`.
    if let word = captures("unset-variable", in: text)?.first {
      let variable = word.filter { $0 != "\"" && $0 != "\\" }
      return EngineMessage(meaning: .variableNotSet(variable), name: "", text: text, line: line)
    }
    // A progress mark may precede the error:
    // `Container job-migrate-1 Error service "migrate" didn't …`.
    let words = text.split(separator: " ", maxSplits: 4)
    let start = words.prefix(3).firstIndex(of: "Error").map { $0 + 1 } ?? 0
    let unmarked = words.dropFirst(start).joined(separator: " ")
    guard captures("error", in: text) ?? captures("unmarked-error", in: unmarked) != nil else {
      return nil
    }
    let name = captures("subject", in: text)?.first ?? ""
    return EngineMessage(meaning: .failure(StartFailure(text)), name: name, text: text, line: line)
  }

  private static let templates: [String: [Template]] = Dictionary(
    BuiltInPatterns.table("compose-output").map { row in
      (row["id"]?.text ?? "", (row["match"]?.texts ?? []).compactMap { try? Template($0) })
    }, uniquingKeysWith: +)

  /// The captures of the first matching template in a row of the table `compose-output`.
  private static func captures(_ row: String, in text: String) -> [String]? {
    for template in templates[row] ?? [] {
      if let captures = template.captures(in: text) { return captures }
    }
    return nil
  }

  package static func withoutColours(_ text: String) -> String {
    let parts = text.split(separator: "\u{1B}", omittingEmptySubsequences: false)
    // An escape sequence ends with its first letter.
    return parts[0]
      + parts.dropFirst().map { part in part.drop { !$0.isLetter }.dropFirst() }.joined()
  }
}
