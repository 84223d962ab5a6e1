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

  /// The text of a range, as it was written.
  package func text(_ range: Range<Int>) -> String {
    String(decoding: original[range], as: UTF8.self)
  }
}
