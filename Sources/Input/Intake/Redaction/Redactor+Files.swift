import Builds
import LogStream
import Platform
package import Redaction
import StackModel

extension Redactor {
  /// Remembers the secrets of a settings file; of one that is a secret as a whole, every line.
  package mutating func learn(file path: String, _ bytes: [UInt8], isSecret: Bool) {
    for network in ContainerNetworks.all(inFile: path, bytes) { keep(network: network) }
    switch FileSyntax(file: path, bytes) {
    case .json(let fields): learn(fields.values)
    case .scalars(let scalars): learn(bytes, within: scalars)
    case nil: learn(bytes)
    }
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

  /// Remembers the secrets that the lines of some logs label, and returns the scanned pieces of each.
  package mutating func learn(logs: [[UInt8]]) -> [[ScannedText]] {
    var pieces: [(log: Int, bytes: [UInt8])] = []
    for (index, log) in logs.enumerated() {
      var rest = TextPieces(MemorySource(log))
      while let piece = try? rest.next() { pieces.append((index, piece)) }
    }
    let texts = Threads.map(pieces, threads: Machine.processorCount) { [self] piece in
      scan(piece.bytes)
    }
    var scanned: [[ScannedText]] = logs.map { _ in [] }
    for (piece, text) in zip(pieces, texts) {
      learn(text)
      scanned[piece.log].append(text)
    }
    return scanned
  }

  /// Returns a log that `learn(logs:)` has scanned, without its secrets.
  package mutating func redact(log pieces: [ScannedText]) -> [UInt8] {
    pieces.reduce(into: []) { result, piece in result += redact(piece) }
  }

  /// Returns a file without its secrets; of JSON, YAML and code only literals and comments change.
  package mutating func redact(file path: String, _ bytes: [UInt8]) -> [UInt8] {
    switch FileSyntax(file: path, bytes) {
    case .json(let fields): return fields.redacted(by: &self)
    case .scalars(let scalars): return redact(bytes, within: scalars)
    case nil:
      var (pieces, result): (TextPieces, [UInt8]) = (TextPieces(MemorySource(bytes)), [])
      while let piece = try? pieces.next() { result += redact(piece) }
      return result
    }
  }

  /// The ranges of a file that `redact` would replace and those of placeholders, in order.
  package func hiddenRanges(in bytes: [UInt8], as syntax: FileSyntax?) -> [Range<Int>] {
    switch syntax {
    case .json(let fields): fields.hiddenRanges(by: self)
    case .scalars(let scalars): hiddenRanges(in: bytes, within: scalars)
    case nil: hiddenRanges(in: bytes)
    }
  }
}
