package import Findings
package import Health
import Rules

extension LogAnalysis {
  /// The best warning of a working service that a rule has a fix for, which `proves` states.
  package func advisedWarning(statuses: [SymptomStatus]) -> Finding? {
    let entry = zip(entries, statuses).first { entry, status in
      let symptom = entry.symptom
      return status == .minor && symptom.level == .warning && symptom.hasAdvice
        && !symptom.isRoutine && symptom.failureClass?.isAboutPeer == false
        && symptom.last.record > log.ready?.record ?? 0
    }
    guard let line = entry?.0.lines.first, let known = line.knownClass, let advice = line.advice,
      !advice.isHint, let fix = advice.rule.fix, !fix.contains("{")
    else { return nil }
    let title = advice.rule.completeTitle ?? classifier.library.classTitles[known] ?? known.rawValue
    return Finding(
      id: FailureID.hint(of: known), kind: .log, severity: .warning, title: title,
      proves: "\(title), \(service.name) warns: \(fix)", subject: .service(service.name),
      count: line.count, last: line.lastTime, samples: [line.evidence])
  }
}
