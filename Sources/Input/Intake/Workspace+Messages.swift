import Essentials
import Findings

extension Workspace {
  /// The part of a stored file that has source lines as each service's `messages`.
  private struct StoredMessages: Decodable {
    struct Message: Decodable {
      let file: String
      let line: Int
      let text: String
    }

    struct Service: Decodable {
      let messages: [Message]?
    }

    let services: [String: Service]
  }

  /// Moves the `messages` of a stored file to the front of `excerpts`.
  mutating func convertMessages(in bytes: [UInt8]) {
    guard bytes.contains("\"messages\"".utf8),
      let stored = try? JSONDecoder().decode(StoredMessages.self, from: Data(bytes))
    else { return }
    var lines: [String: [Briefing.Line]] = [:]
    for name in stored.services.keys.sorted() {
      for message in stored.services[name]?.messages ?? [] {
        lines[message.file, default: []].append(
          Briefing.Line(number: message.line, text: message.text))
      }
    }
    if !lines.isEmpty { excerpts = lines.merging(excerpts ?? [:], uniquingKeysWith: +) }
  }
}
