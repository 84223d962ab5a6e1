import Basics

/// How far the reader of a plain line has come, and all that its next step depends on.
package struct WordCursor: Equatable, Sendable {
  /// What stands before a word, which decides whether a number is a status.
  package enum Previous: UInt64, Sendable {
    case path, status, value
    /// A word that announces a status, such as `responded`, or HAProxy's timers.
    case announcement
    /// A word that the number belongs to, as in `user 500`.
    case noun
  }

  /// The offset after the last word.
  package var end: Int = 0
  /// A hash of the kinds of all words so far.
  package var column: UInt64 = FNV.offsetBasis
  package var wordsInRow: Int = 0
  /// The last word, if it is the key of the next one; otherwise empty.
  package var key: Range<Int> = 0..<0
  /// A number that only its position makes a status.
  package var unnamedStatus: Int?
  package var isStatusBeforeMethod: Bool = false
  /// Whether an equals sign follows the key.
  package var isKeyAssigned: Bool = false
  package var previous: Previous = .value
  package var hasSentence: Bool = false
  package var hasMethod: Bool = false
  package var isPastStatus: Bool = false

  package init() {}
}

/// The way to the next word that may be a status, a duration or another part of a request.
package struct WordStep: Sendable {
  /// The step holds only for a reader with this cursor.
  package let from: WordCursor
  /// The cursor after the words in between.
  package let to: WordCursor
  package let word: Range<Int>

  package init(from: WordCursor, to: WordCursor, word: Range<Int>) {
    (self.from, self.to, self.word) = (from, to, word)
  }
}
