import Basics

/// Sentences for people are harmless, apart from the values that they mention.
extension LiteralJudge {
  /// Whether words are a sentence, as opposed to a passphrase.
  func isSentence(_ text: ArraySlice<UInt8>, isMessage: Bool) -> Bool {
    let words = text.split(whereSeparator: \.isSpace).compactMap { word in
      KnownWords.words(of: word).first
    }
    guard let first = words.first?.first, words.count > 1 else { return false }
    if words.count > 2, words.contains(where: { word in lists.grammar.contains(word.lowercased) }) {
      return true
    }
    // The lists have only English words, so the form has to tell in other languages.
    let isCapitalized = first.isUpper || first >= 0x80
    let isPunctuated = text.last?.isOne(of: ".:?\u{1}") == true
    let isMostlyKnown = words.count(where: known.isKnown) * 2 > words.count
    return isMessage
      ? isCapitalized || isPunctuated || isMostlyKnown
      : isCapitalized && (isPunctuated && words.count > 2 || isMostlyKnown)
  }

  /// A comment is prose, or else code or a setting that is out of use.
  func unknownParts(ofComment comment: ArraySlice<UInt8>) -> [Range<Int>] {
    comment.split(separator: 0x0a).flatMap { line -> [Range<Int>] in
      let text = line.drop { byte in !byte.isAlphanumeric && byte < 0x80 && !byte.isOne(of: "\"'/")
      }
      // Code and settings are written in ASCII.
      let isProse =
        text.first(where: \.isLetter)?.isUpper == true || text.contains { byte in byte >= 0x80 }
        || isSentence(text, isMessage: false)
      return unknownParts(ofProse: text, isTrusted: isProse)
    }
  }

  /// In a trusted text, plain words are harmless unless it speaks of a secret or assigns them.
  func unknownParts(ofProse text: ArraySlice<UInt8>, isTrusted: Bool = true) -> [Range<Int>] {
    let hasCue = KnownWords.forms(of: text).contains(where: lists.isCue)
    var parts = unknownParts(ofQuotesIn: text, quotes: "\"'")
    var isAssigned = false
    var last: Range<Int>?
    let pieces = text.split { byte in byte.isSpace || byte.isOne(of: "\"'`()[]{},;<>") }
    for (index, piece) in pieces.enumerated() {
      var word = piece.trimming { byte in byte.isOne(of: ".:!?*") }
      if let url = unknownParts(ofURL: word) {
        parts += url
        continue
      }
      if let sign = word.firstIndex(of: UInt8(ascii: "=")),
        sign < word.endIndex - 2 || word.count == 1
      {
        (word, isAssigned) = (word[(sign + 1)...], true)
      }
      let isLabel = piece.last == UInt8(ascii: ":")
      let isName = index == 0 && (isLabel || pieces.dropFirst().first?.first == UInt8(ascii: "="))
      let isShown =
        isName || known.isHarmless(word) || isCue(word)
        || isTrusted && !hasCue && !isAssigned && Self.isPlainWord(word)
      // Few words after a colon are a value, and many are the rest of the sentence.
      if isLabel, pieces.count - index <= 3, bytes.at(piece.endIndex + 1).isLower {
        isAssigned = true
      }
      guard !isShown else {
        parts += SecretValues.keys(in: word).map(\.range)
        last = nil
        continue
      }
      let isJoined = last.map { range in range.upperBound + 1 == word.startIndex } == true
      last = (isJoined ? last?.lowerBound ?? word.startIndex : word.startIndex)..<word.endIndex
      parts.append(last ?? word.indices)
    }
    return parts
  }

  private func isCue(_ word: ArraySlice<UInt8>) -> Bool {
    word.allSatisfy(\.isLetter) && lists.isCue(word.lowercased)
  }

  /// Whether a word is one of a natural language: letters, and at most one hyphen or slash.
  private static func isPlainWord(_ word: ArraySlice<UInt8>) -> Bool {
    let marks = word.filter { byte in !byte.isLetter && byte < 0x80 && byte != MaskedText.filler }
    return marks.count <= 1 && marks.allSatisfy { byte in byte.isOne(of: "-/\\") }
      && !SecretValues.isScrambled(word)
  }
}
