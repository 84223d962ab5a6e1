/// Every number by which a change is linked to a failure, each with its reason.
///
/// Times are seconds.
enum ChangePolicy {
  /// A service that has worked for so long after a change did not fail of it.
  static let maxDelay = 600.0
  /// A change without a link that has worked for so long is not even a hint.
  static let maxHintDelay = 60.0
  /// The clocks of a file and of a log differ by up to so much.
  static let clockSlack = 2.0
  /// More words in common with the error say no more, since a long line has many.
  static let maxSharedWords = 3
  /// Shorter words of an earlier error are in any line by chance.
  static let minFailedWordLength = 4
  /// So many additions at once set up something new; two may be a mistake beside a harmless edit.
  static let minAdditionsOfSetup = 3
  /// The changes that are looked at; a larger difference is a new project.
  static let maxChanges = 256
}
