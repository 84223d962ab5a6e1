/// The words of a message, for recognising one error in the different lines that pass it on.
///
/// Each program that passes an error on puts its own words in front, so the reason stays at the end.
struct ErrorWords {
  private let words: [String]

  /// Shorter endings, such as `no such file or directory`, are common to many different errors.
  private static let minWordsOfReason = 6
  /// Enough for two lines that were also logged at the same moments.
  private static let minWordsOfPhrase = 4
  /// A line with fewer words, such as `Exception trace:`, says nothing by itself.
  private static let minWordsOfSentence = 3
  private static let maxWords = 200
  private static let separators = Set(" \t\n\"'`\\,;=()[]{}".utf8)
  private static let punctuation = Set(".:!?".utf8)

  init(_ message: String) {
    let parts = message.lowercased().utf8.split(whereSeparator: Self.separators.contains)
    let all: [String] = parts.suffix(Self.maxWords).compactMap { part in
      let end = part.lastIndex { byte in !Self.punctuation.contains(byte) }
      return end.map { end in String(decoding: part[...end], as: UTF8.self) }
    }
    // Ruby repeats the type of an exception after its message.
    words = all.count > 1 && all.first == all.last ? all.dropLast() : all
  }

  /// Whether it has enough words to mean something without the lines around it.
  var isSentence: Bool {
    words.count { word in word.count(where: \.isLetter) > 1 } >= Self.minWordsOfSentence
  }

  /// Whether one message ends with a reason that the other one also gives.
  func sharesReason(with other: ErrorWords) -> Bool {
    sharesEnding(with: other, length: Self.minWordsOfReason)
  }

  /// The same for a shorter ending, which needs a second sign.
  func sharesPhrase(with other: ErrorWords) -> Bool {
    sharesEnding(with: other, length: Self.minWordsOfPhrase)
  }

  private func sharesEnding(with other: ErrorWords, length: Int) -> Bool {
    guard !words.isEmpty, words != other.words else { return !words.isEmpty }
    guard min(words.count, other.words.count) >= length else { return false }
    if words.contains(other.words) || other.words.contains(words) { return true }
    // Messages that also begin alike differ in a value, such as a host or a column.
    guard words.first != other.words.first else { return false }
    return words.contains(other.words.suffix(length)) || other.words.contains(words.suffix(length))
  }
}
