import Analysis
import Intake
import Live
import LogStream
import Platform
import Redaction

/// `logtriage redact FILE`: a text without its secrets, for a ticket.
enum RedactCommand: Command {
  static let redactsItself = true

  static let syntax = CommandSyntax(
    "redact", operands: .paths("FILE", 1...1), wanted: "a file, or - for standard input")

  /// Why nothing, or not all, was written.
  private struct Failure: Error {
    var message: String
    var status = ExitStatus.incomplete
  }

  static func run(_ words: CommandWords, _ commandContext: CommandContext) -> Outcome {
    let path = words.operands[0]
    let output = words["--output"].flatMap { $0 == "-" ? nil : $0 }
    var redactor = Redactor(hidesAddresses: words.has("--redact-addresses"))
    var held: [UInt8] = []
    var notes: [String]
    do {
      let input = try DecodedText(input(path, commandContext))
      // The whole input is checked before the first byte is written.
      try learn(input, path: path, into: &redactor)
      if let output {
        try checkName(of: output, for: input)
        let file = try NewFile(path: output, isPrivate: true)
        try redact(input, &redactor) { try file.write($0) }
        try file.finish()
      } else {
        try redact(input, &redactor) { bytes in
          guard let writeOutput = commandContext.writeOutput else { return held += bytes }
          if let reason = writeOutput(bytes) {
            throw Failure(message: "the output cannot be written: \(reason)")
          }
        }
      }
      notes = input.conversions
    } catch {
      let failure = failure(error, path: path, output: output)
      return failure.status.error(failure.message)
    }
    let counts = redactor.counts.sorted { $0.key < $1.key }.map { "\($0.value) \($0.key)" }
    notes.append("hidden: \(counts.isEmpty ? "nothing" : counts.joined(separator: ", "))")
    let text = String(decoding: held, as: UTF8.self)
    let errors = notes.map { "note: \($0)\n" }.joined()
    guard let map = words["--redaction-map"] else { return (text, errors, 0) }
    do {
      try RedactionMap.write(redactor.originals, to: map)
      return (text, errors, 0)
    } catch {
      return (
        text, errors + "error: --redaction-map \(map): \(error.reason)\n",
        ExitStatus.incomplete.rawValue
      )
    }
  }

  private static func input(_ path: String, _ commandContext: CommandContext) throws -> ReplayedText
  {
    guard commandContext.writeOutput != nil else { return .held(try commandContext.readFile(path)) }
    return try ReplayedText(path: path, folder: commandContext.environment["TMPDIR"] ?? "/tmp")
  }

  /// The first pass: learns the secrets, and refuses content in which they cannot be seen.
  private static func learn(
    _ input: DecodedText, path: String, into redactor: inout Redactor
  ) throws {
    if let content = OpaqueContent(head: try input.open().bytes(limit: 4096)) {
      throw Failure(message: "\(path): not redacted: \(content.advice)")
    }
    var pieces = TextPieces(try input.open())
    var line = 1
    while let piece = try pieces.next() {
      let opaque = OpaqueContent.first(in: piece)
      line += piece.prefix(opaque?.offset ?? piece.count).count { $0 == UInt8(ascii: "\n") }
      if let opaque {
        throw Failure(message: "\(path):\(line): not redacted: \(opaque.content.advice)")
      }
      redactor.learn(piece)
    }
  }

  /// The second pass: hands each piece to `write` without its secrets.
  private static func redact(
    _ input: DecodedText, _ redactor: inout Redactor, write: ([UInt8]) throws -> Void
  ) throws {
    var pieces = TextPieces(try input.open())
    while let piece = try pieces.next() { try write(redactor.redact(piece)) }
  }

  /// Refuses to write decompressed text into a file that is named like a compressed one.
  private static func checkName(of output: String, for input: DecodedText) throws {
    guard input.compression != nil,
      let suffix = [".gz", ".zst", ".xz", ".bz2"].first(where: output.hasSuffix)
    else { return }
    throw Failure(
      message: "--output \(output): the output is plain text; name a file without \(suffix)",
      status: .usage)
  }

  private static func failure(_ error: any Error, path: String, output: String?) -> Failure {
    switch error {
    case let failure as Failure: failure
    case let failure as SystemError:
      Failure(message: "\(output ?? "-"): cannot be written: \(failure.reason)")
    case let failure as LogStreamError:
      Failure(message: "\(path): cannot be read: \(failure.reason)")
    default: Failure(message: "\(path): cannot be read")
    }
  }
}
