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

  /// Copies a text in the spelling in which marks are compared: small letters, blanks for `-` and `_`.
  package static func fold(_ text: UnsafeRawBufferPointer) -> [UInt8] {
    Array(unsafeUninitializedCapacity: text.count) { folded, count in
      for place in 0..<text.count { folded.initializeElement(at: place, to: text[place].folded) }
      count = text.count
    }
  }

  /// What a text may tell.
  enum Mark {
    case failure, ready, activity
  }

  /// So many bytes of a text are looked at.
  static let maxBytes = 2048

  /// The mark in a text; failure counts first, activity last.
  static func found(in text: UnsafeRawBufferPointer) -> Mark? {
    let end = min(text.count, maxBytes)
    guard end >= 4, let start = text.baseAddress else { return nil }
    let table = table
    return table.starts.withUnsafeBufferPointer { starts in
      var found: Mark?
      for at in 0...(end - 4) {
        let group = starts[slot(start.loadUnaligned(fromByteOffset: at, as: UInt32.self))]
        guard group != 0 else { continue }
        for (word, mark) in table.groups[Int(group) - 1]
        where text.holds(word, at: at) {
          if mark == .failure { return mark }
          if found != .ready { found = mark }
        }
      }
      return found
    }
  }

  private static let slotBits: UInt32 = 14

  /// A hash of four bytes in which capital and small letters are the same.
  private static func slot(_ bytes: UInt32) -> Int {
    Int(((bytes | 0x2020_2020) &* 0x9E37_79B1) &>> (32 - slotBits))
  }

  /// The marks by their first four bytes; none is shorter.
  private struct Table {
    /// 0, or one more than the place in `groups`.
    var starts = [UInt8](repeating: 0, count: 1 << Int(slotBits))
    var groups: [[(word: [UInt8], mark: Mark)]] = []

    init() {
      for word in failure { add(word, .failure) }
      for word in ready { add(word, .ready) }
      for word in start + activity { add(word, .activity) }
    }

    private mutating func add(_ word: String, _ mark: Mark) {
      // `not found` is written `not-found` and `NOT_FOUND` too.
      let slots = " -_".utf8.map { joint in
        word.utf8.map { $0 == 0x20 ? joint : $0 }
          .withUnsafeBytes { slot($0.loadUnaligned(as: UInt32.self)) }
      }
      for slot in Set(slots) {
        if starts[slot] == 0 {
          groups.append([])
          starts[slot] = UInt8(groups.count)
        }
        groups[Int(starts[slot]) - 1].append((word.utf8.map(\.folded), mark))
      }
    }
  }

  private static let table = Table()
}
