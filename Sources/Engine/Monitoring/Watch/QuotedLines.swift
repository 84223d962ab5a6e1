import Findings
import Interpretation

/// Deduplicates the log lines that a diagnosis without a cause has quoted.
///
/// The engine delivers a container's exit and its last lines on separate streams, so the line that
/// explains a crash may arrive after the crash was reported.
struct QuotedLines {
  private var kindsByService: [String: Set<UInt64>] = [:]

  /// The most kinds of lines for each service, so that a log of ever new errors stays quiet.
  private static let maxKinds = 3

  /// Remembers the lines; returns whether one of them is of a kind that was not quoted yet.
  ///
  /// Lines are of one kind if they differ only in words with a digit, such as times and ids.
  mutating func insert(_ lines: [DecisiveLine]) -> Bool {
    var hasNewKind = false
    for line in lines where kindsByService[line.service, default: []].count < Self.maxKinds {
      let kind = LineKind.of(line.evidence.text)
      if kindsByService[line.service, default: []].insert(kind).inserted { hasNewKind = true }
    }
    return hasNewKind
  }
}
