import Basics
import ComposeFile
import Diagnosis
import Docker
import Findings
import Health
import Intake
import LogStream
import Rules
import StackModel

extension TriageConclusion {
  /// The input of the diagnosis: the findings that still count, and what could be observed.
  func evidenceBase(of stack: ExaminedStack, _ assessed: AssessedFindings, _ novelty: LogNovelty?)
    -> EvidenceBase
  {
    let (evidence, logs, findings) = (stack.evidence, stack.pass.logs, assessed.weighed)
    let isPart = evidence.selection != nil
    var base = EvidenceBase(
      findings, lineIDs: Set(library.index.ids), lineLevels: lineLevels(findings))
    base.coverage =
      coverage(stack.product.coverage, stack.facts, logs, isPart: isPart)
      + stack.uncheckedCoverage(assessed)
    // A container of `docker run` has no compose file that could be missing.
    if !evidence.site.usesCompose { base.coverage.removeAll { entry in entry.what == "compose" } }
    base.products = products(stack.facts, stack.pass, findings, loggingVersions: stack.product.name)
    (base.services, base.logs, base.inputs) = (stack.facts.services, logs, kinds(evidence, logs))
    (base.health, base.ended, base.incidental) = (
      assessed.health, assessed.ended, assessed.incidental
    )
    (base.clusterNodes, base.isStopExpected) = (stack.clusterNodes, evidence.isStopExpected)
    (base.decisive, base.otherErrors) = (assessed.decisive, assessed.otherErrors)
    base.servedClients = assessed.servedClients
    base.mismatches = stack.model.mismatches.map { mismatch in
      assessed.workedBeforeRefusedLogin(mismatch.client) ? mismatch.afterSuccessfulLogin : mismatch
    }
    (base.hasWholeLogs, base.novel) = (!isPart, novelty?.new ?? [])
    base.stack = stack.model.deployment(
      of: base.services, unnamedLogs: stack.facts.unnamedLogs, assessed.all)
    base.stack.assessDataLoss(
      in: evidence.project ?? evidence.described?.project ?? evidence.writtenProject
        ?? stack.model.project,
      containers: evidence.engine.inspections.values.filter { container in !container.isOneOff },
      findings)
    base.deletedFindings = stack.deleted.findings
    stack.product.complete(&base, assessed.all, evidence)
    return base
  }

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
      guard let product = Product.family(ofImage: own) else { continue }
      result[product, default: []].formUnion(
        [ImageReference(tagged).version].compactMap { $0 })
    }
    for log in pass.logs {
      if let version = log.versions.last { result[logger, default: []].insert(version) }
    }
    for finding in findings.all where finding.kind == .log {
      result[finding.family] = result[finding.family] ?? []
    }
    return result.mapValues { $0.sorted().compactMap(SoftwareVersion.init) }
  }

  private func coverage(
    _ ofAPI: [Coverage], _ stack: StackFacts, _ logs: [ServiceLog], isPart: Bool
  ) -> [Coverage] {
    let logged = Set(logs.map(\.service))
    let missing =
      isPart ? Coverage.State.notObservable(why: "the filter selects none of its lines") : .absent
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
