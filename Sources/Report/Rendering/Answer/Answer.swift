import Basics
import Diagnosis
import Findings
import ReportModel

/// The short answer with which the terminal report, Markdown and HTML all begin.
///
/// It selects and phrases the content; the renderers only lay it out.
struct Answer {
  /// One labelled sentence beside the verdict.
  struct Remark: Equatable {
    enum Label: String {
      case note, risk, next, changed
    }

    var label: Label
    var text: String
    var command: String?
  }

  let verdict: Assessment.Verdict
  /// The ongoing faults, the most important first; empty for a working stack.
  let faults: [Fault]
  /// The sentence after the verdict.
  let headline: String
  /// What limits the verdict, such as a filter or damaged input.
  let caveats: [String]
  /// The caveat that says which lines a filter has left out.
  let filterCaveat: String?
  let remarks: [Remark]

  /// How many notes and risks are listed before the rest is counted.
  private static let maxRemarks = 2

  init(_ report: TriageReport) {
    let assessment = report.assessment
    verdict = assessment.verdict
    let selected = FaultSelection(report).faults.map { fault in Self.withHint(fault, assessment) }
    let sentence = selected.first?.headline ?? assessment.sentence
    let rest = sentence == assessment.sentence ? [] : assessment.caveats
    let subject = UnnamedLog(in: report)
    faults = selected.map { subject.named(in: $0) }
    headline = faults.first?.headline ?? subject.named(in: sentence)
    filterCaveat = report.selection?.sentence
    caveats = ([filterCaveat].compactMap { $0 } + rest + report.notes).distinct()
    remarks = (selected.isEmpty ? Self.withoutFault(report) : Self.beside(selected, report)).map {
      Remark(label: $0.label, text: subject.named(in: $0.text), command: $0.command)
    }
  }

  /// `FAULTY`, `RECOVERED`, `HEALTHY` or `UNKNOWN`.
  var verdictWord: String { verdict.rawValue.uppercased() }

  /// Gives a fault without an accepted cause the advice of the rule that matches its error.
  private static func withHint(_ fault: Fault, _ assessment: Assessment) -> Fault {
    guard fault.cause == nil, fault.remedy == nil else { return fault }
    var result = fault
    result.remedy = assessment.remedies.first { remedy in
      remedy.isHint && (remedy.incident == fault.root || assessment.incidents.isEmpty)
    }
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
      + stepAfterInconclusiveLogs(report)
  }

  /// What to do if whole logs show neither a fault nor that the stack works.
  private static func stepAfterInconclusiveLogs(_ report: TriageReport) -> [Remark] {
    if let step = report.assessment.nextStep { return [Remark(label: .next, text: step)] }
    guard report.assessment.verdict == .unknown, report.selection == nil,
      report.assessment.caveats.isEmpty,
      !report.coverage.contains(Coverage("inspect", .present))
    else { return [] }
    let reproduce =
      report.errors.records > 0
      ? "If something does not work, reproduce it" : "The input has no log lines. Start the stack"
    let step =
      "\(reproduce), then run logtriage without arguments in the folder of the compose file."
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
    var remarks = capped(pending + others.map { Remark(label: .note, text: $0.sentence) })
    let isUnexplained = faults.allSatisfy { fault in
      fault.cause == nil && fault.check == nil && fault.remedy == nil
    }
    if isUnexplained, LookedAt(report).isLogsOnly {
      remarks.append(
        Remark(
          label: .note,
          text:
            "Only logs were read. To check settings and exit statuses too, run logtriage without arguments in the folder of the compose file."
        ))
    }
    return remarks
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

extension Assessment {
  /// The summary, or the meaning of the verdict where there is none.
  var sentence: String { summary.isEmpty ? verdict.meaning : summary }
}

extension ServiceStatus {
  /// `api keeps crashing: 3 restarts, exit status 1`.
  var sentence: String {
    faultTitle.map { Prose.naming([name], in: $0) }
      ?? "\(name) \(reason.isEmpty ? "is " + state.rawValue : reason)"
  }
}
