import Basics

/// One line of a script or of settings in any notation, as words and punctuation.
struct LineWords {
  struct Token {
    /// Without quotes.
    let range: Range<Int>
    var isQuoted = false
    /// The punctuation that it is; nil for a word.
    var mark: UInt8?

    func isMark(_ marks: StaticString) -> Bool { mark?.isOne(of: marks) == true }
  }

  private(set) var tokens: [Token] = []
  /// The text of the comment that ends the line.
  private(set) var comment: Range<Int>?
  /// Where the comment's marker begins, or else the line ends.
  private(set) var end: Int

  init(_ line: Range<Int>, of bytes: [UInt8]) {
    end = line.upperBound
    var index = line.lowerBound
    while true {
      index = bytes.run(from: index, limit: end - index, while: \.isSpace)
      guard index < end else { return }
      if let marker = commentMarker(at: index, in: bytes) {
        (comment, end) = (min(index + marker, end)..<end, index)
        return
      }
      let token = token(at: index, in: bytes)
      tokens.append(token)
      index = min(token.range.upperBound + (token.isQuoted ? 1 : 0), end)
    }
  }

  /// Whether the token at an index is one of some marks.
  func has(_ marks: StaticString, at index: Int) -> Bool {
    tokens.indices.contains(index) && tokens[index].isMark(marks)
  }

  /// Whether the token at an index is a name to which the next one assigns something.
  func isAssigned(at index: Int, in bytes: [UInt8]) -> Bool {
    guard tokens[index].mark == nil else { return false }
    return has(":", at: index + 1)
      || has("=", at: index + 1) && !has("=", at: index + 2)
        && bytes[tokens[index].range].allSatisfy(\.isNameByte)
  }

  /// The length of the marker that begins a comment.
  private func commentMarker(at index: Int, in bytes: [UInt8]) -> Int? {
    if bytes.has("#", at: index), tokens.isEmpty || bytes[index - 1].isSpace { return 1 }
    guard tokens.isEmpty else { return nil }
    let markers: [StaticString] = [";", "//", "<!--"]
    return markers.first { marker in bytes.has(marker, at: index) }?.utf8CodeUnitCount
  }

  private func token(at start: Int, in bytes: [UInt8]) -> Token {
    let first = bytes[start]
    var index = start + 1
    if first.isOne(of: "\"'") {
      while index < end, bytes[index] != first { index += bytes[index].isBackslash ? 2 : 1 }
      return Token(range: (start + 1)..<min(index, end), isQuoted: true)
    }
    if isMark(at: start, in: bytes) || first == UInt8(ascii: ":") && tokens.last?.isQuoted == true {
      return Token(range: start..<index, mark: first)
    }
    var isURL = false
    while index < end, !bytes[index].isSpace, !bytes[index].isOne(of: "\"'"),
      isURL && bytes[index].isOne(of: "=&") || !isMark(at: index, in: bytes)
    {
      if bytes.has("://", at: index) { isURL = true }
      index += 1
    }
    return Token(range: start..<index)
  }

  private func isMark(at index: Int, in bytes: [UInt8]) -> Bool {
    bytes[index].isOne(of: "{}[](),;<>=|&`")
      || bytes[index] == UInt8(ascii: ":") && (index + 1 == end || bytes[index + 1].isSpace)
  }
}
