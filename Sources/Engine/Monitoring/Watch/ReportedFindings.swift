import Findings

/// Deduplicates findings: each is reported once, and again if it recurs after being resolved.
struct ReportedFindings {
  private struct Key: Hashable {
    var id: String
    var subject: Subject?
  }

  private var reported: Set<Key> = []

  /// The findings that were not reported yet.
  mutating func new(of findings: [Finding], minSeverity: Severity) -> [Finding] {
    findings.filter { finding in
      finding.severity >= minSeverity
        && reported.insert(Key(id: finding.id, subject: finding.subject)).inserted
    }
  }

  /// Forgets the findings of a service that is gone.
  mutating func forget(service: String) {
    reported = reported.filter { $0.subject?.name != service }
  }

  /// Forgets a resolved finding.
  mutating func forget(_ finding: Finding) {
    reported.remove(Key(id: finding.id, subject: finding.subject))
  }
}
