import LogStream

/// Decides by its bytes alone whether a word differs between lines of one template.
///
/// Variable are: whatever holds a digit (numbers, ids, times, addresses, durations with their unit),
/// paths, URLs, qualified names of three parts or more, names with a host after `@`, and eight or more
/// hexadecimal digits. Cost: linear in the word.
enum VariableWord {
  /// The minimum length at which a word of only hexadecimal letters counts as an id.
  private static let minHexDigits = 8

  /// Whether the word at a range varies, given the union of its classes.
  static func isVariable(_ text: ByteText, _ word: Range<Int>, _ classes: TokenBytes) -> Bool {
    if classes.contains(.digit) || isLongHex(word.count, classes) { return true }
    return !classes.isDisjoint(with: [.slash, .backslash]) && isPath(text, word)
      || !classes.isDisjoint(with: [.slash, .dot]) && isQualified(text, word, classes)
      || classes.contains(.at) && hasHost(text, word)
  }

  /// Whether a word of some length is a run of hexadecimal digits: `deadbeef`, not `feed`.
  static func isLongHex(_ length: Int, _ classes: TokenBytes) -> Bool {
    length >= minHexDigits && classes.isSubset(of: [.digit, .letter, .upper])
  }

  /// Whether a word with colons is one thing: a URL, or an address of hexadecimal groups.
  static func isOneDespiteColons(_ text: ByteText, _ word: Range<Int>, _ classes: TokenBytes)
    -> Bool
  {
    classes.contains(.slash) && text[word].contains("://") || isHexGroups(text, word)
  }

  /// Three or more groups of up to four hexadecimal digits, with a decimal one: `FF:F2:9F:16:EA`.
  private static func isHexGroups(_ text: ByteText, _ word: Range<Int>) -> Bool {
    var groups = 1
    var length = 0
    var hasDigit = false
    for offset in word {
      let byte = TokenBytes.of(text[offset])
      if byte == .colon {
        if length == 0 { return false }
        groups += 1
        length = 0
      } else {
        guard byte.isSubset(of: [.digit, .letter, .upper]), length < 4 else { return false }
        if byte == .digit { hasDigit = true }
        length += 1
      }
    }
    return groups >= 3 && length > 0 && hasDigit
  }

  /// A leading slash, or two anywhere: `/var/lib/weaviate`, not `a/b`.
  private static func isPath(_ text: ByteText, _ word: Range<Int>) -> Bool {
    func isSlash(_ offset: Int) -> Bool { text[offset] == UInt8(ascii: "/") }
    func isBackslash(_ offset: Int) -> Bool { text[offset] == UInt8(ascii: "\\") }
    if word.count > 1, isSlash(word.lowerBound) || isBackslash(word.lowerBound) { return true }
    return word.count(where: isSlash) >= 2 || word.count(where: isBackslash) >= 2
  }

  /// Names joined by dots or slashes, three or more: `org.example.Server`, `a/b.c`.
  private static func isQualified(
    _ text: ByteText, _ word: Range<Int>, _ classes: TokenBytes
  ) -> Bool {
    let allowed: TokenBytes = [.digit, .letter, .upper, .beyondHex, .nameMark, .dot, .slash]
    guard classes.isSubset(of: allowed) else { return false }
    var names = 0
    var isInside = false
    for offset in word {
      let isJoint = text[offset] == UInt8(ascii: ".") || text[offset] == UInt8(ascii: "/")
      if !isJoint, !isInside { names += 1 }
      if names == 3 { return true }
      isInside = !isJoint
    }
    return false
  }

  /// A name, `@` and a host: `admin@example`.
  private static func hasHost(_ text: ByteText, _ word: Range<Int>) -> Bool {
    word.count > 2
      && text[(word.lowerBound + 1)..<(word.upperBound - 1)].firstIndex(of: UInt8(ascii: "@"))
        != nil
  }
}
