import Docker
import Failures
import Findings
import Health
package import Intake

extension StackEvidence {
  /// Moves the kept lines of each container that was failing from the history to its present log.
  ///
  /// A rotation or the size limit has taken those lines away, which repairs nothing. The tables
  /// then decide whether the failed work has succeeded since.
  mutating func resumeOpenFaults(in pass: inout LogPass, _ analyzer: LogAnalyzer) {
    let running = engine.inspections.values.filter(\.state.isRunning)
    let present = pass
    for var log in history.logs.sorted(by: { left, right in left.start > right.start }) {
      guard let container = running.first(where: { container in container.id == log.id }),
        DeletedLogs.wasFailing(log, analyzer)
      else { continue }
      if let start = present.activity(of: container)?.start {
        guard let part = log.activity.part(before: start) else { continue }
        log.activity = part
      }
      pass.prepend(log)
      history.logs.removeAll { other in other.id == log.id }
    }
  }
}

extension TriageConclusion {
  /// The kept logs whose containers were failing when they were last seen.
  package func openFaults(among logs: [KeptLog]) -> [KeptLog] {
    logs.filter { log in DeletedLogs.wasFailing(log, knowledge.logAnalyzer) }
  }

  /// Puts those logs before the present ones of their containers, where the lines of the fault are gone.
  package func resume(_ faults: [KeptLog], in pass: inout LogPass, of evidence: StackEvidence) {
    var remembering = evidence
    remembering.history.logs = faults
    remembering.resumeOpenFaults(in: &pass, knowledge.logAnalyzer)
  }
}
