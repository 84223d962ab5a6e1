import Diagnosis
import Findings
import ReportModel

extension VerboseReport {
  func risks(on page: inout TerminalPage) {
    guard !assessment.risks.isEmpty else { return }
    page.line("RISKS", .caution)
    for risk in assessment.risks {
      let locations = firstLocations(risk.evidence)
      page.entry(risk.explanation, at: Array(locations.prefix(2)), bullet: "- ")
      page.verbatim(risk.command ?? "", indent: 4) { _ in .note }
      page.prose("[\(risk.id)]", indent: 4, style: .faint)
    }
    page.blank()
  }

  func recovered(on page: inout TerminalPage) {
    guard !assessment.recovered.isEmpty else { return }
    page.line("PAST FAULTS", .strong)
    for episode in assessment.recovered {
      let when = Phrase.period(episode.first, episode.last).map { [$0] } ?? []
      page.entry(episode.explanation, at: when, bullet: "- ")
      page.prose("[\(episode.id)]", indent: 4, style: .faint)
      for group in groups(episode.evidence) { observation(group, on: &page) }
    }
    page.blank()
  }

  /// Findings that no cause, risk or exclusion mentions.
  func alsoSeen(on page: inout TerminalPage) {
    let cited = report.citedFindings
    let others = groups.filter { !cited.contains($0.id) }.sorted { $0.severity > $1.severity }
    guard !others.isEmpty else { return }
    page.line("OTHER FINDINGS", .strong)
    for group in others { observation(group, prefix: "\(group.severity.rawValue): ", on: &page) }
    page.blank()
  }

  /// Writes the warnings and errors that no signature matches.
  func unexplained(on page: inout TerminalPage) {
    let items = report.stillUnexplained
    guard !items.isEmpty else { return }
    page.line("NOT EXPLAINED", .strong)
    for item in items {
      page.entry(
        "\(item.severity.rawValue), \(Phrase.number(item.count))x: \(item.template)",
        at: [item.sample.location], bullet: "- ")
      if !item.sample.text.isEmpty { page.quote(item.sample.text, around: item.sample.around) }
    }
    page.blank()
  }

  /// Writes the inputs, the coverage and the redaction counts.
  func lookedAt(on page: inout TerminalPage) {
    let seen = LookedAt(report)
    let read = seen.read.isEmpty ? "nothing that could be used" : seen.read.joined(separator: ", ")
    page.labelled("LOOKED AT", .strong, read, hang: 11)
    for input in report.inputs {
      let size =
        input.records > 0
        ? "\(Phrase.number(input.lines)) lines" : "\(Phrase.number(input.bytes)) bytes"
      let use = input.used ? "" : ", not used"
      let note = input.note.map { ": " + $0 } ?? ""
      let gaps = Self.gaps(input)
      page.prose(
        "\(input.path) (\(input.format), \(size)\(use)\(gaps.isEmpty ? "" : ", " + gaps))\(note)",
        hang: 4)
    }
    page.blank()
    for service in report.topology {
      let parts = [
        service.container.map { "container \($0)" }, service.node.map { "node \($0)" },
        service.endpoint,
      ].compactMap { $0 }
      let by = service.knownBy.isEmpty ? "" : " (from \(service.knownBy.joined(separator: ", ")))"
      page.prose("service \(service.service): \(parts.joined(separator: ", "))\(by)", hang: 4)
    }
    page.blank()
    for coverage in report.coverage {
      let why = coverage.state.reason.map { ": " + $0 } ?? ""
      page.prose("\(coverage.what): \(coverage.state.name)\(why)", hang: 4)
    }
    page.blank()
    page.prose("\(report.redactionPhrase). \(report.provenance)")
  }

  private static func gaps(_ input: TriageReport.Input) -> String {
    let bytes = { (regions: [TriageReport.Input.Region]) in
      regions.reduce(0) { $0.addingReportingOverflow($1.bytes).partialValue }
    }
    var parts: [String] = []
    if let why = input.damaged.first?.why {
      parts.append("\(Phrase.number(bytes(input.damaged))) bytes damaged: \(why)")
    }
    if let why = input.skipped.first?.why {
      parts.append("\(Phrase.number(bytes(input.skipped))) bytes skipped: \(why)")
    }
    return parts.joined(separator: "; ")
  }
}
