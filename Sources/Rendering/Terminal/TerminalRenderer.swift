import Diagnosis
import Findings
package import ReportModel

/// Writes a report for a terminal.
///
/// Only commands and diff lines, which users copy, may be wider than `columns`. Control and format
/// characters from the input are escaped.
package struct TerminalRenderer: Sendable {
  /// The level of detail.
  package enum Detail: String, CaseIterable, Sendable {
    /// Three lines for each fault.
    case brief
    /// For each fault the evidence that decides, the danger and the fix.
    case normal
    /// Every cause, sample, step and input.
    case verbose
  }

  var columns: Int
  package var usesColor: Bool
  package var detail: Detail
  /// The command that prints every step of a fix; nil to refer to `--verbose` instead.
  package var fixCommand: String?
  /// Whether the input is a running stack, to which that command can apply a fix.
  package var canApply = false
  /// The URL of each input that the terminal can open, by its path in the report.
  package var links: [String: String] = [:]

  /// Creates a renderer for a width in cells; less than 40 is taken as 40.
  package init(columns: Int = 80, usesColor: Bool = false, detail: Detail = .normal) {
    self.columns = columns
    self.usesColor = usesColor
    self.detail = detail
  }

  /// Returns the whole text, ending with a line break.
  package func render(_ report: TriageReport) -> String {
    var page = TerminalPage(columns: columns, usesColor: usesColor)
    switch detail {
    case .brief:
      TerminalBrief(answer: Answer(report)).write(on: &page)
    case .normal:
      TerminalAnswer(
        answer: Answer(report), fixCommand: fixCommand, canApply: canApply, links: links
      ).write(on: &page)
      if let novelty = report.novelty { page.novelty(novelty, maxNew: 8, maxOthers: 3) }
    case .verbose:
      VerboseReport(report.withLiveSources).write(on: &page)
    }
    return page.text
  }
}

extension TerminalPage {
  /// Writes the differences from the baseline.
  mutating func novelty(_ novelty: TriageReport.Novelty, maxNew: Int, maxOthers: Int) {
    let phrases = NoveltyText(novelty)
    blank()
    line("NEW SINCE THE BASELINE", .strong)
    prose(phrases.summary)
    for line in novelty.new.prefix(maxNew) {
      entry(
        phrases.head(line) + phrases.text(line, width: columns * 2 - 40),
        at: [line.sample.location],
        bullet: "- ")
    }
    for text in phrases.others(maxCount: maxOthers) {
      entry(Wrapping.cut(text, width: columns * 2 - 10), at: [], bullet: "- ")
    }
    blank()
  }
}
