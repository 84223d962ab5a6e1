/// The words of a message, for recognising one error in the different lines that pass it on.
///
/// Each program that passes an error on puts its own words in front, so the reason stays at the end.
package struct ErrorWords {
  private let words: [String]

  /// Shorter endings, such as `no such file or directory`, are common to many different errors.
  private static let minWordsOfReason = 6
  /// Enough for two lines that were also logged at the same moments.
  private static let minWordsOfPhrase = 4
  /// A line with fewer words, such as `Exception trace:`, says nothing by itself.
  private static let minWordsOfSentence = 3
  private static let maxWords = 200
  private static let minBytesOfID = 16
  private static let separators = Set(" \t\n\"'`\\,;=()[]{}".utf8)
  private static let punctuation = Set(".:!?".utf8)

  package init(_ message: String) {
    let parts = message.lowercased().utf8.split(whereSeparator: Self.separators.contains)
    let all: [String] = parts.suffix(Self.maxWords).compactMap { part in
      guard !Self.isID(part) else { return nil }
      let end = part.lastIndex { byte in !Self.punctuation.contains(byte) }
      return end.map { end in String(decoding: part[...end], as: UTF8.self) }
    }
    // Ruby repeats the type of an exception after its message.
    words = all.count > 1 && all.first == all.last ? all.dropLast() : all
  }

  /// A UUID or a hash, which differs in each line of one error.
  private static func isID(_ word: some Collection<UInt8>) -> Bool {
    word.count >= minBytesOfID && word.allSatisfy("0123456789abcdef-:".utf8.contains)
  }

  /// Whether it has enough words to mean something without the lines around it.
  package var isSentence: Bool {
    words.count { word in word.count(where: \.isLetter) > 1 } >= Self.minWordsOfSentence
  }

  /// Whether it has the whole of another message, which is long enough to mean something.
  package func contains(_ other: ErrorWords) -> Bool {
    other.isSentence && words.contains(other.words)
  }

  /// Whether one message contains the other, or ends with a reason that the other one also gives.
  ///
  /// Lines that were logged at the same moments need a shorter ending.
  package func sharesReason(with other: ErrorWords, atSameMoments: Bool = false) -> Bool {
    guard !words.isEmpty, words != other.words else { return !words.isEmpty }
    let (shorter, longer) = words.count < other.words.count ? (self, other) : (other, self)
    if longer.contains(shorter) { return true }
    let length = atSameMoments ? Self.minWordsOfPhrase : Self.minWordsOfReason
    // Messages that also begin alike differ in a value, such as a host or a column.
    guard shorter.words.count >= length, words.first != other.words.first else { return false }
    return words.contains(other.words.suffix(length)) || other.words.contains(words.suffix(length))
  }
}
