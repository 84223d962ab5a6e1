import Basics
import Diagnosis
import Docker
import Findings

/// A remedy that changes a limit, a health check or a port under which the failing work has succeeded.
///
/// Such a setting only reports the fault, so the edit would end the alarm and nothing else.
struct Workaround {
  /// The sentence that shows the setting to have worked.
  let fact: String
  /// What ends the fault itself.
  private let task: String

  /// Nil for a remedy that changes none of these settings, or one that was never seen to work.
  static func of(
    _ remedy: Remedy, for cause: FoundCause, plan: Cause.RemedyPlan, _ evidence: RemedyEvidence
  ) -> Workaround? {
    // All queries of Weaviate share a few routes, whose successes say nothing about one of them.
    guard cause.group != .weaviate, !remedy.steps.isEmpty,
      let service = cause.service ?? cause.incident
    else { return nil }
    let history = SettingHistory(of: service, before: cause, remedy, evidence)
    let edits = !remedy.files.isEmpty || !remedy.changes.isEmpty
    if plan.limit != nil || edits && [.limitReached, .outOfMemory].contains(cause.failureClass) {
      return ofLimit(history)
    }
    guard edits else { return nil }
    switch cause.id {
    case "docker/healthcheck-broken" where history.hasPassedHealthCheck,
      "haproxy/check-path-wrong" where history.hasLostPathOfServer:
      return Workaround(
        fact: "This health check has passed before, so the service's response has changed.",
        task: "Find out why the health check no longer gets its answer")
    case "docker/host-port-taken" where history.hasStarted:
      return Workaround(
        fact: "\(service) has run with this port, so its clients expect it there.",
        task: "Free the port")
    default: return nil
    }
  }

  private static func ofLimit(_ history: SettingHistory) -> Workaround? {
    guard let work = history.workWithinLimit else { return nil }
    let usual = work.usualSeconds.map { ", usually in \(Phrase.elapsed($0))" } ?? ""
    let doubt = work.newerFile.map { ", unless the last edit of \($0) lowered the limit" } ?? ""
    let change = work.timesOut ? "takes longer" : "needs more"
    return Workaround(
      fact: "\(work.name) has worked within this limit\(usual), and now \(change)\(doubt).",
      task: "Find out why \(work.name) \(change) than before")
  }

  /// Puts the search for the fault first, and makes the edit a question.
  func mark(_ remedy: inout Remedy) {
    func labelled(_ action: String) -> String {
      "\(task). As a workaround, \(action.prefix(1).lowercased())\(action.dropFirst())"
    }
    let index = remedy.steps.firstIndex(where: \.appliesEdits) ?? 0
    remedy.steps[index].task = labelled(remedy.steps[index].task)
    remedy.steps[index].withoutDiff = remedy.steps[index].withoutDiff.map(labelled)
    remedy.title = remedy.steps[index].task
    remedy.effect.isWorkaround = true
    remedy.trials = []
    remedy.effect.add(
      RemedyEffect.Concern(
        note: "The workaround may hide a bug, so use it only if you know why it is now needed.")
    )
  }
}
