import LogStream
import Matching
import Rules

/// `logtriage patterns count`: counts the lines that contain each signature literal.
enum PatternsCountCommand: Command {
  static let redactsItself = true

  static let syntax = CommandSyntax(
    "patterns", "count", operands: .words("FILE", 0...Int.max), options: [.patternFolders])

  static func run(_ words: CommandWords, _ commandContext: CommandContext) throws -> Outcome {
    try PatternFolders(words, commandContext).withLibrary { library in
      let templates = library.signatures.flatMap { $0.match + ($0.sequence?.templates ?? []) }
      let literals = Set(templates.map(\.longestLiteral)).sorted {
        $0.lexicographicallyPrecedes($1)
      }
      let texts = literals.map { String(decoding: $0, as: UTF8.self) + "\n" }
      guard !words.operands.isEmpty else { return (texts.joined(), "", 0) }
      do throws(LogStreamError) {
        let counts = try lineCounts(of: literals, in: words.operands)
        return (zip(counts, texts).map { "\($0)\t\($1)" }.joined(), "", 0)
      } catch {
        return ("", "error: \(error.reason)\n", ExitStatus.incomplete.rawValue)
      }
    }
  }

  private static func lineCounts(of literals: [[UInt8]], in paths: [String]) throws(LogStreamError)
    -> [Int]
  {
    let scanner = LiteralScanner(literals)
    var counts = [Int](repeating: 0, count: literals.count)
    var options = LogReader.Options()
    options.keepsLinesApart = true
    for path in paths {
      try LogReader(options: options).read(from: try DescriptorSource(path: path)) { line in
        var found: Set<Int> = []
        line.text.withBytes { bytes in scanner.scan(bytes) { found.insert($0.literal) } }
        for literal in found { counts[literal] += 1 }
      }
    }
    return counts
  }
}
