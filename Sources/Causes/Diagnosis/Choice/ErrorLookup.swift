import Basics
import Findings
import Health

/// Finds the one error that a cause explains.
struct ErrorLookup {
  let base: EvidenceBase

  /// The first-ranked error of an incident: that of its root, or else of another of its services.
  func first(at root: String?) -> DecisiveLine? {
    guard let root else { return nil }
    return base.decisive[root]
      ?? base.decisive.filter { name, _ in base.health.services[name]?.incident == root }
      .min { one, other in one.key < other.key }?.value
  }

  /// The error that the strongest log finding of a cause shows; nil for a failure without a line.
  func error(of cause: FoundCause, _ evidence: [Finding]) -> DecisiveLine? {
    let first = first(at: cause.incident)
    let isDown = base.health.services[first?.service ?? ""]?.isDown == true
    // Clients log the same errors whatever has stopped a service.
    let logged = evidence.filter { finding in
      finding.kind == .log && finding.severity >= .warning && !base.ended.contains(finding)
        && finding.samples.contains { sample in sample.line != nil && !sample.text.isEmpty }
        && !(isDown && base.health.services[finding.service ?? ""]?.status.state == .blocked)
    }
    if let first, first.failureClass?.isVague != true {
      let hasItsClass = first.failureClass != nil && first.failureClass == cause.failureClass
      // A client passes on the error that its server has logged.
      let isPassedOn =
        hasItsClass && !logged.contains { finding in finding.service == first.service }
      if isPassedOn || (hasItsClass || isDown) && logged.contains(where: first.isMatched) {
        return first
      }
    }
    let ofOneLog = logged.first { finding in
      finding.service != nil && Set(finding.samples.map(\.source)).count == 1
    }
    guard let finding = ofOneLog ?? logged.first else {
      return first.flatMap { line in isUnrelated(line, to: cause, evidence) ? nil : line }
    }
    let sample = ofOneLog?.samples.last ?? finding.samples[0]
    if var ranked = (rankedErrors(first).first { line in line.isMatched(by: finding) }) {
      // A peer may have failed before for another reason, so the last occurrence is quoted.
      if ranked.failureClass?.isVague == true { ranked.evidence = sample }
      return ranked
    }
    return error(at: sample, of: finding.service ?? cause.incident, as: cause.failureClass)
  }

  /// The error at a line that a source quotes.
  func error(at line: Evidence, of service: String?, as failureClass: FailureClass?) -> DecisiveLine
  {
    let writers = base.logs.filter { log in log.sources.contains(line.source) }.map(\.service)
    let writer = writers.count == 1 ? writers[0] : service ?? ServiceTimeline.composeName
    return rankedErrors(nil).first { error in error.evidence.location == line.location }
      ?? DecisiveLine(service: writer, evidence: line, failureClass: failureClass)
  }

  /// Whether the engine or an API shows a fault in a running service, and a line is about something else.
  func isUnrelated(_ line: DecisiveLine, to cause: FoundCause, _ evidence: [Finding]) -> Bool {
    let isRelated =
      cause.isShown(by: line) || line.follows != nil
      || base.health.services[line.service]?.isDown == true
      || cause.confidence < .confirmed && line.failureClass != nil
    return !isRelated && evidence.contains { finding in [.api, .container].contains(finding.kind) }
  }

  private func rankedErrors(_ first: DecisiveLine?) -> [DecisiveLine] {
    let names = base.decisive.keys.sorted()
    return [first].compactMap(\.self) + names.compactMap { name in base.decisive[name] }
      + names.flatMap { name in base.otherErrors[name] ?? [] }
  }
}

extension DecisiveLine {
  /// Whether a finding is about this error, at whichever of its lines.
  fileprivate func isMatched(by finding: Finding) -> Bool {
    finding.service == service && signatures.contains(finding.id)
      || finding.samples.contains { sample in sample.location == evidence.location }
  }
}

extension FailureClass {
  /// Whether its errors only say that something is wrong elsewhere.
  fileprivate var isVague: Bool { isAboutPeer || self == .clusterMembership }
}
