import Findings

/// The one test for whether two error groups tell of the same failure.
extension ErrorList.Entry {
  /// The records that may lie between two lines of one failure, such as an exception and the exit.
  private static let maxRecordsApart = 6
  /// Many programs log only whole seconds.
  private static let maxSecondsApart = 1.0
  /// The same message at another time is another event.
  private static let maxSecondsOfEvent = 60.0
  /// A longer line about the end of a program may give a reason of its own.
  private static let maxWordsOfExitNotice = 5
  private static let exitWords: Set<String> = ["aborting", "exiting", "terminating", "quitting"]

  /// Whether it is a copy, a wrapper or a further line of another error, and adds no place in the code.
  package func isPart(of other: Self) -> Bool {
    guard id != nil, code == nil || code?.location == other.code?.location else { return false }
    if id == other.id || code != nil && error.type == other.error.type { return true }
    guard !other.isWarning, endedDuring(other) else { return false }
    return givesReason(of: other)
      || service == other.service
        && (isFragment || isExitNotice || isNext(to: other) || endsWith(other))
  }

  /// Whether it is an outer exception of another error, or a line that repeats its message.
  private func givesReason(of other: Self) -> Bool {
    // A client and its server word one failure differently, but log it at the same moments.
    let isAnswer = service != other.service && isSimultaneous(with: other)
    return identity.sharesReason(with: other.identity, atSameMoments: isAnswer)
  }

  /// Whether it is a plain line that stands next to the first and the last line of another error.
  private func isNext(to other: Self) -> Bool {
    // Many tools begin each line with `Error:`, which is no exception without a stack trace.
    let isToolError = error.type == "Error" && error.frame == nil
    guard isPlainLine || isToolError, work.allSatisfy(other.work.contains) else { return false }
    let pauses = secondsApart(from: other)
    // Without times, only a start between two lines shows that they do not belong together.
    if pauses.isEmpty, isNew != other.isNew { return false }
    let records = [
      extent.first.record - other.extent.first.record,
      extent.last.record - other.extent.last.record,
    ]
    return records.allSatisfy { distance in abs(distance) <= Self.maxRecordsApart }
      && pauses.allSatisfy { seconds in seconds <= Self.maxSecondsApart }
  }

  /// Whether its last line came with that of another error, as a supervisor's notice of a crash does.
  private func endsWith(_ other: Self) -> Bool {
    guard code == nil, extent.count <= other.extent.count, work.allSatisfy(other.work.contains)
    else { return false }
    guard let pause = extent.last.seconds(since: other.extent.last) else {
      return abs(extent.last.record - other.extent.last.record) <= 2 * Self.maxRecordsApart
    }
    return abs(pause) <= Self.maxSecondsApart
  }

  /// Whether both errors began at one moment and ended at one moment; false without times.
  private func isSimultaneous(with other: Self) -> Bool {
    secondsApart(from: other).count { seconds in seconds <= Self.maxSecondsApart } == 2
  }

  /// Whether it is no message by itself: a heading, a bare level, or a piece of printed data.
  package var isFragment: Bool {
    if code == nil, ["error", "error:"].contains(error.text.lowercased()) { return true }
    guard isPlainLine, let last = error.message.last else { return false }
    return last == ":" || ",]})".contains(last) && !identity.isSentence
  }

  /// Whether it only says that the program ends: `[Server] Aborting`.
  private var isExitNotice: Bool {
    let words = error.text.lowercased().split { character in !character.isLetter }
    return words.count <= Self.maxWordsOfExitNotice
      && words.contains { word in Self.exitWords.contains(String(word)) }
  }

  private var isPlainLine: Bool { id != nil && error.type == nil && code == nil }

  /// Whether it ended during another error; true where that is not known.
  package func endedDuring(_ other: Self) -> Bool {
    let before = other.extent.first.seconds(since: extent.last) ?? 0
    let after = extent.last.seconds(since: other.extent.last) ?? 0
    return max(before, after) <= Self.maxSecondsOfEvent
  }

  /// The seconds between the first lines and between the last lines, as far as they have times.
  private func secondsApart(from other: Self) -> [Double] {
    let offsets = [
      extent.first.seconds(since: other.extent.first),
      extent.last.seconds(since: other.extent.last),
    ]
    return offsets.compactMap(\.self).map(abs)
  }
}
