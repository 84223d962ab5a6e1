import Basics

/// How long a line of a followed log is held back, since one of the next may call a word of it a secret.
package enum LabelWait {
  /// For any line: a program writes the lines of one failure at once.
  package static let short: Duration = .milliseconds(300)
  /// For a line with a word that looks like a password or a key.
  package static let long: Duration = .seconds(2)

  private static let minWordLength = 6
  /// Ordinary words have fewer letters.
  private static let minPhraseLength = 15

  /// Whether a line has a word that looks like a password or a key.
  package static func isLong(for bytes: [UInt8]) -> Bool {
    var start = 0
    while start < bytes.count {
      let end = bytes.run(from: start) { byte in
        !byte.isSpace && !byte.isQuote && !byte.isOne(of: "=,;()[]{}<>\\")
      }
      if end - start >= minWordLength, mayBeSecret(bytes[start..<end]),
        !PublicLabels.precede(start, in: bytes)
      {
        return true
      }
      start = end + 1
    }
    return false
  }

  private static func mayBeSecret(_ text: ArraySlice<UInt8>) -> Bool {
    let word = text.trimming { byte in byte.isOne(of: ".:") }
    let letters = word.count(where: \.isLetter)
    // Times, sizes, paths, URLs, versions and the names of classes.
    guard letters >= 3, word.first != UInt8(ascii: "/"),
      !word.contains(where: { byte in byte.isOne(of: ".:") || byte >= 0x80 })
    else { return false }
    if word.allSatisfy({ byte in byte.isLetter || byte.isOne(of: "-_/") }) {
      return letters >= minPhraseLength && !word.contains(where: \.isUpper)
        || SecretValues.isScrambled(word)
    }
    return Redactor.isSearchable(word)
  }
}
