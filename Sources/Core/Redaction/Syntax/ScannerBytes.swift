import Basics

/// The ASCII classes that the scanner distinguishes.
extension UInt8 {
  /// Whether the byte is a letter, a digit, `_` or `-`, as in keys.
  package var isTokenByte: Bool { isAlphanumeric || self == 0x5f || self == 0x2d }
  /// Whether the byte is a token byte or `.`, as in names of settings and hosts.
  var isNameByte: Bool { isTokenByte || self == 0x2e }
  var isBase64Byte: Bool { isTokenByte || self == 0x2b || self == 0x2f }
  package var isSpace: Bool { self == 0x20 || self &- 0x09 < 5 }
  /// A line break, or the 0 that stands for the end of the text.
  var isLineEnd: Bool { self == 0x0a || self == 0x0d || self == 0 }
  var isQuote: Bool { self == 0x22 || self == 0x27 || self == 0x60 }
  var isBackslash: Bool { self == 0x5c }

  /// Whether the byte is among some ASCII characters.
  @inline(__always)
  func isOne(of characters: StaticString) -> Bool {
    var index = 0
    while index < characters.utf8CodeUnitCount {
      if characters.utf8Start[index] == self { return true }
      index += 1
    }
    return false
  }
}

extension [UInt8] {
  /// The byte at an index, or 0 outside the bounds, so that rules can look around freely.
  func at(_ index: Int) -> UInt8 { index >= 0 && index < count ? self[index] : 0 }

  /// The end of the longest run from `start` whose bytes all pass, at most `limit` bytes long.
  @inline(__always)
  package func run(from start: Int, limit: Int = .max, while passes: (UInt8) -> Bool) -> Int {
    var end = start
    let bound = Swift.min(count, limit == .max ? count : start + limit)
    while end < bound, passes(self[end]) { end += 1 }
    return end
  }

  /// The start of the longest run up to `end` whose bytes all pass, at most `limit` bytes long.
  @inline(__always)
  func run(before end: Int, limit: Int, while passes: (UInt8) -> Bool) -> Int {
    var start = end
    while start > 0, end - start < limit, passes(at(start - 1)) { start -= 1 }
    return start
  }

  /// Whether a text occurs at an index, ignoring case.
  @inline(__always)
  package func has(_ text: StaticString, at start: Int) -> Bool {
    // The first byte decides most calls.
    (text.utf8CodeUnitCount == 0 || at(start) | 0x20 == text.utf8Start[0] | 0x20)
      && hasWhole(text, at: start)
  }

  @inline(never)
  private func hasWhole(_ text: StaticString, at start: Int) -> Bool {
    guard start >= 0, start + text.utf8CodeUnitCount <= count else { return false }
    var index = 0
    while index < text.utf8CodeUnitCount {
      let (byte, wanted) = (self[start + index], text.utf8Start[index])
      guard byte == wanted || wanted.isLetter && byte | 0x20 == wanted | 0x20 else { return false }
      index += 1
    }
    return true
  }

  /// The bytes with a new text in each range; the ranges are in order and do not overlap.
  package func replacing(ranges: [(Range<Int>, String)]) -> [UInt8] {
    var (result, copied): ([UInt8], Int) = ([], 0)
    result.reserveCapacity(count)
    for (range, text) in ranges {
      result += self[copied..<range.lowerBound]
      result += text.utf8
      copied = range.upperBound
    }
    return result + self[copied...]
  }

  /// The bytes with each `%XX` decoded.
  package var percentDecoded: [UInt8] {
    var (result, rest): ([UInt8], ArraySlice<UInt8>) = ([], self[...])
    while let byte = rest.popFirst() {
      let isEscape = byte == UInt8(ascii: "%") && rest.prefix(2).count(where: \.isHexDigit) == 2
      result.append(isEscape ? UInt8(rest.prefix(2).lowercased, radix: 16) ?? byte : byte)
      if isEscape { rest.removeFirst(2) }
    }
    return result
  }

  /// Whether one of the texts ends right before an index, ignoring case.
  func has(oneOf texts: [StaticString], before end: Int) -> Bool {
    texts.contains { has($0, at: end - $0.utf8CodeUnitCount) }
  }
}

extension StaticString {
  var bytes: [UInt8] { withUTF8Buffer { Array($0) } }
}

extension ArraySlice<UInt8> {
  var lowercased: String { String(decoding: self, as: UTF8.self).lowercased() }
}
