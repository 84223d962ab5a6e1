import BuiltInPatterns
import LogStream
import Matching

/// Pieces of words by which a line is kept while a log is read.
///
/// A keyword shows that a line may report a failure, or that a program serves. Only the few kept
/// lines are classified later.
package enum Keywords {
  /// In lines that report a failure: `dial tcp 172.18.0.2:5432: connect: connection refused`.
  package static let failure: [String] = BuiltInPatterns.words("keywords/failure")

  /// In lines of a program that serves: `database system is ready to accept connections`.
  private static let ready = BuiltInPatterns.words("keywords/ready")

  /// In lines that say that a program starts or where it serves, but also in many others.
  private static let activity = BuiltInPatterns.words("keywords/activity")

  /// What a text may report, the most important last.
  package enum Mark: Comparable {
    case activity, ready, failure
  }

  /// So many bytes of a text are looked at.
  static let maxBytes = 2048

  /// All words with their marks.
  static let marked: [(literal: [UInt8], mark: Mark)] =
    [(failure, Mark.failure), (ready, .ready), (activity, .activity)].flatMap {
      words, mark in
      words.map { (Array($0.utf8), mark) }
    }

  private static let scanner = LiteralScanner(marked.map(\.literal), isFolding: true)

  /// The most important mark of the keywords in a text, whatever the rules are.
  package static func mark(in text: UnsafeRawBufferPointer) -> Mark? {
    var found: Mark?
    _ = scanner.contains(in: ByteText(text)[0..<maxBytes]) { hit in
      found = max(found ?? .activity, marked[hit.literal].mark)
      return found == .failure
    }
    return found
  }
}
