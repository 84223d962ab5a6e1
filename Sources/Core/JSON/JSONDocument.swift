import Basics

/// Parsed JSON whose values can be replaced, while all others keep their order, spelling and line.
package struct JSONDocument {
  /// A value, and where it is written.
  package struct Node {
    package enum Content {
      /// The text without its escapes; it may be invalid UTF-8.
      case string([UInt8])
      case number
      /// `true`, `false` or `null`.
      case literal
      case array([Node])
      /// All members in their order, also those that repeat a key.
      case object([(key: Node, value: Node)])
    }

    package let content: Content
    /// Its bytes in the source, with its quotes or brackets.
    package let range: Range<Int>
    /// The end of each escape of a string, in its text and in the source.
    var escapeEnds: [(text: Int, source: Int)] = []

    package var bytes: [UInt8]? {
      if case .string(let bytes) = content { bytes } else { nil }
    }

    package var string: String? { bytes.map { bytes in String(decoding: bytes, as: UTF8.self) } }

    /// The bytes of the source that spell a part of a string's text; for any other value, all.
    package func sourceRange(of part: Range<Int>) -> Range<Int> {
      guard case .string = content else { return range }
      func position(_ offset: Int) -> Int {
        let count = escapeEnds.insertionIndex { end in end.text <= offset }
        let anchor = count > 0 ? escapeEnds[count - 1] : (text: 0, source: range.lowerBound + 1)
        return anchor.source + offset - anchor.text
      }
      return position(part.lowerBound)..<position(part.upperBound)
    }

    /// The strings at or below this value in their order, keys included.
    fileprivate var strings: [Node] {
      switch content {
      case .string: [self]
      case .number, .literal: []
      case .array(let items): items.flatMap(\.strings)
      case .object(let members): members.flatMap { member in [member.key] + member.value.strings }
      }
    }
  }

  package let source: [UInt8]
  /// The top-level values; JSON Lines have any number.
  package let roots: [Node]

  /// Nil unless the text is a sequence of valid values.
  package init?(_ source: [UInt8]) {
    guard let roots = source.withUnsafeBufferPointer(JSONReader.nodes(of:)) else { return nil }
    self.source = source
    self.roots = roots
  }

  /// Writes the document with new strings in place of some values, which are given in their order.
  package func serialized(replacing changes: [(node: Node, text: String)]) -> [UInt8] {
    var (result, copied): ([UInt8], Int) = ([], 0)
    for (node, text) in changes {
      result += source[copied..<node.range.lowerBound]
      result += JSONOutput.string(text).line.utf8
      copied = node.range.upperBound
    }
    return result + source[copied...]
  }

  /// Writes the document with each string transformed, keys included.
  package func serialized(changingStrings change: (String) -> String) -> [UInt8] {
    var changes: [(node: Node, text: String)] = []
    for node in roots.flatMap(\.strings) {
      guard let old = node.string, case let new = change(old), new != old else { continue }
      changes.append((node, new))
    }
    return serialized(replacing: changes)
  }
}
