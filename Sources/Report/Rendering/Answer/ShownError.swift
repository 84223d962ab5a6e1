import Findings
import ReportModel

/// An error that a report already shows, and the test for other lines that only repeat it.
struct ShownError {
  /// Nil for a line that is neither an error nor a warning.
  let group: ErrorList.Entry?
  /// The services that the report names with it.
  let services: [String]
  /// Whether its cause is known, so that the lines around it add nothing.
  let isExplained: Bool
  private let messages: [ErrorWords]

  /// A shorter message may stand in another one by chance.
  static let minSharedLetters: Int = 12
  /// The same message at another time is another event.
  private static let maxSecondsApart = 60.0

  init(line: String?, group: ErrorList.Entry?, services: [String], isExplained: Bool) {
    (self.group, self.services, self.isExplained) = (group, services, isExplained)
    messages = [group?.error.text, line].compactMap(\.self).map(ErrorWords.init)
  }

  /// The error of a row in a table.
  init(row: ErrorList.Entry) {
    self.init(line: nil, group: row, services: [row.service], isExplained: false)
  }

  /// Whether another error gives the same reason at the same time, and adds no place in the code.
  func isRepeated(by entry: ErrorList.Entry, words: ErrorWords) -> Bool {
    guard entry.id != nil, entry.code == nil || entry.code?.location == group?.code?.location
    else { return false }
    guard let group else { return messages.contains(where: words.sharesReason) }
    guard isOfSameTime(entry) else { return false }
    if entry.id == group.id || messages.contains(where: words.sharesReason) { return true }
    // A client and its server word one failure differently, but log it at the same moments.
    return entry.service != group.service && entry.isSimultaneous(with: group)
      && messages.contains(where: words.sharesPhrase)
  }

  /// Whether another error is a copy, a wrapper or a consequence in one of its own services.
  func accounts(for entry: ErrorList.Entry) -> Bool {
    guard let group, !group.isWarning, services.contains(entry.service) else { return false }
    return entry.isCopy(of: group) || entry.isWrapper(of: group) || entry.isAftermath(of: group)
      || entry.isContinuation(of: group) || entry.isExitNotice(after: group)
  }

  /// Whether a line of one of its services at its time is only a piece of a longer message.
  func hasFragment(_ entry: ErrorList.Entry) -> Bool {
    services.contains(entry.service) && isOfSameTime(entry) && entry.isFragment
  }

  /// Whether another error ended during this one; true where that is not known.
  private func isOfSameTime(_ entry: ErrorList.Entry) -> Bool {
    guard let extent = group?.extent else { return true }
    let before = extent.first.seconds(since: entry.extent.last) ?? 0
    let after = entry.extent.last.seconds(since: extent.last) ?? 0
    return max(before, after) <= Self.maxSecondsApart
  }
}
