import CauseSources
import Diagnosis
import Docker
import Findings
import Health
import Intake
import Remedies
import StackModel

extension TriageConclusion {
  private static let logTailLines = 40

  /// Decides what repairs the causes of a diagnosis.
  func remedies(for explained: ExplainedStack, of stack: ExaminedStack) -> Advice {
    let diagnosis = explained.diagnosis
    let advisor = RemedyAdvisor(
      planner: diagnosis.entries.isEmpty ? nil : planner(stack, explained),
      untrusted: knowledge.untrustedCauses(among: diagnosis.causes),
      permitted: { stack.product.permitted($0, diagnosis.base) })
    var advice = advisor.advice(for: diagnosis)
    for (index, cause) in diagnosis.causes.enumerated() {
      advice.entries[index].remedy = advice.entries[index].remedy.map {
        stack.product.startingNodes(in: $0, diagnosis.base)
      }
      advice.entries[index].remark = TakenPort.remark(on: advice.entries[index].remedy, of: cause)
    }
    return advice
  }

  /// The planner of edits and diffs; nil where no settings are known.
  private func planner(_ stack: ExaminedStack, _ explained: ExplainedStack) -> RemedyPlanner? {
    let (evidence, base) = (stack.evidence, explained.diagnosis.base)
    let hasDockerfile = !stack.model.files.standaloneBuilds.isEmpty
    guard
      let project = evidence.project ?? evidence.described?.project ?? evidence.writtenProject
        ?? (hasDockerfile ? stack.model.project : nil)
    else { return nil }
    var known = RemedyEvidence(
      stack: base.stack, findings: base.findings,
      containers: evidence.engine.inspections.values.filter { !$0.isOneOff }
    ) { service in
      let source = base.logs.first { $0.service == service }?.sources.last
      return (source.flatMap(evidence.readFile) ?? []).split(separator: 0x0a)
        .suffix(Self.logTailLines).map { String(decoding: $0.prefix(2000), as: UTF8.self) }
    }
    known.activities = stack.pass.activities
    known.model = stack.model
    known.planned = evidence.workspace?.plan == nil ? nil : evidence.workspace?.planned
    known.hasNamesake = evidence.workspace?.plan?.otherFolder != nil
    known.health = base.health.services
    known.clusterNodes = base.clusterNodes
    known.userChanges = (evidence.workspace?.difference ?? Difference()).userChanges(
      in: stack.model)
    known.mountedFiles = (evidence.workspace?.services ?? [:]).mapValues { service in
      service.files.filter { $0.role == .mounted }.map { ($0.path, $0.saved) }
    }
    for line in explained.decisive { known.places[line.service] = line.places.first }
    let paths = Set(evidence.paths).union((evidence.workspace?.difference?.texts ?? [:]).keys)
    var text = ProjectText(project, paths: Array(paths), readFile: evidence.editableFile)
    let named = evidence.workspace?.services.values.flatMap { $0.namedFiles ?? [] }
    known.projectFiles = Set(named ?? paths.map { String($0.trimmingPrefix(text.folder)) }).sorted()
    for (path, name) in base.stack.invocation?.bundleNames ?? [:] { text.movedFiles[name] = path }
    return RemedyPlanner(text, evidence: known)
  }
}
