import Basics
package import Findings
import Health

/// One error of an incident, or its failure without a line; sources are asked about each by itself.
package struct IncidentError {
  /// The root of its incident.
  package let root: String
  package let line: DecisiveLine?
  /// Whether it ranks first in its incident; only then can circumstance explain it.
  package var isFirst: Bool = true
  /// Its class by the cause files; nil unless one is accepted.
  package var failureClass: FailureClass?
  /// The hosts, ports, paths and settings that those cause files find in it.
  package var objects: [String] = []
  /// The service at which they find the fault.
  package var suspect: String?

  /// The service that has logged it.
  package var service: String { line?.service ?? root }

  /// Whether a service is the root of its incident, or the one to which it points.
  package func concerns(_ name: String) -> Bool { name == root || name == suspect }
}

extension IncidentError {
  /// The errors of an incident, the first-ranked first, each with what the cause files make of it.
  static func all(at root: String, in base: EvidenceBase, known: [Candidate]) -> [IncidentError] {
    let own = known.filter { candidate in
      candidate.cause.incident == root && candidate.isFromPatternFile
    }
    let lines = [base.decisive[root]] + own.map(\.error) + (base.otherErrors[root] ?? [])
    return lines.distinct(by: \.?.id).enumerated().map { rank, line in
      // Without a line of the root, its first failure is all that its cause files say.
      let causes = own.filter { $0.error?.id == line?.id || rank == 0 && line == nil }.map(\.cause)
      let classified = causes.filter { cause in cause.failureClass != nil }
      let first =
        classified.first { cause in !cause.isLastResort } ?? classified.first ?? causes.first
      return IncidentError(
        root: root, line: line, isFirst: rank == 0, failureClass: first?.failureClass,
        objects: first?.objects ?? [], suspect: first?.service)
    }
  }
}
