import Compose
import Diagnosis
import Failures
import Findings

extension TriageConclusion {
  /// The lines to show first, with what the compose file says of them.
  static func decisive(
    _ course: FailureCourse, for assessment: Assessment, _ findings: FindingSet,
    _ project: ComposeProject?
  ) -> [DecisiveLine] {
    var lines = course.decisive
    let doubted = Set(course.failures.filter(\.isInDoubt).map(\.service))
    let cause = assessment.causes.first
    // The line that proves the cause says more than a doubt or a complaint about peers.
    if let cause, cause.confidence != .possible,
      lines.first.map({ isAboutPeers($0) || doubted.contains($0.service) }) ?? true,
      var proof = proof(of: cause, findings),
      !lines.contains(where: { $0.evidence.location == proof.evidence.location })
    {
      if !doubted.contains(proof.service) {
        proof.also = lines.filter { $0.service == proof.service }.map(\.evidence)
      }
      lines = [proof] + lines.filter { $0.service != proof.service }
    }
    let context = FailureContext(project: project)
    return lines.map { line in
      var line = line
      // Other lines are for whoever has to judge himself.
      if cause?.confidence == .confirmed { line.also = [] }
      line.context = context.sentences(for: line)
      return line
    }
  }

  private static func isAboutPeers(_ line: DecisiveLine) -> Bool {
    [.connectionRefused, .peerUnreachable, .notReadyYet, .clusterMembership]
      .contains(line.failureClass)
  }

  /// The strongest warning or error in a log that speaks for a cause.
  private static func proof(of cause: CauseJudgement, _ findings: FindingSet) -> DecisiveLine? {
    let loud = findings.all.filter { $0.kind == .log && $0.severity >= .warning }
    guard let finding = cause.supporting.compactMap({ id in loud.first { $0.id == id } }).first,
      let service = finding.subject?.name, let sample = finding.samples.last
    else { return nil }
    return DecisiveLine(service: service, evidence: sample, failureClass: cause.failureClass)
  }
}
