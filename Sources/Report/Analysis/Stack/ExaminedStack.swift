import ComposeChecks
import ComposeFile
import Diagnosis
import Docker
import Findings
import Intake
import Rules
import StackModel

/// All facts about a stack, before anything is judged: its model, services and findings.
final class ExaminedStack {
  let evidence: StackEvidence
  let pass: LogPass
  let deleted: DeletedLogs
  let model: Stack
  let places: ServicePlaces
  /// The product analyzer, once it has chosen its cluster.
  let product: any ProductAnalyzer
  let findings: FindingSet
  let facts: StackFacts
  let ignored: IgnoreList
  /// The causes that the user does not ignore.
  let causes: CauseLibrary

  init(
    _ given: StackEvidence, _ pass: LogPass, _ analyzer: any ProductAnalyzer,
    _ knowledge: TriageKnowledge, heedsComposeFile: Bool
  ) {
    var (evidence, product) = (given, analyzer)
    let logged = pass.findings
    evidence.engine.lastLogTime = (pass.logs.map(\.last) + [evidence.now]).compactMap { $0 }.max()
    model = evidence.model(logged: logged, logs: pass.logs)
    places = ServicePlaces(model, evidence)
    deleted = DeletedLogs(evidence, pass)
    findings = product.examine(
      evidence, logs: pass.logs, logged: logged,
      stated: Self.stateFindings(evidence, model, analyzer.composeChecks, knowledge.library))
    let facts = StackFacts(
      project: evidence.project, inspections: evidence.engine.inspections.values, logs: pass.logs,
      nodes: product.nodes, responding: product.respondingServices)
    ignored = IgnoreList(
      knowledge.ignored, evidence.project, knowledge.causes, ownLogins: knowledge.ownLogins,
      heedsComposeFile: heedsComposeFile)
    causes = ignored.remaining(of: knowledge.causes)
    (self.evidence, self.pass) = (evidence, pass)
    (self.product, self.facts) = (product, facts)
  }

  /// All files that were given, sorted by path.
  var inputs: [InputSummary] { (evidence.inputs + pass.inputs).sorted { $0.path < $1.path } }

  /// The services that are the nodes of the stack's cluster.
  var clusterNodes: Set<String> { Set(product.nodes.map(\.service)) }

  /// The checks that could decide about a current finding, and were not observable.
  func uncheckedCoverage(_ assessed: AssessedFindings) -> [Coverage] {
    evidence.engine.checks.isEmpty ? [] : evidence.engine.checkCoverage(for: assessed.current)
  }

  /// The findings from engine data and the compose file.
  private static func stateFindings(
    _ evidence: StackEvidence, _ model: Stack, _ checks: CheckList, _ library: RuleLibrary
  ) -> FindingSet {
    let engine = evidence.engine
    var findings = FindingSet(engine.findings())
    guard let project = evidence.project else {
      findings.merge(CheckList.mismatches.findings(in: model))
      return findings
    }
    let checked = checks.findings(in: model)
    findings.merge(FindingSet(checked.all.filter { !TriageConclusion.isSetByShell($0, evidence) }))
    let inspections = engine.inspections.values
    let misplaced = DataBesideVolume.findings(
      in: project, library, inspections: inspections, readFile: evidence.readFile)
    let outdated = model.outdatedContainers
    findings.merge(FindingSet(misplaced))
    findings.merge(FindingSet(outdated))
    if inspections.isEmpty { findings.merge(FindingSet(model.services.compactMap(hidingMount))) }
    return findings
  }

  /// The mount of a service's build context, where no container shows its working folder.
  private static func hidingMount(of service: ComposeService) -> Finding? {
    guard let context = service.build?.context,
      let mount = service.volumes.first(where: { $0.kind == .bind && $0.source == context }),
      !service.volumes.contains(where: { $0.target == mount.target + "/node_modules" })
    else { return nil }
    return Finding(
      id: "container/mount-over-workdir", kind: .compose, severity: .neutral,
      title: "This mount hides the files that the image has there", subject: .service(service.name),
      samples: [mount.origin.evidence(text: "- \(context):\(mount.target)")],
      values: ["value": [mount.target], "marked": [mount.target]])
  }
}
