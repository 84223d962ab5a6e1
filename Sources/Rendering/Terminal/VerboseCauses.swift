import Diagnosis
import Findings
import ReportModel

extension VerboseReport {
  /// Writes each cause with its confidence, explanation and evidence.
  func causes(on page: inout TerminalPage) {
    for cause in assessment.causes {
      let supporting = groups(cause.supporting)
      page.labelled(
        cause.confidence.rawValue.uppercased(), style(cause.confidence), cause.title,
        textStyle: .strong)
      page.entry(details(cause, supporting), at: [])
      page.prose(cause.explanation)
      page.blank()
      for group in supporting { observation(group, on: &page) }
      reservations(cause, on: &page)
      page.blank()
    }
  }

  /// `98 %; log and API agree; node1, node2; 2026-11-23 01:00:32 UTC; [id]`.
  private func details(_ cause: CauseScore, _ supporting: [FindingGroup]) -> String {
    let parts = [
      Phrase.percent(cause.probability), Phrase.agreement(of: supporting),
      Phrase.names(cause.subjects), Phrase.period(cause.first, cause.last) ?? "",
      "[\(cause.id)]",
    ]
    return parts.filter { !$0.isEmpty }.joined(separator: "; ")
  }

  /// A finding with what it proves, its values and all samples.
  func observation(_ group: FindingGroup, prefix: String = "", on page: inout TerminalPage) {
    page.entry(prefix + group.title + Phrase.bracket(group), at: ["[\(group.id)]"], bullet: "- ")
    if !group.proves.isEmpty { page.prose(group.proves, indent: 4) }
    for (name, values) in group.values.sorted(by: { $0.key < $1.key }) where !values.isEmpty {
      page.prose("\(name): " + values.joined(separator: ", "), indent: 4, hang: 6, style: .faint)
    }
    for sample in group.samples {
      page.prose(sample.location, indent: 4, style: .faint)
      if !sample.text.isEmpty { page.quote(sample.text, around: sample.around) }
    }
  }

  /// Writes a cause's opposing and missing evidence, its rivals and its consequences.
  private func reservations(_ cause: CauseScore, on page: inout TerminalPage) {
    let absent = cause.absent.map { "[\($0)]" }
    if !absent.isEmpty {
      page.prose("- Expected but not found: \(absent.joined(separator: ", "))", hang: 4)
    }
    for rival in cause.rivals {
      page.prose("- Or [\(rival.id)]; its check: \(rival.separatedBy)", hang: 4)
    }
    for missing in cause.missing { page.prose("- To be sure, add: \(missing)", hang: 4) }
    if !cause.leadsTo.isEmpty {
      let titles = cause.leadsTo.map { title(of: $0) ?? "[\($0)]" }
      page.prose("- It leads to: " + titles.joined(separator: "; "), hang: 4)
    }
  }

  func effects(on page: inout TerminalPage) {
    guard !assessment.effects.isEmpty else { return }
    page.line("EFFECTS", .strong)
    for effect in assessment.effects { page.effect(effect, maxRows: .max) }
    page.blank()
  }

  func ruledOut(on page: inout TerminalPage) {
    guard !assessment.ruledOut.isEmpty else { return }
    page.line("RULED OUT", .strong)
    var shown: [String] = []
    for cause in assessment.ruledOut {
      let locations = firstLocations(cause.evidence)
      // A location is not repeated for consecutive entries.
      page.entry(
        "\(cause.title): \(cause.because)",
        at: locations == shown ? [] : Array(locations.prefix(2)),
        bullet: "- ")
      shown = locations
    }
    page.blank()
  }

  private func style(_ confidence: Confidence) -> TerminalStyle {
    switch confidence {
    case .confirmed: .bad
    case .likely: .caution
    case .possible: .note
    }
  }
}
