package import Redaction
import Synchronization

/// Reads files for a command and caches them, so that their secrets can be redacted in its output.
package final class SeenFiles: Sendable {
  private let readFile: @Sendable (String) throws -> [UInt8]
  private let files = Mutex<[String: String]>([:])

  /// Larger files are logs, not settings.
  private static let maxBytes = 8 << 20  // bytes

  package init(_ readFile: @escaping @Sendable (String) throws -> [UInt8]) {
    self.readFile = readFile
  }

  package func read(_ path: String) throws -> [UInt8] {
    let bytes = try readFile(path)
    if bytes.count <= Self.maxBytes {
      files.withLock { $0[path] = String(decoding: bytes, as: UTF8.self) }
    }
    return bytes
  }

  package func learn(into redactor: inout Redactor) {
    for (path, text) in files.withLock({ $0 }).sorted(by: { $0.key < $1.key }) {
      redactor.learn(file: path, Array(text.utf8), isSecret: SecretFiles.isSecret(path))
    }
  }

  /// The `file:line` of a secret's first occurrence, with files sorted by name.
  package func location(of secret: String) -> String? {
    let first = secret.split(whereSeparator: \.isNewline).first.map(String.init) ?? secret
    for (path, text) in files.withLock({ $0 }).sorted(by: { $0.key < $1.key }) {
      let lines = text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
      if let index = lines.firstIndex(where: { $0.contains(first) }) {
        return "\(path):\(index + 1)"
      }
    }
    return nil
  }
}
