import Basics
import CauseSources
import ComposeFile
import Diagnosis
import Docker
import Failures
import Findings
import Health
package import Intake
import Redaction
import Remedies
import ReportModel
import Rules
import StackModel

/// Turns evidence into a report; it reads further files only through `StackEvidence.readFile`.
package struct TriageConclusion {
  let knowledge: TriageKnowledge
  /// The cause or service whose judgement `--explain` asks for.
  private let explained: String?
  /// Whether a service that has just started counts as starting.
  private let judgesStarts: Bool
  /// Whether what `x-logtriage` lists is ignored.
  var heedsComposeFile: Bool = true

  var library: RuleLibrary { knowledge.library }

  package init(_ knowledge: TriageKnowledge, explained: String? = nil, judgesStarts: Bool = false) {
    self.knowledge = knowledge
    self.judgesStarts = judgesStarts
    self.explained = explained
  }

  /// Diagnoses a stack from its evidence and its logs so far.
  ///
  /// The novelty is the difference from a baseline, if there is one.
  package func outcome(
    of evidence: StackEvidence, _ pass: LogPass, product: any ProductAnalyzer,
    novelty: LogNovelty? = nil
  ) -> TriageRun.Outcome {
    let stack = ExaminedStack(
      evidence, pass, product, knowledge, heedsComposeFile: heedsComposeFile)
    let timelines = timelines(of: stack)
    // 1: What is failing now?
    let services = timelines.timelines.endingSymptoms(resolvedBy: evidence.history)
    // 2: Where does it begin?
    var health = timelines.health(of: services)
    let earlier = stack.deleted.faults(
      beside: timelines.timelines, health, knowledge.logAnalyzer, ignored: stack.ignored)
    health.add(earlier.filter { fault in !stack.deleted.isOld(fault.incident) })
    // 3: Why?
    let assessed = findings(of: stack, timelines, health)
    let base = evidenceBase(of: stack, assessed, novelty)
    let observed = ObservedStack(
      stack.evidence, model: stack.model, known: base.stack, findings: assessed.all,
      incidents: health.incidents, decisive: assessed.decisive, traces: assessed.traces,
      logs: pass.logs, clusterNodes: stack.clusterNodes)
    observed.rules = knowledge.index
    observed.activities = pass.activities
    (observed.errors, observed.otherErrors) = (assessed.ownErrors, assessed.otherErrors)
    observed.failing = Set(health.statuses.filter { $0.state == .failing }.map(\.name))
    var causes = causes(of: stack, assessed, observed, base)
    // 4: What repairs it?
    var advice = remedies(for: causes, of: stack)
    advice.nextCheck =
      OperatingCauses(stack: observed).openQuestion(in: causes.diagnosis) ?? advice.nextCheck

    let older = PastIncidents(stack).complete(
      &causes.diagnosis, causes.activity, older: earlier.map(\.incident).filter(stack.deleted.isOld)
    )

    var report = report(of: stack, assessed, causes, advice, observed)
    (report.olderIncidents, report.novelty) = (older, novelty?.summary)
    report.selection = evidence.selection
    report.addDeletedLogs(stack.deleted, since: evidence.selection?.since)
    report.addPastActivity(of: stack)
    report.assessment.notePendingMigrations(
      of: services.filter(\.hasPendingMigrations).map(\.name))
    report.assessment.doubts += [
      .unopenedPorts(services.reduce(into: [:]) { $0[$1.name] = $1.unopenedPort }),
      .openErrors(of: report.assessment.services),
      evidence.selection.map { _ in Doubt.filter(showing: report.assessment.recovered) },
    ].compactMap(\.self)
    var outcome = outcome(report, of: stack, assessed, causes.diagnosis, advice)
    outcome.proposalPlanner = proposalPlanner(for: report.assessment, causes, of: stack)
    outcome.safeguards = safeguards(for: causes, of: stack)
    outcome.report.assessment.pointRisks(to: outcome.safeguards)
    return outcome
  }

  /// The runs and symptoms of each service.
  private func timelines(of stack: ExaminedStack) -> StackTimelines {
    let rules = library.endings.merging(stack.product.resolutionRules, uniquingKeysWith: +)
    let signatures = FindingSymptoms(
      stack.findings, rules: rules, causes: knowledge.causes, ignored: stack.ignored)
    return StackTimelines(
      stack, analyzer: knowledge.logAnalyzer, signatures: signatures, judgesStarts: judgesStarts)
  }

  /// The findings that still count, with what the stack model and the product say about them.
  private func findings(of stack: ExaminedStack, _ timelines: StackTimelines, _ health: StackHealth)
    -> AssessedFindings
  {
    let (evidence, engine) = (stack.evidence, stack.evidence.engine)
    var assessed = AssessedFindings(stack.findings, timelines, health, stack.places)
    let files = (evidence.workspace?.services ?? [:]).values.flatMap(\.files)
    let saved = Dictionary(files.map { ($0.path, $0.saved) }, uniquingKeysWith: max)
    assessed.addDerived { findings in
      let matched = findings.filter { !FailureID.all.contains($0.id) }
      let related =
        engine.pathFindings(for: matched) + stack.model.connectionFindings(for: findings)
      return related + stack.model.checkFindings(for: findings + related)
        + stack.model.firstStartFindings(for: matched)
        + stack.model.cutPasswordFindings(recorded: evidence.workspace?.cutAtDollar)
        + ProjectModules(in: evidence).findings(for: matched)
        + stack.model.sharedFolderFindings(for: findings + related, saved: saved)
    }
    assessed.addDerived { stack.product.findings(linkedTo: $0, evidence, stack.model) }
    return assessed
  }

  /// Puts the answers into a report, beside what the project's folder shows.
  private func report(
    of stack: ExaminedStack, _ assessed: AssessedFindings, _ explained: ExplainedStack,
    _ advice: Advice, _ observed: ObservedStack
  ) -> TriageReport {
    let assessment = SiteAdvice(observed.known, stack.model).adapted(
      Assessment(explained.diagnosis, advice))
    var report = TriageReport(
      toolVersion: Release.version, patternsDigest: library.digest,
      assessment: assessment, findings: explained.findings,
      unexplained: stack.pass.unexplained.prefix(20).map { group in
        TriageReport.Unexplained(
          template: group.shape, count: group.count, severity: group.severity,
          sample: group.sample)
      }, topology: stack.facts.services, coverage: explained.diagnosis.base.coverage,
      inputs: stack.inputs)
    (report.decisive, report.code) = (explained.decisive, explained.code)
    Self.addFolder(of: observed, to: &report)
    report.addRepositories(of: observed, logs: assessed.timelines.logs)
    report.activity = explained.activity
    report.errors = explained.errors
    let working = Set(assessment.services.filter { $0.state == .healthy }.map(\.name))
    let minor = report.errors.entries.compactMap(\.code).filter { working.contains($0.service) }
    report.code = (report.code + minor).distinct(by: \.service)
    report.notes += knowledge.projectFolders.map { "The rules in \($0) were used." }
    let ignored = [assessed.ignoredNote].compactMap { $0 }
    if stack.ignored.hasComposeFileEntries {
      report.disclosures += ignored
    } else {
      report.notes += ignored
    }
    report.disclosures += [stack.ignored.unheededNote].compactMap { $0 }
    report.notes += UnreadFacts(stack: observed).notes(with: stack.uncheckedCoverage(assessed))
    report.identity = StackIdentity(stack.evidence, logs: stack.pass.logs)
    report.readings = ReadingsTable.table(of: observed)
    report.cluster = stack.product.clusterMap
    return report
  }

  /// The report with what a command prints beside it, or keeps for a later run.
  private func outcome(
    _ report: TriageReport, of stack: ExaminedStack, _ assessed: AssessedFindings,
    _ diagnosis: StackDiagnosis, _ advice: Advice
  ) -> TriageRun.Outcome {
    let (evidence, pass, engine) = (stack.evidence, stack.pass, stack.evidence.engine)
    let notices = evidence.notices + stack.product.notices + advice.notices
    let reported = Self.reportedWarnings(in: diagnosis, evidence)
    var outcome = TriageRun.Outcome(
      report: report, problems: evidence.problems + pass.problems,
      notices: notices.filter { !reported.contains($0) },
      explanation: explained.map { name in
        let choice =
          assessed.explanation(of: name, among: diagnosis.services)
          ?? Diagnostician(stack.causes).explanation(of: name, in: diagnosis)
        return choice + report.explanationOfError(of: name) + advice.explanation(of: name)
      } ?? [],
      logs: pass.logs, activities: pass.activities, kinds: diagnosis.base.inputs,
      composeSettings: evidence.project.map(StackSettings.written),
      runningSettings: engine.inspections.isEmpty
        ? nil : StackSettings.running(engine.inspections.values))
    outcome.hasUnheededIgnoreList = stack.ignored.unheededNote != nil
    outcome.secrets = pass.secrets.all
    outcome.logsToKeep = stack.logsToKeep(assessed.health)
    (outcome.ended, outcome.projectFolders) = (assessed.ended, knowledge.projectFolders)
    return outcome
  }
}
