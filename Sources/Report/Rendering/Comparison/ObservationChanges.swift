import ReportModel
import Findings

/// The observations that differ between two bundles.
struct ObservationChanges {
  let before: ComparedRun
  let after: ComparedRun

  /// A rate that changes by less than this factor is taken for the same.
  private static let factor = 2.0
  /// Counts below this change by chance, such as from 1 to 4.
  private static let minCount = 5

  /// The changes by descending severity; those that are neutral on both sides are left out.
  var all: [ReportComparison.Observation] {
    let (old, new) = (before.report.groups, after.report.groups)
    let (oldByID, newByID) = (old.byID, new.byID)
    let ids = old.map(\.id) + new.map(\.id).filter { oldByID[$0] == nil }
    return ids.compactMap { change(oldByID[$0], newByID[$0], $0) }
      .enumerated().sorted { ($1.element.severity, $0.offset) < ($0.element.severity, $1.offset) }
      .map(\.element)
  }

  private func change(
    _ old: FindingGroup?, _ new: FindingGroup?, _ id: String
  ) -> ReportComparison.Observation? {
    let title = new?.title ?? old?.title ?? id
    let change = ReportComparison.Observation(
      id: id, title: title, before: old, after: new,
      reservation: new == nil ? old.flatMap(reservation) : nil)
    guard change.severity >= .info else { return nil }
    guard let old, let new else { return change }
    return differ(old, new) ? change : nil
  }

  private func differ(_ old: FindingGroup, _ new: FindingGroup) -> Bool {
    if old.severity != new.severity || Set(old.subjects) != Set(new.subjects) { return true }
    guard old.kind == .log, max(old.count, new.count) >= Self.minCount else { return false }
    // Counts are compared as rates over the time that the logs cover.
    let spans = (max(1, before.seconds), max(1, after.seconds))
    let (one, other) = (Double(old.count) / spans.0, Double(new.count) / spans.1)
    return max(one, other) >= min(one, other) * Self.factor
  }

  /// Why a finding's absence from the second bundle does not prove that it is gone.
  private func reservation(_ old: FindingGroup) -> String? {
    let kind =
      switch old.kind {
      case .log: "logs"
      case .api: "api"
      case .compose: "compose"
      case .container: "inspect"
      }
    if before.kinds.contains(kind), !after.kinds.contains(kind) { return "AFTER cannot show it" }
    guard old.kind == .log else { return nil }
    let names = Set(old.subjects.map(\.name))
    let hasLog = names.isEmpty || after.logs.contains { names.contains($0.service) }
    if !hasLog { return "AFTER has no log of \(names.sorted().joined(separator: ", "))" }
    let services = after.logs.filter { names.isEmpty || names.contains($0.service) }
    let covered = services.compactMap { log in
      log.first.flatMap { first in log.last.map { $0.seconds(since: first) } }
    }.max()
    guard let delay = before.seconds(to: old.first, of: old.subjects), let covered,
      covered < delay
    else { return nil }
    return "it took \(EvidenceCaveats.span(delay)) to show, and the log of AFTER covers "
      + EvidenceCaveats.span(covered)
  }
}
