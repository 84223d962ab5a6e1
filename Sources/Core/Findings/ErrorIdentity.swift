import Basics

/// What an error is known by in the logs of all programs that pass it on.
///
/// Each program puts its own message around the one it was given, so an error is a chain of
/// messages. The identity has the kind of each: a hash of its words, without numbers and ids.
package struct ErrorIdentity: Equatable, Sendable {
  private struct Message: Equatable, Sendable {
    /// The hashes of its last word, its last two words and so on; the last one is its kind.
    ///
    /// A logger may put words of its own before a message.
    var endings: [UInt64]
    /// The words with at least two letters.
    let realWords: Int

    var words: Int { endings.count }
  }

  /// The messages of one line, the innermost last.
  private struct Chain: Equatable, Sendable {
    var messages: [Message] = []
    var firstWord: UInt64?
  }

  private let whole: Chain
  /// The same without the type of an exception.
  private let innermost: Chain
  private var wrappers: [Chain]

  /// A shorter reason, such as `no such file or directory`, is common to many different errors.
  private static let minWordsOfReason = 6
  /// Enough for two lines that were also logged at the same moments.
  private static let minWordsOfPhrase = 4
  /// A line with fewer words, such as `Exception trace:`, says nothing by itself.
  private static let minWordsOfSentence = 3
  private static let maxBytes = 2000
  private static let minBytesOfID = 16
  private static let blanks = Set(" \t\"'`\\".utf8)
  private static let brackets = Set("\n,;=()[]{}".utf8)
  private static let punctuation = Set(".:!?".utf8)
  /// These words begin a position, a reason or a further field.
  private static let joiningWords: Set<[UInt8]> = Set(
    ["-", "--", "at", "because"].map { word in Array(word.utf8) })

  package init(_ error: LoggedError) {
    whole = Self.chain(of: error.text)
    innermost = error.type == nil ? whole : Self.chain(of: error.message)
    wrappers = error.outer.map(Self.chain)
  }

  /// The identity of a line that was not read as an error, such as a message of the engine.
  package init(message: String) { self.init(LoggedError(message: message)) }

  /// Adds a line that came with each occurrence of the error.
  package mutating func add(wrapper: ErrorIdentity) { wrappers.append(wrapper.whole) }

  /// Whether it has enough words to mean something without the lines around it.
  package var isSentence: Bool { Self.isSentence(whole) }

  /// The hashes of the last words of its messages, by which an index finds errors with a common one.
  ///
  /// A message that is no sentence has none.
  package var phrases: Set<UInt64> {
    let sentences = whole.messages.filter { message in
      message.realWords >= Self.minWordsOfSentence
    }
    return Set(
      sentences.map { message in message.endings[min(message.words, Self.minWordsOfPhrase) - 1] })
  }

  /// Whether it says more than another error, as the wrapper of a message does.
  package func isLonger(than other: ErrorIdentity) -> Bool {
    whole.messages.flatMap(\.endings).count > other.whole.messages.flatMap(\.endings).count
  }

  /// Whether it has all messages of another error, however short that is.
  package func includes(_ other: ErrorIdentity) -> Bool { Self.has(whole, other.whole.messages) }

  /// Whether it or one of its wrappers passes on the innermost message of another error.
  package func passesOn(_ other: ErrorIdentity) -> Bool {
    Self.isSentence(other.innermost)
      && ([whole] + wrappers).contains { chain in Self.has(chain, other.innermost.messages) }
  }

  /// Whether it has the last message of another error, which is more than one word.
  package func hasInnermostMessage(of other: ErrorIdentity) -> Bool {
    let innermost = other.whole.messages.last { message in message.words > 1 }
    return innermost.map { message in Self.has(whole, [message]) } ?? false
  }

  /// Whether it gives the reason that another error or one of its wrappers gives.
  ///
  /// Lines that were logged at the same moments need a shorter reason.
  package func sharesReason(with other: ErrorIdentity, atSameMoments: Bool = false) -> Bool {
    let length = atSameMoments ? Self.minWordsOfPhrase : Self.minWordsOfReason
    return ([other.whole, other.innermost] + other.wrappers).contains { chain in
      Self.gives(whole, reasonOf: chain, length: length)
        || Self.gives(chain, reasonOf: whole, length: length)
    }
  }

  private static func gives(_ chain: Chain, reasonOf other: Chain, length: Int) -> Bool {
    if has(chain, other.messages) { return isSentence(other) || chain.messages == other.messages }
    // Lines that also begin alike differ in a value, such as a host or a column.
    guard chain.firstWord != other.firstWord else { return false }
    var words = 0
    let start = other.messages.indices.reversed().first { index in
      words += other.messages[index].words
      return words >= length
    }
    guard let start else { return false }
    var reason = Array(other.messages[start...])
    reason[0].endings.removeLast(words - length)
    return has(chain, reason)
  }

  private static func has(_ chain: Chain, _ messages: [Message]) -> Bool {
    guard let kind = messages.first?.endings.last else { return false }
    return chain.messages.indices.contains { index in
      chain.messages[index].endings.contains(kind)
        && chain.messages[(index + 1)...].starts(with: messages.dropFirst())
    }
  }

  private static func isSentence(_ chain: Chain) -> Bool {
    chain.messages.map(\.realWords).reduce(0, +) >= minWordsOfSentence
  }

  // MARK: Reading

  private static func chain(of text: String) -> Chain {
    var chain = Chain()
    var words: [[UInt8]] = []
    func endMessage() {
      guard let first = words.first else { return }
      chain.firstWord = chain.firstWord ?? FNV.hash(first)
      let realWords = words.count { word in word.count(where: isLetter) > 1 }
      var endings: [UInt64] = []
      for word in words.reversed() {
        endings.append(FNV.combine(endings.last ?? FNV.offsetBasis, FNV.hash(word)))
      }
      chain.messages.append(Message(endings: endings, realWords: realWords))
      words = []
    }
    let bytes = Array(text.lowercased().utf8.suffix(maxBytes))
    for part in bytes.split(whereSeparator: brackets.contains) {
      for token in part.split(whereSeparator: blanks.contains) {
        let end = token.lastIndex { byte in !punctuation.contains(byte) }
        let word = end.map { end in Array(token[...end]) } ?? []
        if joiningWords.contains(word) {
          endMessage()
          continue
        }
        if !varies(word) { words.append(word) }
        if word.count < token.count { endMessage() }
      }
      endMessage()
    }
    // Ruby repeats the type of an exception after its message.
    if chain.messages.count > 1, chain.messages.first == chain.messages.last {
      chain.messages.removeLast()
    }
    return chain
  }

  private static func isLetter(_ byte: UInt8) -> Bool { byte.isLetter || byte >= 0x80 }

  /// Whether a word is a number, a time, a UUID or a hash; `psycopg2` is a name.
  private static func varies(_ word: [UInt8]) -> Bool {
    word.first?.isDigit ?? true
      || word.count >= minBytesOfID && word.allSatisfy("0123456789abcdef-:".utf8.contains)
  }
}

extension DecisiveLine {
  package var identity: ErrorIdentity { ErrorIdentity(message: evidence.text) }
}
