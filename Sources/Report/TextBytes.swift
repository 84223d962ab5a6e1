/// Classes of ASCII bytes; every other byte is in none of them.
extension UInt8 {
  var isDigit: Bool { (0x30...0x39).contains(self) }
  var isLetter: Bool { (0x61...0x7a).contains(self | 0x20) }
  var isAlphanumeric: Bool { isDigit || isLetter }
  var isHexDigit: Bool { isDigit || (0x61...0x66).contains(self | 0x20) }
  /// Letters, digits, `_` and `-`.
  var isTokenByte: Bool { isAlphanumeric || self == UInt8(ascii: "_") || self == UInt8(ascii: "-") }
  var isSpace: Bool { self == 0x20 || (0x09...0x0d).contains(self) }
}

extension [UInt8] {
  /// The end of the longest run from `start` whose bytes all pass.
  func run(from start: Int, while passes: (UInt8) -> Bool) -> Int {
    var end = start
    while end < count, passes(self[end]) { end += 1 }
    return end
  }

  /// Whether an ASCII text in lower case stands at a position, in either case.
  func has(_ text: String, at start: Int) -> Bool {
    dropFirst(start).lazy.map { $0.isLetter ? $0 | 0x20 : $0 }.starts(with: text.utf8)
  }
}
