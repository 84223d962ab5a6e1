import ComposeFile
import Diagnosis
import Docker
import Findings
import Remedies
import StackModel

extension TriageConclusion {
  private static let logTailLines = 50_000

  /// A diagnosis with its whole remedies, and the notices on those that are missing.
  struct Advice {
    let assessment: Assessment
    let notices: [String]
  }

  /// Decides what repairs the causes of a diagnosis.
  func remedies(for diagnosis: Assessment, of stack: ExaminedStack, _ base: EvidenceBase) -> Advice
  {
    var assessment = diagnosis
    var notices = stack.product.complete(&assessment)
    notices += completeRemedies(of: &assessment, stack.evidence, base, stack.causes)
    assessment.remedies.removeAll(where: \.isEmpty)
    let untrusted = knowledge.untrustedCauses(in: assessment)
    for (index, remedy) in assessment.remedies.enumerated() where untrusted.contains(remedy.cause) {
      assessment.remedies[index].isAutomatic = false
    }
    return Advice(assessment: assessment, notices: notices)
  }

  /// Adds edits and diffs to the remedies, and returns a notice for each diff that cannot be made.
  private func completeRemedies(
    of assessment: inout Assessment, _ evidence: StackEvidence, _ base: EvidenceBase,
    _ library: CauseLibrary
  ) -> [String] {
    guard let project = evidence.project, !assessment.remedies.isEmpty else { return [] }
    var known = RemedyEvidence(
      stack: base.stack, findings: base.findings,
      containers: evidence.engine.inspections.values.filter { !$0.isOneOff }.map { inspection in
        RunningContainer(inspection, written: project[service: inspection.service])
      }
    ) { service in
      let source = base.logs.first { $0.service == service }?.sources.last
      return (source.flatMap(evidence.readFile) ?? []).split(separator: 0x0a)
        .suffix(Self.logTailLines).map { String(decoding: $0.prefix(2000), as: UTF8.self) }
    }
    known.model = evidence.model
    var text = ProjectText(project, paths: evidence.paths, readFile: evidence.readFile)
    for (path, name) in base.stack.invocation?.bundleNames ?? [:] { text.movedFiles[name] = path }
    return RemedyPlanner(text, evidence: known) { library.cause($0)?.remedy }.complete(&assessment)
  }
}
