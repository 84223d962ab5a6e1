import Basics
import Diagnosis
import Findings
package import Redaction
package import ReportModel

extension TriageReport {
  /// Returns the report without secrets and with its answer; every format is made from that.
  package func redacted(by redactor: inout Redactor) -> TriageReport {
    learnLiterals(into: &redactor)
    return hidingSecrets(by: &redactor).answered()
  }

  /// Returns the report with its answer.
  ///
  /// This comes after redaction, because an answer shortens texts, and half a secret is not recognised.
  package func answered() -> TriageReport {
    var report = self
    report.answer = AnswerChoice.answer(of: self)
    return report
  }
}

/// Decides the answer: the headline, the quoted error, the location and the step.
enum AnswerChoice {
  private typealias Remark = Answer.Remark

  /// How many notes and risks are listed before the rest is counted.
  private static let maxRemarks = 2

  static func answer(of report: TriageReport) -> Answer {
    let assessment = report.assessment
    let faults = FaultSelection(report).faults
    let log = UnnamedLog(in: report)
    var answer = Answer(assessment)
    let summary = log.named(in: assessment.sentence)
    answer.faults = faults.map(log.named)
    answer.headline = faults.first?.headline ?? summary
    answer.story = StoryChoice(report: report, faults: answer.faults).story
    answer.faults = answer.faults.map { fault in counted(fault, in: answer.story) }
    answer.otherErrors = OtherErrors(report, faults).entries
    let filter = [report.selection?.sentence].compactMap(\.self)
    let caveats =
      report.disclosures + (answer.headline == summary ? [] : assessment.caveats) + report.notes
    answer.caveats = (filter + caveats).distinct()
    answer.remarks = faults.isEmpty ? withoutFault(report) : beside(faults, report)
    for (index, remark) in answer.remarks.enumerated() {
      answer.remarks[index].text = log.named(inFact: remark.text)
    }
    return answer
  }

  /// Leaves the occurrences of a fault's error that belong to past incidents out of its count.
  private static func counted(_ fault: Fault, in story: Story) -> Fault {
    guard let group = fault.quotes.first?.group,
      let own = story.incidents.first(where: { $0.kind == .present && $0.group == group })?
        .ownError,
      story.past.contains(where: { event in
        event.errors.contains { error in error.id == own.id && error.service == own.service }
      })
    else { return fault }
    var result = fault
    result.quotes[0].group?.extent = own.extent
    return result
  }

  private static func withoutFault(_ report: TriageReport) -> [Remark] {
    let assessment = report.assessment
    // The row of a service that repeats a line says more than a note on its last line.
    let shown = Set(report.activity.rows.filter { $0.line != nil }.map(\.service))
    let unexplained = assessment.services.filter {
      $0.state != .unknown || !shown.contains($0.name)
    }
    let unsettled = assessment.services.filter { !assessment.summarized.contains($0.name) }
      .filter { [.starting, .recovering, .stopped, .suspect].contains($0.state) }.map(\.sentence)
    func serviceNotes(ofJudged isJudged: Bool) -> [String] {
      unexplained.filter { ($0.state != .unknown) == isJudged }.flatMap { service in
        service.notes.map { Wrapping.cut("\(service.name) \($0)", width: 130) }
      }
    }
    let background = (
      working: serviceNotes(ofJudged: true), unjudged: serviceNotes(ofJudged: false)
    )
    let risks = assessment.risks.map {
      remark($0)
    }
    let unjudged = unexplained.filter { $0.basis == .noSign }.map(\.name)
    let verb = unjudged.count == 1 ? "works" : "work"
    let gaps =
      unjudged.isEmpty || assessment.services.count == 1
      ? [] : ["The logs do not show whether \(Phrase.list(unjudged, max: 5)) \(verb)."]
    let notes = (unsettled + background.working + gaps + background.unjudged)
      .map { Remark(label: .note, text: $0) }
    let changed = report.changes.prefix(1).map { change in
      let others = report.changes.dropFirst().map(\.place)
      let more = others.isEmpty ? "" : ". Also changed: \(Phrase.list(others))"
      return Remark(label: .changed, text: change.sentence + change.removal + more)
    }
    return changed + capped(risks.prefix(1) + notes + risks.dropFirst())
      + stepWithoutFault(report)
  }

  /// What to do about a verdict of unknown whose reason is known.
  private static func stepWithoutFault(_ report: TriageReport) -> [Remark] {
    if let step = report.assessment.nextStep { return [Remark(label: .next, text: step)] }
    guard report.assessment.verdict == .unknown, report.selection == nil,
      report.assessment.caveats.isEmpty, report.errors.records == 0,
      !report.coverage.contains(Coverage("inspect", .present))
    else { return [] }
    let step =
      "The input has no log lines. Start the stack, then run logtriage without arguments in the folder of the compose file."
    return [Remark(label: .next, text: step)]
  }

  private static func beside(_ faults: [Fault], _ report: TriageReport) -> [Remark] {
    let named = Set(faults.flatMap(\.services))
    let services = report.assessment.services
    let needed = Set(services.filter { named.contains($0.name) }.flatMap(\.dependsOn))
    let others = services.filter { service in
      let isAwaited =
        service.state == .starting && needed.contains(service.name)
        && !report.assessment.starts.young.contains(service.name)
      return (isAwaited || [.failing, .suspect, .stopped].contains(service.state))
        && !named.contains(service.name)
    }
    let pending = report.assessment.risks.filter { $0.isPending || $0.id == Place.riskID }.map(
      remark)
    return capped(pending + others.map { Remark(label: .note, text: $0.sentence) })
  }

  private static func remark(_ risk: Risk) -> Remark {
    let isWhole = risk.isPending || risk.isAboutData || risk.command != nil
    let text = isWhole ? risk.explanation : Prose.sentences(risk.explanation, fitting: 110)
    return Remark(label: .risk, text: "\(text) [\(risk.id)]", command: risk.command)
  }

  private static func capped(_ remarks: [Remark]) -> [Remark] {
    guard remarks.count > maxRemarks else { return remarks }
    var shown = Array(remarks.prefix(maxRemarks))
    shown[maxRemarks - 1].text += " (and \(remarks.count - maxRemarks) more with --verbose)"
    return shown
  }
}
