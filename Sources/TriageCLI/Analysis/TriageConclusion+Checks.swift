import Diagnosis
import Docker
import Findings

extension TriageConclusion {
  /// Adds what the checks of the running stack prove about the faults that still hold.
  ///
  /// - Returns: The checks that would have decided one and were not observable.
  func addCheckFindings(to findings: inout FindingSet, _ engine: EngineRecords) -> [Coverage] {
    guard !engine.checks.isEmpty else { return [] }
    let endings = Endings(findings.all, rules: endingRules)
    let current = findings.all.filter { !endings.isOver($0) }
    findings.merge(FindingSet(engine.checkFindings(for: current)))
    return engine.checkCoverage(for: current)
  }
}
