import Diagnosis
import Findings

/// Decides whether an analysis of a project still describes the present, which the lines of its pipe show sooner.
struct AnalysisValidity {
  /// What the analysis has found, and the end of its logs.
  let analysed: Assessment
  let end: Timestamp?

  /// Whether the lines have since shown a fault that it lacks, or the end of all that it has.
  func isOvertaken(by lines: Assessment) -> Bool {
    lines.isBroken ? misses(lines.incidents) : hasEnded(among: lines.recovered)
  }

  private func misses(_ incidents: [Incident]) -> Bool {
    guard let end else { return false }
    // Beside a fault that it knows, further failures and crashes are no news.
    let down = Set(analysed.incidents.filter { incident in incident.kind == .down }.map(\.root))
    let others = incidents.filter { incident in
      incident.kind != .down || !down.contains(incident.root)
    }
    let times = others.compactMap { incident in
      (analysed.isBroken ? incident.outage?.first : incident.outage?.last) ?? incident.since
    }
    return times.contains { time in time > end }
  }

  private func hasEnded(among past: [Incident]) -> Bool {
    guard !analysed.incidents.isEmpty else { return false }
    return analysed.incidents.allSatisfy { incident in
      guard incident.kind != .down, let lastFailure = incident.outage?.last else { return false }
      return past.contains { other in other.outage != nil && other.overlaps(lastFailure, nil) }
    }
  }
}
