import ComposeChecks
import ComposeFile
import Diagnosis
import Docker
import Failures
import Findings
import LogStream
import Remedies
import ReportModel
import Rules
import StackModel
import Templates
import YAML

/// Turns evidence into a report; it reads further files only through `StackEvidence.readFile`.
package struct TriageConclusion {
  private let knowledge: TriageKnowledge
  /// The cause or service whose judgement `--explain` asks for.
  private let explained: String?

  private var library: RuleLibrary { knowledge.library }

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
    var evidence = evidence
    evidence.engine.lastLogTime = (pass.logs.map(\.last) + [evidence.now]).compactMap { $0 }.max()
    let engine = evidence.engine
    var product = evidence.product
    let logged = pass.matcher.findings
    let model = evidence.model(logged: logged)
    evidence.servers = model?.servers ?? [:]
    var findings = product.examine(
      evidence, logs: pass.logs, logged: logged, stated: stateFindings(evidence, model))
    var stack = StackFacts(
      project: evidence.project, inspections: engine.inspections.values, logs: pass.logs,
      nodes: product.nodes, responding: product.respondingServices)
    stack.checks = engine.checks.values
    let nodes = Set(product.nodes.map(\.service))
    let ignored = IgnoreList(knowledge.ignored, evidence.project, knowledge.causes)
    var assessed = assess(findings, evidence, pass, clusterNodes: nodes, ignored)
    assessed.addDerived { product.findings(linkedTo: $0, evidence) }
    findings = assessed.all
    let causes = ignored.remaining(of: knowledge.causes)
    var base = base(assessed.weighed, evidence, pass, stack, product)
    (base.health, base.ended, base.incidental) = (
      assessed.health, assessed.ended, assessed.incidental
    )
    (base.clusterNodes, base.isStopExpected) = (nodes, evidence.isStopExpected)
    let unchecked = engine.checks.isEmpty ? [] : engine.checkCoverage(for: assessed.current)
    base.coverage += unchecked
    base.hasWholeLogs = evidence.selection == nil
    (base.mismatches, base.decisive) = (model?.mismatches ?? [], assessed.decisive)
    base.novel = novelty?.new ?? []
    base.stack = stack.known(findings)
    product.complete(&base, findings, evidence)

    var assessment = Diagnostician(causes, writer: RemedyWriter()).assess(base)
    findings.merge(base.unlistedFindings(of: assessment.causes))
    var notices = evidence.notices
    notices += unchecked.prefix(4).map { "\($0.what) was not observable; --exec may decide" }
    notices += product.complete(&assessment)
    notices += completeRemedies(of: &assessment, evidence, base, causes)
    assessment.remedies.removeAll(where: \.isEmpty)
    let untrusted = knowledge.untrustedCauses(in: assessment)
    for (index, remedy) in assessment.remedies.enumerated() where untrusted.contains(remedy.cause) {
      assessment.remedies[index].isAutomatic = false
    }
    var report = TriageReport(
      toolVersion: Release.version, patternsDigest: library.digest,
      assessment: assessment, findings: findings.all,
      unexplained: pass.unmatched.groups.prefix(20).map { group in
        TriageReport.Unexplained(
          template: group.template, count: group.count, severity: group.severity,
          sample: group.sample)
      }, topology: stack.services, coverage: base.coverage,
      inputs: (evidence.inputs + pass.inputs).sorted { $0.path < $1.path })
    report.decisive = Self.decisive(assessed, for: assessment, evidence.project)
    report.assessment.refineCauses(by: Array(assessed.decisive.values))
    Self.revise(
      &report, notices: &notices, by: ObservedStack(evidence, base.stack, assessed, ignored))
    report.troubles = pass.logs.compactMap { log in
      log.troubles.map { TriageReport.Troubles(service: log.service, histogram: $0) }
    }
    report.novelty = novelty?.summary
    report.notes += knowledge.projectFolders.map { "The rules in \($0) were used." }
    report.notes += [assessed.ignoredNote].compactMap { $0 }
    if let selection = evidence.selection { report.restrict(to: selection) }
    report.cluster = product.clusterMap
    var outcome = TriageRun.Outcome(
      report: report, problems: evidence.problems + pass.problems, notices: notices,
      explanation: explained.map { name in
        assessed.explanation(of: name, in: assessment)
          ?? Diagnostician(causes).explanation(of: name, in: base)
      } ?? [],
      logs: pass.logs, kinds: base.inputs,
      composeSettings: evidence.project.map(StackSettings.written),
      runningSettings: engine.inspections.isEmpty
        ? nil : StackSettings.running(engine.inspections.values))
    (outcome.ended, outcome.projectFolders) = (assessed.ended, knowledge.projectFolders)
    return outcome
  }

  /// Decides what is failing now, and which findings still count.
  private func assess(
    _ findings: FindingSet, _ evidence: StackEvidence, _ pass: LogPass, clusterNodes: Set<String>,
    _ ignored: IgnoreList
  ) -> AssessedFindings {
    let rules = library.endings.merging(evidence.product.resolutionRules, uniquingKeysWith: +)
    let signatures = FindingSymptoms(
      findings, rules: rules, causes: knowledge.causes, ignored: ignored)
    let timelines = StackTimelines(
      evidence, pass, findings, clusterNodes: clusterNodes, analyzer: LogAnalyzer(library),
      signatures: signatures)
    let engine = evidence.engine
    var assessed = AssessedFindings(findings, timelines, signatures)
    let services = evidence.project?.services.map(\.name) ?? []
    assessed.addDerived { findings in
      let matched = findings.filter { !$0.id.hasPrefix(ServiceFailure.findingPrefix) }
      let related =
        engine.pathFindings(for: matched)
        + engine.connectionFindings(
          for: matched, services: services, loggedServices: pass.logs.map(\.service))
      return related + (engine.checks.isEmpty ? [] : engine.checkFindings(for: findings + related))
    }
    return assessed
  }

  /// The findings from engine data and the compose file.
  private func stateFindings(_ evidence: StackEvidence, _ model: Stack?) -> FindingSet {
    let engine = evidence.engine
    var findings = FindingSet(engine.findings())
    guard let project = evidence.project, let model else { return findings }
    let checked = evidence.product.composeChecks.findings(in: model)
    findings.merge(FindingSet(checked.all.filter { !Self.isSetByShell($0, evidence) }))
    let inspections = engine.inspections.values
    let misplaced = DataBesideVolume.findings(
      in: project, library, inspections: inspections, readFile: evidence.readFile)
    let outdated = ContainerDifferences.findings(project: project, inspections: inspections)
    findings.merge(FindingSet(misplaced))
    findings.merge(FindingSet(outdated))
    return findings
  }

  private func base(
    _ findings: FindingSet, _ evidence: StackEvidence, _ pass: LogPass, _ stack: StackFacts,
    _ product: any ProductAnalyzer
  ) -> EvidenceBase {
    let products = products(stack, pass, findings, loggingVersions: product.name)
    return EvidenceBase(
      findings: findings,
      coverage: coverage(product.coverage, stack, pass.logs, isPart: evidence.selection != nil),
      services: stack.services, logs: pass.logs, products: products,
      inputs: kinds(evidence, pass.logs), lineIDs: Set(library.signatures.map(\.id)),
      lineLevels: lineLevels(findings))
  }

  // MARK: Available evidence

  /// The levels of the lines that causes look for and that are not there.
  private func lineLevels(_ findings: FindingSet) -> LineLevels {
    let present = Set(findings.all.map(\.id))
    return LineLevels { [library] id in
      present.contains(id) ? nil : library.signature(id)?.minLevel?.rawValue
    }
  }

  private func kinds(_ evidence: StackEvidence, _ logs: [ServiceLog]) -> Set<String> {
    var kinds: Set<String> = []
    if evidence.project != nil { kinds.insert("compose") }
    if !evidence.engine.inspections.isEmpty { kinds.insert("inspect") }
    if !evidence.engine.events.isEmpty { kinds.insert("events") }
    if !logs.isEmpty { kinds.insert("logs") }
    return kinds
  }

  private func products(
    _ stack: StackFacts, _ pass: LogPass, _ findings: FindingSet, loggingVersions logger: String
  ) -> [String: [SoftwareVersion]] {
    var result: [String: Set<String>] = [:]
    let written = (stack.project?.services ?? []).compactMap { $0.image?.value }
    for (own, tagged) in stack.inspections.map({ ($0.ownImage, $0.image) }) + zip(written, written)
    {
      guard let product = ImageProduct.of(image: own) else { continue }
      result[product, default: []].formUnion(
        [ImageProduct.version(inImage: tagged)].compactMap { $0 })
    }
    for log in pass.logs {
      if let version = log.versions.last { result[logger, default: []].insert(version) }
    }
    for finding in findings.all where finding.kind == .log {
      let product = String(finding.id.prefix { $0 != "/" })
      result[product] = result[product] ?? []
    }
    return result.mapValues { $0.sorted().compactMap(SoftwareVersion.init) }
  }

  private func coverage(
    _ ofAPI: [Coverage], _ stack: StackFacts, _ logs: [ServiceLog], isPart: Bool
  ) -> [Coverage] {
    let logged = Set(logs.map(\.service))
    let missing =
      isPart ? Coverage.State.notObservable(why: "no line of it was chosen") : .absent
    var result = stack.services.map { service in
      Coverage("logs/\(service.service)", logged.contains(service.service) ? .present : missing)
    }
    result += ofAPI
    result.append(
      Coverage("compose", stack.project == nil ? .notObservable(why: "no compose file") : .present))
    result.append(
      Coverage(
        "inspect", stack.inspections.isEmpty ? .notObservable(why: "no docker inspect") : .present))
    return result
  }
}
