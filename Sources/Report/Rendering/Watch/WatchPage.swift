import Diagnosis
package import Findings
import ReportModel

/// Writes watch events as lines of text.
package struct WatchPage: Sendable {
  let columns: Int
  let usesColor: Bool
  /// Shows the line with containers and rates at the bottom of a terminal.
  package let showsStatus: Bool
  private var hasStatus = false

  private static let erase = "\r\u{1b}[2K"

  package init(columns: Int, usesColor: Bool, showsStatus: Bool) {
    self.columns = columns
    self.usesColor = usesColor
    self.showsStatus = showsStatus
  }

  /// `10:27:03`; blanks without a time.
  package static func clock(_ time: Timestamp?) -> String {
    time.map(Phrase.timeOfDay) ?? blanks(8)
  }

  /// One finding, with the line that shows it.
  package func finding(_ finding: WatchFinding) -> String {
    var page = TerminalPage(columns: columns, usesColor: usesColor)
    page.labelled(
      "\(Self.clock(finding.first))  \(finding.severity.rawValue)", finding.severity.style,
      "\(SanitizedText.line(finding.about)): \(SanitizedText.line(finding.title))", hang: 10)
    if !finding.text.isEmpty, finding.kind == .log {
      page.prose(LogExcerpt.of(finding.text), indent: 10, hang: 12, style: .faint)
    }
    return page.text
  }

  /// Formats a changed diagnosis.
  package func diagnosis(_ diagnosis: WatchDiagnosis) -> String {
    var page = TerminalPage(columns: columns, usesColor: usesColor)
    page.labelled(
      "==> \(diagnosis.word)", diagnosis.verdict.style, diagnosis.summary, hang: 6,
      textStyle: .strong)
    for cause in diagnosis.causes { page.prose(cause.line, indent: 6, hang: 8) }
    for complaint in diagnosis.failureSummaries.prefix(5) {
      page.prose(complaint, indent: 6, hang: 8)
    }
    if diagnosis.failureSummaries.count > 5 {
      page.prose("and \(diagnosis.failureSummaries.count - 5) more services", indent: 6)
    }
    return page.text
  }

  /// Formats a notice about the watch or a service's state.
  package func note(_ text: String) -> String {
    var page = TerminalPage(columns: columns, usesColor: usesColor)
    page.labelled("--", .note, text, hang: 4)
    return page.text
  }

  /// Formats the earlier diagnoses, the oldest first; empty without any.
  package func history(_ episodes: [WatchEpisode]) -> String {
    guard !episodes.isEmpty else { return "" }
    var page = TerminalPage(columns: columns, usesColor: usesColor)
    page.line("BEFORE", .strong)
    for episode in episodes { page.prose(episode.line, indent: 2, hang: 4) }
    return page.text
  }

  /// The status line, which replaces the one before; empty where none is wanted.
  package mutating func status(_ text: String) -> String {
    guard showsStatus else { return "" }
    hasStatus = true
    return Self.erase + Wrapping.cut(text, width: columns - 1)
  }

  /// The escape sequence that erases the status line, if one is shown.
  package mutating func clearing() -> String {
    defer { hasStatus = false }
    return hasStatus ? Self.erase : ""
  }
}

extension WatchDiagnosis.Cause {
  var line: String { "\(confidence.rawValue): \(title) [\(id)]" }
}
