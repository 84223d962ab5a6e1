import Basics
import LogStream

/// Leaves out the fences that Markdown puts around a text.
struct FencedLines: LineRewriter {
  func take(_ line: ByteText, _ number: Int, to output: RewrittenLines) {
    if !Self.isFence(line) { output.add(line, from: number) }
  }

  /// Three backquotes, and perhaps the name of a language.
  static func isFence(_ line: ByteText) -> Bool {
    let start = line.skippingBlanks(from: 0)
    guard line.hasPrefix("```", at: start) else { return false }
    return (start + 3..<line.count).allSatisfy {
      line.byte($0).isAlphanumeric || line.byte($0) == 0x20
    }
  }
}
