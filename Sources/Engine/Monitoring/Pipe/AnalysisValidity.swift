import Diagnosis
import Findings
import ReportModel

/// Decides whether an analysis of a project still describes the present, which the lines of its pipe show sooner.
struct AnalysisValidity {
  /// What the analysis has found, and the end of its logs.
  let analysed: Assessment
  let end: Timestamp?
  var errors: [ErrorList.Entry] = []

  /// Whether the lines have since shown a fault that it lacks, or the end of all that it has.
  func isOvertaken(by lines: Assessment, with newer: [ErrorList.Entry] = []) -> Bool {
    guard lines.isBroken else { return hasEnded(among: lines.recovered) }
    let roots = Set(lines.incidents.map(\.root))
    let current = newer.filter { error in error.status == .current && roots.contains(error.service)
    }
    return misses(lines.incidents) || !analysed.isBroken && current.contains(where: underrates)
  }

  /// Whether it took an error for ended that has come again, or for harmless on half of the evidence.
  private func underrates(_ error: ErrorList.Entry) -> Bool {
    guard let id = error.id,
      let judged = errors.first(where: { $0.service == error.service && $0.id == id }),
      let end, error.extent.last.time ?? end > end
    else { return false }
    let isHarmless = judged.isTolerated || judged.isBackground || judged.isKnownNoise
    return !isHarmless || error.extent.count >= 2 * judged.extent.count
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
