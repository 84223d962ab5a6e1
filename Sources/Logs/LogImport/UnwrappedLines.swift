import Basics
import LogStream

/// Joins lines that a terminal or a mail program broke at its width.
struct UnwrappedLines: LineRewriter {
  private let wrap: HardWrap
  private let held = ByteStore()
  /// The original number of the buffered line, and the length of its last part.
  private var number = 0
  private var lastLength = 0

  /// The maximum size of a joined line in bytes.
  private static let maxLineBytes = 1 << 18

  init(_ wrap: HardWrap) { self.wrap = wrap }

  mutating func take(_ line: ByteText, _ number: Int, to output: RewrittenLines) {
    if !held.isEmpty, isContinuation(line) {
      if !isWithinWord(line), !held.text.hasSuffix(" ") { held.append(UInt8(ascii: " ")) }
      held.append(line)
    } else {
      finish(to: output)
      held.append(line)
      self.number = number
      if line.isEmpty { output.endLine(from: number) }
    }
    lastLength = line.characters
  }

  mutating func finish(to output: RewrittenLines) {
    if !held.isEmpty { output.add(held.text, from: number) }
    held.removeAll()
  }

  private func isContinuation(_ line: ByteText) -> Bool {
    guard held.count < Self.maxLineBytes, !line.isEmpty,
      Self.isBroken(after: lastLength, line, wrap.width)
    else { return false }
    // Within an object a time may begin a line.
    return isInsideObject ? !LogStart.beginsObject(line) : !LogStart.matches(line)
  }

  /// Whether the break was inside a word: at the edge, or in a word longer than a line.
  private func isWithinWord(_ line: ByteText) -> Bool {
    guard lastLength == wrap.width else { return false }
    let last = held.text.byte(held.count - 1)
    // A quote or a bracket begins a word: `for user` and `"orders"`.
    if last.isAlphanumeric, "\"'([".utf8.contains(line.byte(0)), !isInsideObject {
      return false
    }
    let before = held.count - 1 - (held.text.lastIndex(of: UInt8(ascii: " ")) ?? 0)
    return wrap.isAtEdge || before + line.firstWordEnd > wrap.width
  }

  /// Whether the buffered line has an unfinished JSON object near its start.
  private var isInsideObject: Bool {
    let text = held.text
    guard let open = text.firstIndex(of: "{\""), open < 80 else { return false }
    return !text.hasSuffix("}") || !JSONObjectScanner.isObject(text.dropping(open))
  }

  /// Whether the first word of a line did not fit behind the line before.
  static func isBroken(after length: Int, _ line: ByteText, _ width: Int) -> Bool {
    guard line.byte(0) != UInt8(ascii: " "), line.byte(0) != UInt8(ascii: "\t") else {
      return length == width
    }
    let word = line[0..<line.firstWordEnd]
    return length <= width && length + 1 + word.characters > width
  }
}
