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
  /// Whether the command that prints the report takes `--ask`.
  package var canAskModel = false
  /// The words by which another command reads the same input; nil where it cannot be read again.
  package var source: [String]?
  /// The URL of each input that the user can open, by its path in the report.
  package var links: [String: String] = [:]
  /// Whether a terminal shows the output, so that it can link those inputs.
  package var writesLinks: Bool = false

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
      TerminalBrief(answer: report.answer).write(on: &page)
      report.proposal?.write(on: &page, fixCommand: nil)
    case .normal:
      write(short: report, on: &page)
    case .verbose:
      return ReportPage(report).document.text(columns: columns, usesColor: usesColor)
    }
    if let line = report.wayBack?.line, !page.text.contains(report.wayBack?.command ?? line) {
      page.verbatim(line, indent: 0)
    }
    return page.text
  }

  private func write(short report: TriageReport, on page: inout TerminalPage) {
    let answer = TerminalAnswer(
      report: report, fixCommand: fixCommand, canApply: canApply, links: writesLinks ? links : [:],
      suggestsModel: canAskModel && report.proposal == nil)
    let faults = report.answer.faults
    answer.write(on: &page)
    guard report.wayBack?.isRestoring != true else { return }
    report.proposal?.write(on: &page, fixCommand: canApply ? fixCommand : nil)
    var hasRows = false
    if faults.isEmpty {
      let story = TerminalStory(report: report)
      story.writeOutages(on: &page)
      hasRows = story.writeActivity(on: &page)
    }
    answer.writeRemarks(on: &page)
    let hasWork = !report.errors.work.isEmpty || !report.errors.otherWork.phrases.isEmpty
    if faults.isEmpty, hasWork && !hasRows || report.errors.otherWork.unread > 0,
      let work = ErrorTable(report.errors).work
    {
      page.remark("traffic", .faint, work)
    }
    if let novelty = report.novelty {
      page.write(NoveltyText(novelty).section(shortFor: page.columns))
    }
    if let command = viewCommand(for: report) {
      page.line([("see: ", .note), (SanitizedText.line(command), .plain)], indent: 0)
    }
  }

  /// The command that prints the lines behind the answer; nil where the reader has a file and a line.
  private func viewCommand(for report: TriageReport) -> String? {
    let quote = report.answer.faults.first?.quotes.first { quote in quote.evidence.line != nil }
    let ofFault = quote ?? report.answer.faults.first?.sideEffect?.quote
    let cited = ofFault?.evidence ?? report.answer.otherErrors.first?.sample
    guard let source, cited.flatMap({ line in links[line.source] }) == nil,
      let options = ViewOptions.of(report, quoting: ofFault)
    else { return nil }
    return ShellWord.line(["logtriage", "view"] + source + options)
  }
}
