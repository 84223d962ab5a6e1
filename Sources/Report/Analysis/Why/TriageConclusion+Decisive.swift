import Diagnosis
import Findings
import Health

extension TriageConclusion {
  /// The decisive lines in incident order.
  static func decisive(
    _ assessed: AssessedFindings, for diagnosis: StackDiagnosis
  ) -> [DecisiveLine] {
    var remaining = assessed.decisive
    var lines: [DecisiveLine] = []
    let members = Dictionary(grouping: remaining.keys.sorted()) {
      assessed.health.services[$0]?.incident
    }
    for incident in diagnosis.incidents {
      let names = [incident.root] + (members[incident.root] ?? [])
      let own = names.compactMap { remaining.removeValue(forKey: $0) }
      let cause = diagnosis.causes.first { $0.incident == incident.root }
      lines += withProof(of: cause, own, assessed).map { line in dated(line, within: incident) }
    }
    let unplaced = diagnosis.causes.first.flatMap { $0.incident == nil ? $0 : nil }
    lines += withProof(of: unplaced, remaining.sorted { $0.key < $1.key }.map(\.value), assessed)
    return lines.map { line in
      var line = line
      // Further lines help only when the cause is unconfirmed.
      if diagnosis.causes.first?.confidence == .confirmed { line.also = [] }
      return line
    }
  }

  /// An error that an earlier incident had too is quoted where it came in this one.
  private static func dated(_ line: DecisiveLine, within incident: Incident) -> DecisiveLine {
    guard let own = incident.outage?.line, own.service == line.service,
      own.failureClass == line.failureClass,
      let age = line.evidence.time.flatMap({ time in own.evidence.time?.seconds(since: time) }),
      age > HealthPolicy.repairDelay, line.failureClass?.isAboutPeer == true
    else { return line }
    var recent = line
    recent.evidence = own.evidence
    return recent
  }

  /// Prefers the line that proves a cause to a connection error or an unclassified line.
  private static func withProof(
    of cause: FoundCause?, _ lines: [DecisiveLine], _ assessed: AssessedFindings
  ) -> [DecisiveLine] {
    let isWeak = lines.first.map { line in
      line.failureClass.map { $0.isAboutPeer || $0 == .clusterMembership }
        ?? (assessed.health.services[line.service]?.isDown == false)
    }
    guard let cause, cause.confidence > .possible, isWeak ?? true,
      var proof = proof(of: cause, assessed)
    else { return lines }
    let isDownRoot =
      lines.first.map { assessed.health.services[$0.service]?.isDown == true } ?? false
    guard !lines.contains(where: { $0.evidence.location == proof.evidence.location }),
      !isDownRoot || assessed.health.services[proof.service]?.status.state != .blocked
    else { return lines }
    proof.also = lines.filter { $0.service == proof.service }.map(\.evidence)
    proof.places = lines.filter { $0.service == proof.service }.flatMap(\.places).filter(\.isWrong)
    return [proof] + lines.filter { $0.service != proof.service }
  }

  /// The strongest warning or error in one service's log that supports a cause.
  private static func proof(of cause: FoundCause, _ assessed: AssessedFindings) -> DecisiveLine? {
    let findings = cause.supporting.lazy.flatMap { assessed.all.all($0) }
    let finding = findings.first { finding in
      finding.kind == .log && finding.severity >= .warning && !assessed.ended.contains(finding)
        && finding.subject.map(cause.subjects.contains) == true
        && Set(finding.samples.map(\.source)).count == 1
    }
    guard let service = finding?.subject?.name, let sample = finding?.samples.last else {
      return nil
    }
    return DecisiveLine(service: service, evidence: sample, failureClass: cause.failureClass)
  }
}
