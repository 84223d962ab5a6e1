import Basics
import Findings
import ReportModel

/// Divides the errors that a report does not quote by what they add to those that it quotes.
struct RemainingErrors {
  /// The errors of their own, and all warnings.
  private(set) var unrelated: [ErrorList.Entry] = []
  /// The lines next to an unexplained error, in the order of the log; one may give its reason.
  private(set) var adjacent: [ErrorList.Entry] = []
  /// The copies, wrappers and fragments, which a report only counts.
  private(set) var repeated: [ErrorList.Entry] = []
  /// The services that log a quoted error too, and that the report does not name with it.
  private(set) var otherServices: [String] = []

  /// The list is ranked, and a bundle may have thousands of errors.
  private static let maxCompared = 100
  private static let maxAdjacent = 3

  init(_ entries: [ErrorList.Entry], besides shown: [ShownError]) {
    var copies: [[ErrorList.Entry]] = shown.map { error in error.group.map { [$0] } ?? [] }
    for (position, entry) in entries.enumerated() {
      if shown.contains(where: { error in error.accounts(for: entry) }) {
        repeated.append(entry)
      } else if position < Self.maxCompared, let index = Self.original(of: entry, among: shown) {
        repeated.append(entry)
        copies[index].append(entry)
        if !shown[index].services.contains(entry.service) { otherServices.append(entry.service) }
      } else {
        unrelated.append(entry)
      }
    }
    otherServices = otherServices.distinct().sorted()
    for (error, copies) in zip(shown, copies) { takeLines(nextTo: copies, of: error) }
    let isFragment = { (entry: ErrorList.Entry) in
      !entry.isWarning && shown.contains { error in error.hasFragment(entry) }
    }
    repeated += unrelated.filter(isFragment)
    unrelated.removeAll(where: isFragment)
  }

  /// The first `count` rows that do not repeat an earlier row.
  static func distinct(_ rows: [ErrorList.Entry], count: Int) -> [ErrorList.Entry] {
    var kept: [ErrorList.Entry] = []
    for row in rows.prefix(maxCompared) where kept.count < count {
      let earlier = kept.filter { other in other.service == row.service }.map(ShownError.init)
      // A proxy and its server both log each failed request.
      let isPassedOn = kept.contains { other in
        row.responseStatus != nil && other.error == row.error
          && other.extent.count == row.extent.count
      }
      if !isPassedOn, original(of: row, among: earlier) == nil { kept.append(row) }
    }
    return kept
  }

  private static func original(of entry: ErrorList.Entry, among shown: [ShownError]) -> Int? {
    guard !entry.isWarning, !shown.isEmpty else { return nil }
    let words = ErrorWords(entry.error.text)
    return shown.firstIndex { error in error.isRepeated(by: entry, words: words) }
  }

  /// Moves the lines that were written together with an error out of the unrelated ones.
  private mutating func takeLines(nextTo copies: [ErrorList.Entry], of error: ShownError) {
    var block = copies
    while let index = unrelated.prefix(Self.maxCompared).firstIndex(where: { entry in
      !entry.isWarning && block.contains(where: entry.isAdjacent)
    }) {
      block.append(unrelated.remove(at: index))
    }
    let lines = block.dropFirst(copies.count).sorted { left, right in
      left.extent.first.record < right.extent.first.record
    }
    let informative = lines.filter { line in
      // Without times, two neighbouring lines may be hours apart.
      let isSettled = error.isExplained && line.extent.first.time != nil
      return !isSettled && line.service == lines[0].service
        && ErrorWords(line.error.text).isSentence
    }
    let listed = adjacent.isEmpty ? Self.distinct(informative, count: Self.maxAdjacent) : []
    adjacent += listed
    repeated += lines.filter { line in !listed.contains(line) }
  }
}
