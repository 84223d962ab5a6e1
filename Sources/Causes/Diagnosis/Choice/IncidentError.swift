import Basics
package import Findings
import Health

/// One error of an incident, or its failure without a line; sources are asked about each by itself.
package struct IncidentError {
  /// The root of its incident.
  package let root: String
  package let line: DecisiveLine?
  /// Whether it ranks first in its incident; only then can circumstance explain it.
  package var isFirst: Bool = true
  /// Its class by the cause files; nil unless one is accepted.
  package var failureClass: FailureClass?
  /// The hosts, ports, paths and settings that those cause files find in it.
  package var objects: [String] = []
  /// The service at which they find the fault.
  package var suspect: String?

  /// The service that has logged it.
  package var service: String { line?.service ?? root }

  /// Whether a service is the root of its incident, or the one to which it points.
  package func concerns(_ name: String) -> Bool { name == root || name == suspect }
}

extension IncidentError {
  /// The errors of an incident, the first-ranked first, each with what the cause files make of it.
  static func all(at root: String, in base: EvidenceBase, known: [Candidate]) -> [IncidentError] {
    let own = known.filter { candidate in
      candidate.cause.incident == root && candidate.isFromPatternFile
    }
    let lines = [base.decisive[root]] + own.map(\.error) + (base.otherErrors[root] ?? [])
    return lines.distinct(by: \.?.id).enumerated().map { rank, line in
      // Without a line of the root, its first failure is all that its cause files say.
      let causes = own.filter { $0.error?.id == line?.id || rank == 0 && line == nil }.map(\.cause)
      let classified = causes.filter { cause in cause.failureClass != nil }
      let first =
        classified.first { cause in !cause.isLastResort } ?? classified.first ?? causes.first
      return IncidentError(
        root: root, line: line, isFirst: rank == 0, failureClass: first?.failureClass,
        objects: first?.objects ?? [], suspect: first?.service)
    }
  }
}

extension EvidenceBase {
  /// The current errors of a service, the first-ranked first.
  func errors(of service: String) -> [DecisiveLine] {
    [decisive[service]].compactMap(\.self) + (otherErrors[service] ?? [])
  }

  /// The first-ranked error of each service of an incident, that of its root first.
  func leadingErrors(at root: String?) -> [DecisiveLine] {
    decisive.values.filter { $0.service == root || health.services[$0.service]?.incident == root }
      .sorted {
        ($0.service == root ? 0 : 1, $0.service) < ($1.service == root ? 0 : 1, $1.service)
      }
  }

  /// The error that a cause explains, whatever its source; nil for a failure without a line.
  ///
  /// `asked` is the error for which the cause was proposed, if not the first of its incident.
  func error(explainedBy cause: FoundCause, _ evidence: [Finding], asked: DecisiveLine? = nil)
    -> DecisiveLine?
  {
    let first = asked ?? cause.incident.flatMap { root in leadingErrors(at: root).first }
    let isDown = health.services[first?.service ?? ""]?.isDown == true
    let logged = evidence.filter { finding in
      finding.kind == .log && finding.severity >= .warning
        && finding.samples.contains { sample in sample.line != nil && !sample.text.isEmpty }
    }
    let ofOneLog = logged.first { $0.service != nil && Set($0.samples.map(\.source)).count == 1 }
    guard let finding = ofOneLog ?? logged.first else {
      // Where the engine or an API shows a fault, a service that runs may log something else.
      let isObserved = evidence.contains { finding in [.api, .container].contains(finding.kind) }
      return first.flatMap { line in
        !isObserved || isDown || line.follows != nil || cause.isShown(by: line) ? line : nil
      }
    }
    if let first, !first.isVague {
      // A client passes on the error that its server has logged.
      let own = logged.filter { finding in finding.service == first.service }
      let hasItsClass = first.failureClass != nil && first.failureClass == cause.failureClass
      if hasItsClass && own.isEmpty
        || (hasItsClass || isDown) && logged.contains(where: first.matches)
      {
        return first
      }
    }
    let sample = ofOneLog?.samples.last ?? finding.samples[0]
    let ranked = [first].compactMap(\.self) + decisive.keys.sorted().flatMap(errors)
    guard var line = ranked.first(where: { line in line.matches(finding) }) else {
      return error(at: sample, of: finding.service ?? cause.incident, as: cause.failureClass)
    }
    // A peer may have failed before for another reason, so the last occurrence counts.
    if line.isVague { line.evidence = sample }
    return line
  }

  /// The error at a line of a log.
  func error(at line: Evidence, of service: String?, as kind: FailureClass?) -> DecisiveLine {
    let writers = logs.filter { log in log.sources.contains(line.source) }.map(\.service)
    let writer = writers.count == 1 ? writers[0] : service ?? ServiceTimeline.composeName
    return decisive.keys.sorted().flatMap(errors).first { $0.evidence.location == line.location }
      ?? DecisiveLine(service: writer, evidence: line, failureClass: kind)
  }
}

extension DecisiveLine {
  /// Whether a finding is about this error, at whichever of its lines.
  fileprivate func matches(_ finding: Finding) -> Bool {
    finding.service == service && signatures.contains(finding.id)
      || finding.samples.contains { sample in sample.location == evidence.location }
  }

  /// Whether it only says that something is wrong elsewhere.
  fileprivate var isVague: Bool {
    failureClass?.isAboutPeer == true || failureClass == .clusterMembership
  }
}
