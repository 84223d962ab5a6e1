import BuiltInPatterns
import Basics
import LogStream

/// The line that opens a fenced block of Markdown.
struct MarkdownFence: Equatable, Sendable {
  /// The bytes of indentation and quoting before the fence, which its lines have, too.
  let indent: Int
  /// Whether its language is a programming or markup language.
  let isCode: Bool
  /// Where the text starts, if somebody pasted it right behind the fence.
  let textStart: Int?
  private let isTildes: Bool

  private static let languages = Set(BuiltInPatterns.words("fence/languages"))

  /// Parses a line; nil for one that is no fence.
  init?(_ line: ByteText) {
    indent = Self.marginEnd(line)
    // Python underlines source lines with indented tildes.
    isTildes = line.hasPrefix("~~~") && line.byte(3) != UInt8(ascii: "~")
    guard isTildes || line.hasPrefix("```", at: indent) else { return nil }
    var start = indent + 3
    while line.byte(start) == UInt8(ascii: "`") { start += 1 }
    let words = line.dropping(start).string(limit: 64).split(separator: " ")
    let isLanguage =
      words.count <= 1
      && words.joined().allSatisfy { $0.isLetter || $0.isNumber || "+-".contains($0) }
    guard isLanguage || !isTildes else { return nil }
    isCode = isLanguage && Self.languages.contains(words.joined().lowercased())
    textStart = isLanguage ? nil : start
  }

  /// A line of the block without the indentation and quoting of its fence.
  func unindented(_ line: ByteText) -> ByteText {
    line.dropping(min(indent, Self.marginEnd(line)))
  }

  /// The text before the closing fence, often empty; nil for a line that does not close the block.
  func textBeforeEnd(_ line: ByteText) -> ByteText? {
    var end = line.count
    while line.byte(end - 1) == UInt8(ascii: " ") { end -= 1 }
    if isTildes { return line[0..<end].equals("~~~") ? line[0..<0] : nil }
    guard line[0..<end].hasSuffix("```") else { return nil }
    while line.byte(end - 1) == UInt8(ascii: "`") { end -= 1 }
    return line[0..<end]
  }

  private static func marginEnd(_ line: ByteText) -> Int {
    var index = line.skippingBlanks(from: 0)
    while line.byte(index) == UInt8(ascii: ">") { index = line.skippingBlanks(from: index + 1) }
    return index
  }
}

extension ByteText {
  /// Whether the line is a heading or an HTML element of an issue template: `### Describe the bug`.
  var isMarkdownHeading: Bool {
    var level = 0
    while byte(level) == UInt8(ascii: "#") { level += 1 }
    return (1...4).contains(level) && byte(level) == UInt8(ascii: " ") && byte(level + 1).isLetter
      || hasPrefix("<details") || hasPrefix("**") && byte(2).isLetter
  }
}
