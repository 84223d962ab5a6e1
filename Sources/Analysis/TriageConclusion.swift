import ComposeFile
import Diagnosis
import Docker
import Failures
import Findings
import Remedies
import ReportModel
import Rules
import StackModel
import Templates

/// Turns evidence into a report; it reads further files only through `StackEvidence.readFile`.
package struct TriageConclusion {
  let knowledge: TriageKnowledge
  /// The cause or service whose judgement `--explain` asks for.
  private let explained: String?

  var library: RuleLibrary { knowledge.library }

  package init(_ knowledge: TriageKnowledge, explained: String? = nil) {
    self.knowledge = knowledge
    self.explained = explained
  }

  /// Diagnoses a stack from its evidence and its logs so far.
  ///
  /// The novelty is the difference from a baseline, if there is one.
  package func outcome(
    of evidence: StackEvidence, _ pass: LogPass, _ novelty: LogNovelty? = nil
  ) -> TriageRun.Outcome {
    let stack = ExaminedStack(evidence, pass, knowledge)
    let health = health(of: stack)
    let base = evidenceBase(of: stack, health, novelty)
    let diagnosis = Diagnostician(stack.causes, writer: RemedyWriter()).assess(base)
    let advice = remedies(for: diagnosis, of: stack, base)
    return outcome(advice, of: stack, health, base, novelty)
  }

  /// Decides what is failing now and where it begins, and which findings still count.
  private func health(of stack: ExaminedStack) -> AssessedFindings {
    let (evidence, pass, engine) = (stack.evidence, stack.pass, stack.evidence.engine)
    let rules = library.endings.merging(evidence.product.resolutionRules, uniquingKeysWith: +)
    let signatures = FindingSymptoms(
      stack.findings, rules: rules, causes: knowledge.causes, ignored: stack.ignored)
    let timelines = StackTimelines(
      evidence, pass, stack.findings, clusterNodes: stack.clusterNodes,
      analyzer: LogAnalyzer(library), signatures: signatures)
    var assessed = AssessedFindings(stack.findings, timelines, signatures)
    assessed.addDerived { findings in
      let matched = findings.filter { !$0.id.hasPrefix(ServiceFailure.findingPrefix) }
      let related = engine.pathFindings(for: matched) + stack.model.connectionFindings(for: matched)
      return related + stack.model.checkFindings(for: findings + related)
    }
    assessed.addDerived { stack.product.findings(linkedTo: $0, evidence) }
    return assessed
  }

  /// Puts the answers into a report, beside what the project's folder shows.
  private func outcome(
    _ advice: Advice, of stack: ExaminedStack, _ assessed: AssessedFindings, _ base: EvidenceBase,
    _ novelty: LogNovelty?
  ) -> TriageRun.Outcome {
    let (evidence, pass, engine) = (stack.evidence, stack.pass, stack.evidence.engine)
    let assessment = advice.assessment
    var findings = assessed.all
    findings.merge(base.unlistedFindings(of: assessment.causes))
    let unchecked = stack.uncheckedCoverage(assessed).prefix(4)
    var notices =
      evidence.notices + unchecked.map { "\($0.what) was not observable; --exec may decide" }
      + advice.notices
    var report = TriageReport(
      toolVersion: Release.version, patternsDigest: library.digest,
      assessment: assessment, findings: findings.all,
      unexplained: pass.unmatched.groups.prefix(20).map { group in
        TriageReport.Unexplained(
          template: group.template, count: group.count, severity: group.severity,
          sample: group.sample)
      }, topology: stack.facts.services, coverage: base.coverage,
      inputs: (evidence.inputs + pass.inputs).sorted { $0.path < $1.path })
    report.decisive = Self.decisive(assessed, for: assessment, stack.model)
    report.assessment.refineCauses(by: Array(assessed.decisive.values))
    Self.revise(
      &report, notices: &notices, by: ObservedStack(evidence, base.stack, assessed, stack.ignored))
    report.troubles = pass.logs.compactMap { log in
      log.troubles.map { TriageReport.Troubles(service: log.service, histogram: $0) }
    }
    report.novelty = novelty?.summary
    report.notes += knowledge.projectFolders.map { "The rules in \($0) were used." }
    report.notes += [assessed.ignoredNote].compactMap { $0 }
    if let selection = evidence.selection { report.restrict(to: selection) }
    report.cluster = stack.product.clusterMap
    var outcome = TriageRun.Outcome(
      report: report, problems: evidence.problems + pass.problems, notices: notices,
      explanation: explained.map { name in
        assessed.explanation(of: name, in: assessment)
          ?? Diagnostician(stack.causes).explanation(of: name, in: base)
      } ?? [],
      logs: pass.logs, kinds: base.inputs,
      composeSettings: evidence.project.map(StackSettings.written),
      runningSettings: engine.inspections.isEmpty
        ? nil : StackSettings.running(engine.inspections.values))
    (outcome.ended, outcome.projectFolders) = (assessed.ended, knowledge.projectFolders)
    return outcome
  }
}
