import Basics
import Diagnosis
import Findings
import ReportModel

/// The answer in at most three lines for each fault: the service, its line, and the fix.
///
/// The text of a danger does not fit, so the line of the fix says that there is one.
struct TerminalBrief {
  let answer: Answer

  private static let maxFaults = 3

  func write(on page: inout TerminalPage) {
    if answer.faults.isEmpty { headline(answer.headline, on: &page) }
    for fault in answer.faults.prefix(Self.maxFaults) {
      headline(fault.headline, on: &page)
      evidence(of: fault, on: &page)
      advice(for: fault, on: &page)
    }
    if answer.faults.count > Self.maxFaults {
      page.remark("note", .note, "and \(answer.faults.count - Self.maxFaults) more")
    }
    for caveat in answer.caveats { page.remark("note", .caution, caveat) }
  }

  private func headline(_ text: String, on page: inout TerminalPage) {
    let word = answer.verdictWord
    let fitting = Wrapping.cut(text, width: page.columns - word.count - 2)
    page.line([(word, answer.verdict.style), ("  " + fitting, .strong)], indent: 0)
  }

  private func evidence(of fault: Fault, on page: inout TerminalPage) {
    func write(_ location: String, _ text: (_ width: Int) -> String) {
      let name = location.lastPathPart ?? location
      let label = Wrapping.cut(name, width: page.columns / 2) + " | "
      page.line(
        [(label, .faint), (text(page.columns - 2 - DisplayWidth.of(label)), .plain)], indent: 2)
    }
    if let quote = fault.quotes.first {
      write(quote.citation, quote.text)
    } else if let excerpt = fault.excerpts.first,
      let line = excerpt.lines.first(where: { $0.marked != nil }) ?? excerpt.lines.first
    {
      write(excerpt.hasNumbers ? "\(excerpt.file):\(line.number)" : excerpt.file) {
        Wrapping.cut(String(line.text.drop { $0 == " " }), width: $0)
      }
    } else if let fact = fault.facts.first {
      page.line(fact, indent: 2)
    }
  }

  private func advice(for fault: Fault, on page: inout TerminalPage) {
    if let step = fault.step, step.command == nil { page.line("next: " + step.text) }
    guard let cause = fault.cause else { return }
    guard let remedy = fault.remedy else { return page.line("[\(cause.id)]", .faint, indent: 2) }
    // The warning comes first, so that a narrow terminal cannot cut it off.
    let isDangerous = remedy.danger?.isEmpty == false
    let text = (isDangerous ? "(danger: read the full report) " : "") + remedy.title
    let id = " [\(SanitizedText.line(cause.id))]"
    let label = FixOutline(remedy).label + ": "
    let room = page.columns - label.count - DisplayWidth.of(id)
    let parts: [(text: String, style: TextStyle)] =
      room > 32
      ? [(Wrapping.cut(text, width: room), .plain), (id, .faint)]
      : [(Wrapping.cut(text, width: page.columns - label.count), .plain)]
    page.line([(label, isDangerous ? .bad : .good)] + parts, indent: 0)
  }
}
