import Findings
import ReportModel

/// The ways in which one error group can be a part of another one.
extension ErrorList.Entry {
  /// The records that may lie between two lines of one failure, such as an exception and the exit.
  private static let maxRecordsApart = 6
  /// Many programs log only whole seconds.
  private static let maxSecondsApart = 1.0
  /// A longer line about the end of a program may give a reason of its own.
  private static let maxWordsOfExitNotice = 5
  private static let exitWords: Set<String> = ["aborting", "exiting", "terminating", "quitting"]

  /// Whether it is the same error in another service or with other values, or its bare message.
  func isCopy(of other: Self) -> Bool {
    guard code == nil || code?.location == other.code?.location else { return false }
    if id != nil, id == other.id { return true }
    if code != nil, error.type != nil, error.type == other.error.type { return true }
    return error.text.count >= ShownError.minSharedLetters && other.error.text.contains(error.text)
  }

  /// Whether it is an outer exception of the error, or a logger's line that repeats its message.
  func isWrapper(of other: Self) -> Bool {
    guard service == other.service, code == nil || code?.location == other.code?.location else {
      return false
    }
    let message = other.error.message
    return message.count >= ShownError.minSharedLetters && error.text.contains(message)
      || other.error.outer.contains { outer in outer.hasSuffix(error.text) }
  }

  /// Whether it is a plain line that has followed the exception each time.
  func isAftermath(of other: Self) -> Bool {
    guard service == other.service, other.error.type != nil, isPlainLine else { return false }
    // A service that goes on serving may log anything next.
    guard other.work.isEmpty, extent.count <= other.extent.count else { return false }
    return lies(at: 1...Self.maxRecordsApart, from: other)
  }

  /// Whether it is a further line of a tool that begins each line of one error alike: `npm error`.
  func isContinuation(of other: Self) -> Bool {
    guard service == other.service, extent.count == other.extent.count else { return false }
    let lead = other.error.text.split(separator: " ").prefix(2)
    guard lead.count == 2, ["error", "ERR!"].contains(lead[1]) else { return false }
    return error.text.split(separator: " ").starts(with: lead)
      && lies(at: 1...Self.maxRecordsApart, from: other)
  }

  /// Whether it only says that the program ends after the error: `[Server] Aborting`.
  func isExitNotice(after other: Self) -> Bool {
    guard service == other.service, extent.first.record > other.extent.first.record else {
      return false
    }
    let words = error.text.lowercased().split { character in !character.isLetter }
    return words.count <= Self.maxWordsOfExitNotice
      && words.contains { word in Self.exitWords.contains(String(word)) }
  }

  /// Whether it is a plain line that stands next to the first and the last line of the error.
  func isAdjacent(to other: Self) -> Bool {
    // Many tools begin each line with `Error:`, which is no exception without a stack trace.
    let isOfTool = id != nil && error.type == "Error" && error.frame == nil
    guard service == other.service, isPlainLine || isOfTool, work.allSatisfy(other.work.contains)
    else { return false }
    let pauses = secondsApart(from: other)
    // Without times, only a start between two lines shows that they do not belong together.
    if pauses.isEmpty, isNew != other.isNew { return false }
    return lies(at: -Self.maxRecordsApart...Self.maxRecordsApart, from: other)
      && pauses.allSatisfy { seconds in seconds <= Self.maxSecondsApart }
  }

  /// Whether both errors began at one moment and ended at one moment; false without times.
  func isSimultaneous(with other: Self) -> Bool {
    secondsApart(from: other).count { seconds in seconds <= Self.maxSecondsApart } == 2
  }

  /// Whether it is no message by itself: a heading, a bare level, or a piece of printed data.
  var isFragment: Bool {
    if code == nil, error.text.lowercased() == "error" { return true }
    guard isPlainLine, let last = error.message.last else { return false }
    if last == ":" { return true }
    return ",]})".contains(last) && !ErrorWords(error.message).isSentence
  }

  private var isPlainLine: Bool { id != nil && error.type == nil && code == nil }

  /// The seconds between the first lines and between the last lines, as far as they have times.
  private func secondsApart(from other: Self) -> [Double] {
    let offsets = [
      extent.first.seconds(since: other.extent.first),
      extent.last.seconds(since: other.extent.last),
    ]
    return offsets.compactMap(\.self).map(abs)
  }

  private func lies(at records: ClosedRange<Int>, from other: Self) -> Bool {
    records.contains(extent.first.record - other.extent.first.record)
      && records.contains(extent.last.record - other.extent.last.record)
  }
}
