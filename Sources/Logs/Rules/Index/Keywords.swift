import LogStream
import Matching

/// Pieces of words by which a line is kept while a log is read.
///
/// A keyword shows that a line may report a failure, or that a program serves. Only the few kept
/// lines are classified later.
package enum Keywords {
  /// In lines that report a failure: `dial tcp 172.18.0.2:5432: connect: connection refused`.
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
    "already", "mandatory", "unavailable", "existent",
  ]

  /// In lines of a program that serves: `database system is ready to accept connections`.
  private static let ready = [
    "ready", "listen", "serving", "accept", "startup", "running on", "running at",
    "launched",
  ]

  /// In lines that say that a program starts or where it serves, but also in many others.
  private static let activity = [
    "start", "boot", "initiali", "running", "available", "port", "http:", "https:",
  ]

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
