import Basics

/// A line beside its folded form, in which loose templates are searched.
package struct FoldedText {
  /// The line, byte for byte as long as `folded`.
  package let original: [UInt8]
  package let folded: [UInt8]

  /// Only so many bytes of a line are looked at.
  private static let maxBytes = 4096

  package init(_ text: String) {
    // A message within another one has its quotes escaped.
    let plain = text.utf8.contains(UInt8(ascii: "\\")) ? text.replacing("\\\"", with: "\"") : text
    original = Array(plain.utf8.prefix(Self.maxBytes))
    folded = original.map { $0.folded }
  }

  /// Whether an index is not in the middle of a word.
  package func beginsWord(at index: Int) -> Bool {
    index == 0 || !(folded[index - 1].isLetter && folded[index].isLetter)
  }

  /// Whether an index is the last letter of a word in a name like `PageNotFound`.
  package func endsCamelWord(at index: Int) -> Bool {
    guard index + 1 < original.count, !beginsWord(at: index) else { return false }
    let isLowercase = { (at: Int) in original[at] == folded[at] }
    return isLowercase(index) && folded[index + 1].isLetter && !isLowercase(index + 1)
  }

  /// The text of a range, as it was written.
  package func text(_ range: Range<Int>) -> String {
    String(decoding: original[range], as: UTF8.self)
  }
}
