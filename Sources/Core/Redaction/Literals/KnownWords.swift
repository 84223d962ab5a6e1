import Basics

/// Recognises the values that are harmless as a whole: numbers, paths, hosts and known names.
struct KnownWords {
  let lists: HarmlessWords
  /// The names that the project and the file itself use, and their words, in lower case.
  var names: Set<String>

  private static let inflections = ["s", "es", "d", "ed", "ing", "r", "er", "ly"]
  private static let maxDigits = 5

  /// The runs of letters and digits of a text.
  static func words(of text: ArraySlice<UInt8>) -> [ArraySlice<UInt8>] {
    text.split { byte in !byte.isAlphanumeric && byte < 0x80 }
  }

  /// The forms in which the words of a name are looked up.
  static func forms(of name: ArraySlice<UInt8>) -> [String] {
    words(of: name).flatMap { word in [word.lowercased] + SecretNames.words(of: word) }
  }

  func isHarmless(_ value: ArraySlice<UInt8>) -> Bool {
    if value.allSatisfy({ byte in byte.isDigit || byte.isOne(of: " +-()/") }),
      value.count(where: \.isDigit) > Self.maxDigits + 1
    {
      // Any other long number may be a code or a telephone number.
      return ReadableText.isDate(value) || Self.isRound(value) || Self.isRange(value)
    }
    return isLocation(value) || ReadableText.isDate(value) || hasOnlyKnownWords(value)
  }

  /// Whether a run of letters and digits is a small number, a quantity, or made of known words.
  func isKnown(_ word: ArraySlice<UInt8>) -> Bool {
    if word.count <= 2 || isListed(word.lowercased) { return true }
    // Emoji and other symbols begin with these bytes in UTF-8.
    if [0xE2, 0xF0].contains(word.first), word.allSatisfy({ byte in byte >= 0x80 }) { return true }
    let number = word.prefix(while: \.isDigit)
    guard number.isEmpty else {
      let unit = word.dropFirst(number.count)
      return (number.count <= Self.maxDigits || Self.isRound(number)) && unit.allSatisfy(\.isLetter)
        && isKnown(unit)
    }
    let letters = word.prefix { byte in !byte.isDigit }
    let version = word.dropFirst(letters.count)
    guard version.count <= 2, version.allSatisfy(\.isDigit) else { return false }
    let parts = SecretNames.words(of: letters).filter { part in !isListed(part) }
    return parts.count <= 1 && parts.allSatisfy { part in part.utf8.count <= 2 }
  }

  private func isListed(_ word: String) -> Bool {
    func has(_ form: String) -> Bool { lists.technical.contains(form) || names.contains(form) }
    return has(word)
      || Self.inflections.contains { ending in
        guard word.hasSuffix(ending), word.utf8.count > ending.utf8.count + 2 else { return false }
        let stem = String(word.dropLast(ending.count))
        return has(stem) || ending == "ing" && has(stem + "e")
      }
  }

  private func hasOnlyKnownWords(_ value: ArraySlice<UInt8>) -> Bool {
    let words = Self.words(of: value)
    // Punctuation inside of a word is typical of a password, and parts it into short pieces.
    let isBroken = zip(words, words.dropFirst()).contains { one, next in
      let gap = value[one.endIndex..<next.startIndex]
      return gap.count <= 2 && !gap.contains(where: \.isSpace)
        && gap.contains { byte in byte.isOne(of: "!#$%&^~?@") }
    }
    let pieces = words.count { word in
      word.count == 2 && word.contains(where: \.isLetter) && !isListed(word.lowercased)
    }
    return !isBroken && pieces <= 3
      && words.allSatisfy { word in
        // The letter of an escape such as `\n` is no part of the word.
        let isEscaped = value[..<word.startIndex].last?.isBackslash == true
        return isKnown(word) || isEscaped && isKnown(word.dropFirst())
      }
  }

  /// Whether a value is a path, a file name, a host or a dotted name, also with a port.
  private func isLocation(_ value: ArraySlice<UInt8>) -> Bool {
    let isPlain = value.allSatisfy { byte in
      byte.isNameByte || byte == MaskedText.filler || byte.isOne(of: "/:*~{}<>")
    }
    guard isPlain, !value.starts(with: "s/".utf8), !SecretValues.looksGenerated(value) else {
      return false
    }
    let root = value.drop { byte in byte == MaskedText.filler || byte.isOne(of: ".~") }
    if root.first == UInt8(ascii: "/") || value.starts(with: "unix:/".utf8) { return true }
    let parts = value.split(separator: UInt8(ascii: ":"))
    guard let name = parts.first, parts.dropFirst().allSatisfy(hasOnlyKnownWords) else {
      return false
    }
    if parts.count == 2, parts[1].count > 1, UInt16(parts[1].lowercased) != nil { return true }
    guard let dot = name.lastIndex(of: UInt8(ascii: ".")) else {
      return name.last == UInt8(ascii: "/")
    }
    return isListed(name[(dot + 1)...].lowercased)
  }

  private static func isRound(_ digits: ArraySlice<UInt8>) -> Bool {
    UInt64(digits.lowercased).map { number in
      number.isMultiple(of: 1000) || number.isMultiple(of: 1024) || number.isMultiple(of: 3600)
        || number.nonzeroBitCount == number.bitWidth - number.leadingZeroBitCount
    } ?? false
  }

  /// Whether a value is a range of ports: `8000-8010`.
  private static func isRange(_ value: ArraySlice<UInt8>) -> Bool {
    let ends = value.split(separator: UInt8(ascii: "-")).map { end in UInt16(end.lowercased) ?? 0 }
    return ends.count == 2 && ends[0] > 1000 && ends[0] < ends[1]
  }
}
