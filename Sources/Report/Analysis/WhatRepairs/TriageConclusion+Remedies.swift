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
    let known = diagnosis.entries.isEmpty ? nil : remedyEvidence(stack, explained)
    let advisor = RemedyAdvisor(
      planner: known.flatMap { planner(stack, $0) }, evidence: known,
      untrusted: knowledge.untrustedCauses(among: diagnosis.causes),
      permitted: { stack.product.permitted($0, diagnosis.base) })
    var advice = advisor.advice(for: diagnosis)
    for index in advice.entries.indices {
      advice.entries[index].remedy = advice.entries[index].remedy.map {
        stack.product.startingNodes(in: $0, diagnosis.base)
      }
    }
    return advice
  }

  /// Decides what ends the risks to data, as long as no fault comes first.
  func safeguards(for explained: ExplainedStack, of stack: ExaminedStack) -> [Remedy] {
    let diagnosis = explained.diagnosis
    if [.healthy, .recovered].contains(diagnosis.verdict),
      !diagnosis.risks.contains(where: \.isAboutData)
    {
      let offers = DataRisks.volumeOffers(for: stack, diagnosis.base) {
        self.planner(stack, remedyEvidence(stack, explained))
      }
      return offers.map(SiteAdvice(diagnosis.base.stack, stack.model).adapted)
    }
    guard diagnosis.risks.contains(where: \.isAboutData), diagnosis.verdict != .faulty,
      let planner = planner(stack, remedyEvidence(stack, explained))
    else { return [] }
    let all = DataRisks(stack, diagnosis.base).safeguards(in: diagnosis, planner) { planned in
      var preventive = explained
      preventive.diagnosis = planned
      return remedies(for: preventive, of: stack)
    }
    return all.map(SiteAdvice(diagnosis.base.stack, stack.model).adapted)
  }

  private func remedyEvidence(_ stack: ExaminedStack, _ explained: ExplainedStack) -> RemedyEvidence
  {
    let (evidence, base) = (stack.evidence, explained.diagnosis.base)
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
      service.files.filter { $0.role == .mounted && $0.isReloaded != true }.map {
        ($0.path, $0.saved)
      }
    }
    for line in explained.decisive.reversed() { known.places[line.service] = line.places.first }
    return known
  }

  func proposalPlanner(
    for assessment: Assessment, _ explained: ExplainedStack, of stack: ExaminedStack
  )
    -> ProposalPlanner?
  {
    guard assessment.isBroken, let rules = planner(stack, remedyEvidence(stack, explained)) else {
      return nil
    }
    return ProposalPlanner(rules, assessment: assessment)
  }

  /// The planner of edits and diffs; nil where no settings are known.
  private func planner(_ stack: ExaminedStack, _ known: RemedyEvidence) -> RemedyPlanner? {
    let evidence = stack.evidence
    let hasDockerfile = !stack.model.files.standaloneBuilds.isEmpty
    guard
      let project = evidence.project ?? evidence.described?.project ?? evidence.writtenProject
        ?? (hasDockerfile ? stack.model.project : nil)
    else { return nil }
    var known = known
    let paths = Set(evidence.paths).union((evidence.workspace?.difference?.texts ?? [:]).keys)
    var text = ProjectText(project, paths: Array(paths), readFile: evidence.editableFile)
    let named = evidence.workspace?.services.values.flatMap { $0.namedFiles ?? [] }
    known.projectFiles = Set(named ?? paths.map { String($0.trimmingPrefix(text.folder)) }).sorted()
    for (path, name) in known.stack.invocation?.bundleNames ?? [:] { text.movedFiles[name] = path }
    return RemedyPlanner(text, evidence: known)
  }
}
