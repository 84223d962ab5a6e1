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
  /// The URL of each input that the terminal can open, by its path in the report.
  package var links: [String: String] = [:]

  /// Creates a renderer for a width in cells; less than 40 is taken as 40.
  package init(columns: Int = 80, usesColor: Bool = false, detail: Detail = .normal) {
    self.columns = columns
    self.usesColor = usesColor
    self.detail = detail
  }

  private func command(_ name: String, _ options: [String] = []) -> String {
    ShellWord.line(["logtriage", name] + (source ?? []) + options) ?? "logtriage \(name)"
  }

  /// Whether the work of the whole logs says something that the faults do not; `--verbose` has it always.
  private static func doesWorkAdd(to faults: [Fault], _ errors: ErrorList) -> Bool {
    let hasWork = !errors.work.isEmpty || !errors.otherWork.phrases.isEmpty
    guard !faults.isEmpty else { return hasWork }
    // Beside a fault, a count of successful requests would only seem to contradict it.
    return errors.work.contains { work in work.failed > 0 }
      && faults.allSatisfy { fault in fault.countedWork == nil }
  }

  /// Returns the whole text, ending with a line break.
  package func render(_ report: TriageReport) -> String {
    var page = TerminalPage(columns: columns, usesColor: usesColor)
    switch detail {
    case .brief:
      TerminalBrief(answer: Answer(report)).write(on: &page)
      report.proposal?.write(on: &page, fixCommand: nil)
    case .normal:
      let story = TerminalStory(report)
      let answer = TerminalAnswer(
        answer: story.answer, fixCommand: fixCommand, canApply: canApply, links: links,
        suggestsModel: canAskModel && report.proposal == nil)
      answer.write(on: &page)
      report.proposal?.write(on: &page, fixCommand: canApply ? fixCommand : nil)
      story.writeOutages(on: &page)
      let errors = ErrorTable(report.errors)
      let faults = Array(story.answer.faults.prefix(TerminalAnswer.maxFaults))
      let hasErrors = errors.write(
        besides: faults.isEmpty ? story.shownErrors : faults.flatMap(\.shownErrors), of: faults,
        told: story.errorsInNotes
          + (faults.isEmpty ? story.countedResponses : story.errorsOfPastIncidents),
        command: command("errors", report.selection.map(ViewOptions.of) ?? []), on: &page)
      let hasRows = story.writeActivity(belowErrors: hasErrors, on: &page)
      answer.writeRemarks(on: &page)
      let addsToFaults = Self.doesWorkAdd(to: faults, report.errors)
      if !hasRows && addsToFaults || report.errors.otherWork.unread > 0, let work = errors.work {
        page.remark("traffic", .faint, work)
      }
      if let novelty = report.novelty {
        page.write(NoveltyText(novelty).section(shortFor: page.columns))
      }
      let quotes = faults.first?.quotes ?? []
      let quote = quotes.first { $0.evidence.line != nil } ?? quotes.first
      if source != nil, let options = ViewOptions.of(report, quoting: quote) {
        page.line(
          [("see: ", .note), (SanitizedText.line(command("view", options)), .plain)], indent: 0)
      }
    case .verbose:
      return ReportPage(report).document.text(columns: columns, usesColor: usesColor)
    }
    return page.text
  }
}
