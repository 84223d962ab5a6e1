import Diagnosis
import Findings
package import ReportModel

/// Writes a report for a person at a terminal.
///
/// No line is wider than `columns` but commands and diff lines, which must be copied whole. Text
/// from the input is inert: control and format characters are shown, never sent.
package struct TerminalRenderer: Sendable {
  /// How much to tell.
  package enum Detail: String, CaseIterable, Sendable {
    /// Three lines for each fault.
    case brief
    /// For each fault the evidence that decides, the danger and the fix.
    case normal
    /// Every cause, sample, step and input.
    case verbose
  }

  package var columns: Int
  package var usesColor: Bool
  package var detail: Detail
  /// The command that prints every step of a fix; nil where `--verbose` has to.
  package var fixCommand: String?
  /// Whether the input is a running stack, to which that command can apply a fix.
  package var canApply = false
  /// The URL of each input that the terminal can open, by its path in the report.
  package var links: [String: String] = [:]

  /// - Parameters:
  ///   - columns: The width in cells; less than 40 is taken as 40.
  ///   - usesColor: Whether escape sequences may be written.
  ///   - detail: How much to tell.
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
      VerboseReport(report).write(on: &page)
    }
    return page.text
  }
}

extension TerminalPage {
  /// Writes what a good run did not log, and what it logged that is missing now.
  mutating func novelty(_ novelty: TriageReport.Novelty, maxNew: Int, maxOthers: Int) {
    let words = NoveltyWords(novelty)
    blank()
    line("NEW SINCE THE BASELINE", .strong)
    prose(words.summary)
    for line in novelty.new.prefix(maxNew) {
      entry(
        words.head(line) + words.text(line, width: columns * 2 - 40), at: [line.sample.location],
        bullet: "- ")
    }
    for text in words.others(most: maxOthers) {
      entry(Wrapping.cut(text, width: columns * 2 - 10), at: [], bullet: "- ")
    }
    blank()
  }
}
