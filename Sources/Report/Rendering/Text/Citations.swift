import Diagnosis
import Findings
import ReportModel

extension TriageReport {
  /// The ids of the findings that the assessment cites.
  var citedFindings: Set<String> {
    var ids: Set<String> = []
    for cause in assessment.causes {
      ids.formUnion(cause.supporting + cause.leadsTo)
    }
    for cause in assessment.ruledOut { ids.formUnion(cause.evidence) }
    for risk in assessment.risks { ids.formUnion(risk.evidence) }
    for episode in assessment.recovered { ids.formUnion(episode.cause.evidence) }
    return ids
  }

  /// The next check, unless all that it would decide is confirmed.
  var openCheck: NextCheck? {
    guard let check = assessment.nextCheck else { return nil }
    let confirmed = assessment.causes.filter { $0.confidence == .confirmed }.map(\.id)
    return !check.separates.isEmpty && check.separates.allSatisfy(confirmed.contains) ? nil : check
  }

  /// `redacted: 2 api-key, 1 password`; a warning if the report is not redacted.
  var redactionPhrase: String {
    guard isRedacted else { return "NOT redacted: this report may hold secrets" }
    let kinds = redacted.sorted { $0.key < $1.key }.filter { $0.value > 0 }
      .map { "\($0.value) \($0.key)" }
    return kinds.isEmpty ? "secrets are hidden" : "redacted: " + kinds.joined(separator: ", ")
  }
}
