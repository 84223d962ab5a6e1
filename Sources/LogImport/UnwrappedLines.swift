import LogStream

/// Joins lines that a terminal or a mail program broke at its width.
struct UnwrappedLines: LineRewriter {
  /// The most characters of a line.
  let width: Int
  /// Whether lines were broken at the very edge, as terminals do, and not between words.
  let isAtEdge: Bool

  private let held = ByteStore()
  /// The file's line where the held one begins, and the length of the last part of it.
  private var number = 0
  private var lastLength = 0

  /// A line of so many bytes has no end that was cut off.
  private static let longest = 1 << 18

  init(_ wrapping: HardWrap) {
    width = wrapping.width
    isAtEdge = wrapping.isAtEdge
  }

  mutating func take(_ line: ByteText, _ number: Int, to output: RewrittenLines) {
    if !held.isEmpty, goesOn(line) {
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

  private func goesOn(_ line: ByteText) -> Bool {
    guard held.count < Self.longest, !line.isEmpty,
      Self.isBroken(after: lastLength, line, width)
    else { return false }
    // Within an object a time may begin a line.
    return isInsideObject ? !LogStart.beginsObject(line) : !LogStart.isOne(line)
  }

  /// Whether no blank stood where the line was broken: at the edge, or in a word that is longer than
  /// a line.
  private func isWithinWord(_ line: ByteText) -> Bool {
    guard lastLength == width else { return false }
    let last = held.text.byte(held.count - 1)
    if last.isAlphanumeric, [0x22, 0x27, 0x28, 0x5B].contains(line.byte(0)), !isInsideObject {
      return false
    }
    let before = held.count - 1 - (held.text.lastIndex(of: UInt8(ascii: " ")) ?? 0)
    let behind = line.firstIndex(of: UInt8(ascii: " ")) ?? line.count
    return isAtEdge || before + behind > width
  }

  private var isInsideObject: Bool {
    let text = held.text
    guard let open = text.firstIndex(of: "{\""), open < 80 else { return false }
    var fields: [FieldRange] = []
    return text.byte(text.count - 1) != UInt8(ascii: "}")
      || !JSONObjectScanner.scan(text.dropping(open), into: &fields)
  }

  /// Whether the first word of a line did not fit behind the line before.
  static func isBroken(after length: Int, _ line: ByteText, _ width: Int) -> Bool {
    guard line.byte(0) != UInt8(ascii: " "), line.byte(0) != UInt8(ascii: "\t") else {
      return length == width
    }
    let word = line[0..<(line.firstIndex(of: UInt8(ascii: " ")) ?? line.count)]
    return length <= width && length + 1 + word.characters > width
  }
}

extension ByteText {
  /// How many characters a terminal shows, as far as each is one code point.
  var characters: Int {
    withBytes { bytes in bytes.reduce(0) { $0 + ($1 & 0xC0 == 0x80 ? 0 : 1) } }
  }
}
