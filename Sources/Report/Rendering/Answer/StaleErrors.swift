import Diagnosis
import Findings
import ReportModel

/// A past fault that a reader would blame, since its lines are in the log of a needed service.
struct StaleErrors {
  /// The time before an incident in which a reader still takes an error for its cause.
  private static let maxAge = 3600.0

  /// The note for the first incident; nil if there is no such fault.
  static func note(in report: TriageReport) -> String? {
    let assessment = report.assessment
    guard let incident = assessment.incidents.first,
      let root = assessment.services.first(where: { $0.name == incident.root })
    else { return nil }
    for episode in assessment.recovered {
      let errors = report.findings.filter { finding in
        finding.kind == .log && finding.severity == .error && episode.evidence.contains(finding.id)
          && finding.service.map(root.dependsOn.contains) == true
      }
      guard let server = errors.first?.service, let last = errors.compactMap(\.last).max(),
        let age = incident.since?.seconds(since: last), (0...maxAge).contains(age)
      else { continue }
      return "an earlier fault is over: \(Prose.continuing(episode.explanation)). "
        + "\(server) last logged it at \(Phrase.clock(last).dropFirst(11)) UTC"
    }
    return nil
  }
}
