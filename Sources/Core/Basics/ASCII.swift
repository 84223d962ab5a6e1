/// Byte classes of ASCII; any other byte is in none of them.
extension UInt8 {
  @inlinable package var isDigit: Bool { self &- 0x30 < 10 }
  @inlinable package var isLower: Bool { self &- 0x61 < 26 }
  @inlinable package var isUpper: Bool { self &- 0x41 < 26 }
  @inlinable package var isLetter: Bool { (self | 0x20).isLower }
  @inlinable package var isAlphanumeric: Bool { isDigit || isLetter }
  @inlinable package var isHexDigit: Bool { isDigit || (self | 0x20) &- 0x61 < 6 }
  /// The value of a hexadecimal digit.
  @inlinable package var hexValue: UInt32? {
    isHexDigit ? UInt32(isDigit ? self - 0x30 : (self | 0x20) - 0x57) : nil
  }
  /// A space or a tab.
  @inlinable package var isBlank: Bool { self == 0x20 || self == 0x09 }

  /// Whether it is a letter, a digit or one of some marks.
  package func isAlphanumeric(or marks: String) -> Bool {
    isAlphanumeric || marks.utf8.contains(self)
  }

  /// The lower-case letter for a capital, and a space for what joins words: `not-found`.
  @inlinable package var folded: UInt8 {
    isUpper ? self | 0x20 : self == 0x2D || self == 0x5F ? 0x20 : self
  }
}

extension Character {
  /// Whether it is an ASCII letter, an ASCII digit or one of some marks.
  package func isAlphanumeric(or marks: String) -> Bool {
    asciiValue?.isAlphanumeric(or: marks) == true
  }
}
