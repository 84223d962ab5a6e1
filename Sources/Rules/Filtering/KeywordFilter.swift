import LogStream
import Matching

/// Short pieces of words by which a line is kept while a log is read.
///
/// They show that it may say that something went wrong, or that a program serves. What the line really
/// says is judged later, for few lines.
package enum KeywordFilter {
  /// In lines that tell of a failure.
  package static let failure = [
    "fail", "error", "cannot", "can't", "could not", "couldn't", "can not", "unable", "refus",
    "denied", "invalid", "missing", "not found", "no such", "unknown", "unexpected", "exception",
    "abort", "fatal", "panic", "illegal", "not allowed", "not permitted", "unsupported",
    "not supported", "must ", "required", "not exist", "n't exist", "timed out", "timeout",
    "corrupt", "incompatible", "crash", "killed", "too ", "is not", "was not", "not a ", "signal",
    "sigill", "sigsegv", "exited", "unhealthy", "unreachable", "no space", "in use", "pending",
    "expired", "mismatch", "not set", "not ready", "should", "please", "incorrect",
    "no valid", "exceed", "different", "no longer", "need", "does not", "doesn't", "defined",
    "no config", "waiting for", "lacks", "wrong", "undefined", "greater than", "less than",
    "cannot be", "eaddrinuse", "econnrefused", "readonly", "read-only", "usage:", "unrecogni",
    "already", "mandatory", "unavailable",
  ]

  /// In lines that tell that a program serves.
  package static let ready = [
    "ready", "listen", "serving", "accept", "startup", "running on", "running at",
    "launched",
  ]

  /// In the lines with which a program starts.
  package static let start = ["starting", "started", "boot", "initiali"]

  /// In lines that say where a program serves, but also in too many others to search a long log for.
  static let activity = ["start", "running", "available", "port", "http:", "https:"]

  /// What a text may tell, the weightiest last.
  package enum Mark: Comparable {
    case activity, ready, failure
  }

  /// So many bytes of a text are looked at.
  static let maxBytes = 2048

  /// All words with their marks.
  static let marked: [(literal: [UInt8], mark: Mark)] =
    [(failure, Mark.failure), (ready, .ready), (start + activity, .activity)].flatMap {
      words, mark in
      words.map { (Array($0.utf8), mark) }
    }

  private static let scanner = LiteralScanner(marked.map(\.literal), isFolding: true)

  /// The weightiest mark in a text.
  package static func found(in text: UnsafeRawBufferPointer) -> Mark? {
    var found: Mark?
    _ = scanner.contains(in: ByteText(text)[0..<maxBytes]) { hit in
      found = max(found ?? .activity, marked[hit.literal].mark)
      return found == .failure
    }
    return found
  }
}
