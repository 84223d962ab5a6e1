import Diagnosis
import Findings
import ReportModel

/// The report of `--verbose`; its extensions write one section each.
struct VerboseReport: ReportLayout {
  let report: TriageReport
  let groups: [FindingGroup]
  let byID: [String: FindingGroup]

  init(_ report: TriageReport) {
    self.report = report
    groups = report.groups
    byID = groups.byID
  }

  func write(on page: inout TerminalPage) {
    verdict(on: &page)
    services(on: &page)
    decisiveLines(on: &page)
    causes(on: &page)
    timeline(on: &page)
    troubles(on: &page)
    effects(on: &page)
    ruledOut(on: &page)
    nextCheck(on: &page)
    remedies(on: &page)
    risks(on: &page)
    recovered(on: &page)
    alsoSeen(on: &page)
    if let novelty = report.novelty { page.novelty(novelty, maxNew: .max, maxOthers: .max) }
    unexplained(on: &page)
    lookedAt(on: &page)
  }

  private func verdict(on page: inout TerminalPage) {
    let answer = Answer(report)
    let word = answer.verdictWord
    for headline in [answer.headline] + answer.faults.dropFirst().map(\.headline) {
      page.labelled(word, answer.verdict.style, headline, hang: word.count + 2, textStyle: .strong)
    }
    for caveat in answer.caveats + report.diffNotes { page.remark("note", .caution, caveat) }
    page.blank()
  }

  private func services(on page: inout TerminalPage) {
    guard let table = assessment.serviceTable else { return }
    page.line("SERVICES", .strong)
    page.effect(Effect(text: "", table: table), maxRows: .max)
    page.blank()
  }

  /// Writes the decisive line of each broken service, with its location.
  private func decisiveLines(on page: inout TerminalPage) {
    for (index, line) in report.decisive.enumerated() {
      let follows = line.follows.map { ", because of \($0)" } ?? ""
      page.labelled(
        index == 0 ? "SAYS" : "    ", .strong,
        "\(line.service), \(line.evidence.location)\(follows)", hang: 6)
      page.quote(line.evidence.text, around: line.evidence.around)
      for other in line.also {
        page.prose("another candidate, \(other.location): \(other.text)", indent: 6, hang: 8)
      }
      for code in report.code where code.service == line.service {
        page.prose(
          "The error is in \(code.location)" + (code.text.map { ": \($0)" } ?? ""), indent: 6,
          hang: 8)
      }
      for sentence in line.context { page.prose(sentence, indent: 6, hang: 8) }
    }
    for change in report.changes { page.change(change) }
    page.blank()
  }

  private func timeline(on page: inout TerminalPage) {
    let steps = IncidentSteps(assessment.timeline).steps
    guard assessment.verdict != .healthy, steps.count > 1 else { return }
    page.line("TIMELINE", .strong)
    for step in steps {
      page.prose("\(Phrase.clock(step.first).dropFirst(11)) \(step.sentence)", hang: 11)
    }
    page.blank()
  }
}

extension Assessment {
  /// Each service with its state and the reason, those in trouble first; nil without services.
  var serviceTable: Effect.Table? {
    guard !services.isEmpty else { return nil }
    let rows = ServiceStatus.State.allCases.flatMap { state in
      services.filter { $0.state == state }.map { service in
        let details = ([service.reason] + service.notes).filter { !$0.isEmpty }
        return [service.name, state.rawValue, details.joined(separator: "; ")]
      }
    }
    return Effect.Table(columns: ["service", "state", "why"], rows: rows)
  }
}
