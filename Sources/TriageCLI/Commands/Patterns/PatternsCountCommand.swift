import Analysis
import LogStream
import Rules

/// `logtriage patterns count`: how many lines hold each literal by which signatures are found.
package enum PatternsCountCommand: Command {
  package static let redactsItself = true

  package static let syntax = CommandSyntax(
    "patterns", "count", summary: "count the lines that contain each signature literal",
    operands: .words("FILE", 0...Int.max),
    options: [PatternFolders.option],
    discussion: [
      "Literals are the fixed strings that logtriage searches for before it matches signatures.",
      "For each literal, prints the number of lines that contain it, a tab and the literal. "
        + "Without FILE, prints only the literals.",
      "A literal that occurs in many lines slows down the analysis.",
    ],
    examples: ["logtriage patterns count samples/healthy-cluster/logs/weaviate-node1.log"],
    statuses: PatternFolders.statuses)

  package static func run(
    _ words: CommandWords, _ commandContext: CommandContext
  ) -> CommandLineProgram.Outcome {
    PatternFolders(words, commandContext).withLibrary { library in
      count(SignaturePrefilter(library.signatures), words.operands)
    }
  }

  private static func count(_ prefilter: SignaturePrefilter, _ paths: [String])
    -> CommandLineProgram.Outcome
  {
    let literals = prefilter.literals.map { String(decoding: $0, as: UTF8.self) }
    guard !paths.isEmpty else { return (literals.map { $0 + "\n" }.joined(), "", 0) }
    var census = LiteralCounter(prefilter)
    for path in paths {
      do throws(LogStreamError) {
        try read(path) { census.add($0) }
      } catch {
        return ("", "error: \(EvidenceIntake.words(error))\n", ExitStatus.incomplete.rawValue)
      }
    }
    let lines = zip(census.counts, literals).map { "\($0)\t\($1)\n" }
    return (lines.joined(), "", 0)
  }

  /// Hands out blocks of whole lines of one file, all from one buffer.
  private static func read(
    _ path: String, _ body: (ByteText) -> Void
  ) throws(LogStreamError) {
    let source = try DescriptorSource(path: path)
    var buffer = [UInt8](repeating: 0, count: 1 << 20)
    var filled = 0
    while true {
      if filled == buffer.count { buffer += [UInt8](repeating: 0, count: buffer.count) }
      var failure: LogStreamError?
      let length = buffer.withUnsafeMutableBytes { bytes -> Int in
        do throws(LogStreamError) {
          return try source.read(into: UnsafeMutableRawBufferPointer(rebasing: bytes[filled...]))
        } catch {
          failure = error
          return 0
        }
      }
      if let failure { throw failure }
      filled += length
      let last = buffer[..<filled].lastIndex(of: UInt8(ascii: "\n")) ?? -1
      let end = length == 0 ? filled : last + 1
      buffer.withUnsafeMutableBytes { bytes in
        body(ByteText(UnsafeRawBufferPointer(rebasing: bytes[..<end])))
        let rest = UnsafeRawBufferPointer(rebasing: bytes[end..<filled])
        UnsafeMutableRawBufferPointer(rebasing: bytes[..<rest.count]).copyMemory(from: rest)
      }
      filled -= end
      if length == 0 { return }
    }
  }
}
