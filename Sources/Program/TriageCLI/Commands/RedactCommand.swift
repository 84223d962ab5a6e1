import EvidenceFiles
import Basics
import Intake
import LogStream
import Platform
import Redaction

/// `logtriage redact FILE`: a text without its secrets, for a ticket.
enum RedactCommand: Command {
  static let redactsItself = true

  static let syntax = CommandSyntax(
    "redact", operands: .paths("FILE", 1...1), wanted: "a file, or - for standard input",
    options: optionSyntax)

  private static let optionSyntax: [OptionSyntax] = [
    OptionSyntax(name: "--output", short: "o", value: .file, summary: "write the output to FILE"),
    OptionSyntax(name: "--redact-addresses", summary: "hide public IP addresses (the default)"),
    OptionSyntax(
      name: "--redaction-map", value: .file,
      summary: "save each placeholder and its real value in a new file only you can read"),
  ]

  static func run(_ words: CommandWords, _ commandContext: CommandContext) throws -> Outcome {
    let path = words.operands[0]
    let output = words["--output"].flatMap { $0 == "-" ? nil : $0 }
    var redactor = Redactor(hidesAddresses: true)
    var held: [UInt8] = []
    var notes: [String] = []
    do {
      var input = try input(path, commandContext)
      let limit = EvidenceTree.Limits().unpackedLimit(of: input.size)
      let compression = try input.decode(unpackedLimit: limit).compression
      if let compression {
        notes.append("the input is compressed with \(compression.rawValue); the output is not")
      }
      if input.isUTF16 { notes.append("the input is UTF-16; the output is UTF-8") }
      // The whole input is checked before the first byte is written.
      try learn(input, path: path, into: &redactor)
      if let output {
        if compression != nil, let suffix = Compression.suffixes.first(where: output.hasSuffix) {
          throw InvalidRequest(
            "--output \(output): the output is plain text; name a file without \(suffix)")
        }
        let file = try NewFile(path: output, isPrivate: true)
        try redact(input, &redactor) { try file.write($0) }
        try file.finish()
      } else {
        try redact(input, &redactor) { bytes in
          guard let writeOutput = commandContext.writeOutput else { return held += bytes }
          if let reason = writeOutput(bytes) {
            throw PlainError("the output cannot be written: \(reason)")
          }
        }
      }
    } catch let error as SystemError {
      throw PlainError("\(output ?? "-"): cannot be written: \(error.reason)")
    } catch let error as LogStreamError {
      throw PlainError("\(path): cannot be read: \(error.reason)")
    }
    let counts = redactor.pseudonyms.counts.sorted { $0.key < $1.key }.map {
      "\($0.value) \($0.key)"
    }
    notes.append("hidden: \(counts.isEmpty ? "nothing" : counts.joined(separator: ", "))")
    let text = String(decoding: held, as: UTF8.self)
    let errors = notes.map { "note: \($0)\n" }.joined()
    guard let map = words["--redaction-map"] else { return (text, errors, 0) }
    do {
      try RedactionMap.write(redactor.pseudonyms.originals, to: map)
      return (text, errors, 0)
    } catch {
      return (
        text, errors + "error: --redaction-map \(map): \(error.reason)\n",
        ExitStatus.incomplete.rawValue
      )
    }
  }

  private static func input(_ path: String, _ commandContext: CommandContext) throws
    -> EvidenceEntry
  {
    if commandContext.writeOutput != nil {
      return try EvidenceEntry(rereading: path, folder: commandContext.environment["TMPDIR"])
    }
    guard let bytes = try? commandContext.readFile(path) else {
      throw PlainError("\(path): cannot be read")
    }
    return EvidenceEntry(path: path, bytes: bytes)
  }

  /// The first pass: learns the secrets, and refuses content in which they cannot be seen.
  private static func learn(
    _ input: EvidenceEntry, path: String, into redactor: inout Redactor
  ) throws {
    if let content = OpaqueContent(head: try input.open().bytes(limit: 4096)) {
      throw PlainError("\(path): not redacted: \(content.advice)")
    }
    var pieces = TextPieces(try input.open())
    var line = 1
    while let piece = try pieces.next() {
      let opaque = OpaqueContent.first(in: piece)
      line += piece.withByteText { $0[0..<(opaque?.offset ?? piece.count)].count(of: "\n") }
      if let opaque {
        throw PlainError("\(path):\(line): not redacted: \(opaque.content.advice)")
      }
      redactor.learn(piece)
    }
  }

  /// The second pass: hands each piece to `write` without its secrets.
  private static func redact(
    _ input: EvidenceEntry, _ redactor: inout Redactor, write: ([UInt8]) throws -> Void
  ) throws {
    var pieces = TextPieces(try input.open())
    while let piece = try pieces.next() { try write(redactor.redact(piece)) }
  }
}
