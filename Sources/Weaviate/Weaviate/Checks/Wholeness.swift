package import Findings

/// Judges whether a cluster is whole, from the same findings that a report shows.
///
/// Every error among them counts, so `cluster verify` cannot pass what a report calls a fault.
package struct Wholeness: Sendable {
  /// Why the nodes are not one cluster with the same data; a repair stays open until this is nil.
  package let obstacle: String?
  /// The errors that a whole cluster can have, each with a repair of its own.
  package let faults: [Finding]
  /// What the responses leave open.
  package let notes: [String]

  /// The errors that put no data at risk if the repair ends and its clients start again.
  private static let separateFaults: Set<String> = Set(
    [
      "compression-mixed", "shards-read-only", "module-failed",
      "fewer-replicas-than-factor", "node-left",
    ]
    .map { "weaviate/api/\($0)" })

  package init(_ cluster: ClusterView) {
    let findings: [Finding] = ClusterSurvey(cluster).findings
    let errors: [Finding] = findings.filter { $0.severity >= .error }
    faults = errors.filter { Self.separateFaults.contains($0.id) }
    obstacle =
      errors.first { !Self.separateFaults.contains($0.id) }.map(Self.phrase)
      ?? ClusterIntactCheck(cluster).objection
    notes = Set(findings.flatMap { $0.values["note"] ?? [] }).sorted()
  }

  /// A finding as a part of a sentence.
  package static func phrase(_ finding: Finding) -> String {
    let details: [String] =
      (finding.subject.map { [$0.name] } ?? []) + (finding.values["counts"] ?? [])
    let first: Substring = finding.title.prefix { $0 != " " }
    let title: String =
      (first == "RAFT" ? "RAFT" : first.lowercased()) + finding.title.dropFirst(first.count)
    return details.isEmpty ? title : "\(title) (\(details.joined(separator: ": ")))"
  }
}
