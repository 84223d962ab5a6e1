import Basics
package import Findings
import Health

/// Chooses the error of each fault, once its causes are known. Nothing replaces that error later.
extension StackDiagnosis {
  /// The errors that a report quotes, in the order of the incidents.
  package var errors: [DecisiveLine] {
    (incidents.flatMap(errors) + errors(of: nil)).distinct(by: \.id).map(withNextErrors)
  }

  /// The errors that the causes of an incident explain, or else the first-ranked one of its root.
  ///
  /// The first-ranked errors of its other services follow. Nil stands for what no incident covers.
  private func errors(of incident: Incident?) -> [DecisiveLine] {
    let root = incident?.root
    let accepted = causes.filter { cause in cause.isAccepted && cause.incident == root }
    let explained = accepted.compactMap { cause in explainedErrors.first { $0.id == cause.error } }
    // The lines say nothing about a fault that only the engine or an API shows.
    guard incident == nil || accepted.isEmpty || !explained.isEmpty else { return [] }
    let ranked = base.leadingErrors(at: root).filter { line in
      !explained.contains { error in error.service == line.service }
        && (root != nil || !incidents.contains { other in other.root == line.service })
    }
    let lacksLine = accepted.isEmpty && ranked.first?.service != root
    let fallback = lacksLine ? incident.flatMap { $0.outage?.line ?? knownLine(of: $0) } : nil
    let misleading = ruledOut.compactMap(\.misleadingMessage)
    return (explained + [fallback].compactMap(\.self) + ranked)
      .filter { line in !misleading.contains(where: line.evidence.text.contains) }
      .map { line in occurrence(of: line, in: incident?.outage) }
  }

  /// The line of the root's gravest finding, where only a rule makes a symptom of it.
  private func knownLine(of incident: Incident) -> DecisiveLine? {
    let known = base.findings.all.filter { finding in
      finding.kind == .log && finding.service == incident.root && finding.severity >= .warning
        && !base.ended.contains(finding)
    }
    let line = known.max { one, other in one.severity < other.severity }?.samples.first
    guard incident.outage == nil, let line, !line.text.isEmpty else { return nil }
    return DecisiveLine(service: incident.root, evidence: line)
  }

  /// An error that also came before this period is quoted with the values that it had in it.
  private func occurrence(of line: DecisiveLine, in outage: Outage?) -> DecisiveLine {
    guard let own = outage?.line, own.service == line.service, let time = line.evidence.time,
      own.evidence.time?.seconds(since: time) ?? 0 > HealthPolicy.repairDelay,
      own.failureClass == line.failureClass && line.failureClass?.isAboutPeer == true
        || line.evidence.errorKey?.matches(own.evidence.errorKey) == true
    else { return line }
    var result = line
    result.evidence = own.evidence
    return result
  }

  /// Further lines help only while the cause is unconfirmed.
  private func withNextErrors(_ line: DecisiveLine) -> DecisiveLine {
    let others = base.errors(of: line.service).filter { other in other.id != line.id }
    var result = line
    result.also =
      causes.first?.confidence == .confirmed
      ? [] : Array((line.also + others.map(\.evidence)).prefix(2))
    return result
  }
}
