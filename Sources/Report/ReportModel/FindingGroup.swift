import Basics
package import Findings

/// All findings of one id, shown as one observation about several subjects.
package struct FindingGroup: Equatable, Sendable {
  package var id: String
  /// The findings, in the order of the report; never empty when it was made by `TriageReport`.
  package var findings: [Finding]

  package var kind: Finding.Kind { findings.first?.kind ?? .log }
  package var severity: Severity { findings.map(\.severity).max() ?? .neutral }
  package var title: String { findings.first?.title ?? id }
  package var proves: String { findings.first { !$0.proves.isEmpty }?.proves ?? "" }
  package var count: Int { findings.reduce(0) { $0 &+ $1.count } }
  package var first: Timestamp? { findings.compactMap(\.first).min() }
  package var last: Timestamp? { findings.compactMap(\.last).max() }
  package var subjects: [Subject] { Set(findings.compactMap(\.subject)).sorted() }

  /// The evidence without duplicates, grouped by subject.
  package var samples: [Evidence] { findings.flatMap(\.samples).distinct() }

  /// Captured values of all subjects by placeholder name.
  package var values: [String: [String]] {
    var merged: [String: Set<String>] = [:]
    for finding in findings {
      for (name, list) in finding.values { merged[name, default: []].formUnion(list) }
    }
    return merged.mapValues { $0.sorted() }
  }
}

extension TriageReport {
  /// The findings per id, in the order in which the ids first appear.
  package var groups: [FindingGroup] {
    let byID = Dictionary(grouping: findings, by: \.id)
    return findings.map(\.id).distinct().map { FindingGroup(id: $0, findings: byID[$0] ?? []) }
  }
}

extension [FindingGroup] {
  package var byID: [String: FindingGroup] { Dictionary(map { ($0.id, $0) }) { first, _ in first } }
}
