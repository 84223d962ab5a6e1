import Findings

/// Which findings were told, so that each is told once, and again when it comes back after it was
/// over.
struct ReportedFindings {
  private struct Key: Hashable {
    var id: String
    var subject: Subject?
  }

  private var told: Set<Key> = []

  /// The findings that were not told yet.
  mutating func new(of findings: [Finding], least: Severity) -> [Finding] {
    findings.filter { finding in
      finding.severity >= least
        && told.insert(Key(id: finding.id, subject: finding.subject)).inserted
    }
  }

  /// Forgets what is over.
  mutating func forget(_ finding: Finding) {
    told.remove(Key(id: finding.id, subject: finding.subject))
  }
}
