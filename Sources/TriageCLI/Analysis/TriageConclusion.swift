import Compose
import Diagnosis
import Docker
import Failures
import Findings
import Health
import LogStream
import Report
import Signatures
import Templates
import Weaviate
import YAML

/// Everything of a stack but its logs: what was read of files, or asked of a running engine.
struct StackEvidence {
  var inputs: [TriageReport.Input] = []
  /// Missing, unreadable or damaged input: the answer may be incomplete.
  var problems: [String] = []
  /// Worth knowing, without harm to the answer.
  var notices: [String] = []
  var engine = EngineRecords()
  var project: ComposeProject?
  var answers: [SavedResponse] = []
  /// What compose itself printed, by the file it stands in.
  var composeOutput: [(path: String, bytes: [UInt8])] = []
  /// Reads files beside the compose file.
  var readFile: ComposeProject.FileReader = { _ in nil }
  /// The paths of all files of the input.
  var paths: [String] = []
  /// The engine's time, where it is asked while things happen.
  var now: Timestamp?
  /// What of the logs was chosen; nil where all of them count.
  var selection: TriageReport.Selection?
  /// Whether a stopped service that blocks no other is no fault: a watch sees people stop stacks.
  var isStopExpected = false
}

/// From evidence to a report: everything that is decided, nothing that is read.
struct TriageConclusion {
  let library: SignatureLibrary
  let causes: Lazy<CauseLibrary>
  let failures: Lazy<FailureKnowledge>
  /// The cause or service whose judgement `--explain` asks for.
  var explained: String?
  /// What `--ignore` names.
  var ignored: [String] = []

  /// Concludes from a stack's evidence and its logs so far.
  ///
  /// The novelty is what the logs say that a good run did not, where one is known.
  func outcome(
    of evidence: StackEvidence, _ pass: LogPass, _ novelty: LogNovelty? = nil
  ) -> TriageRun.Outcome {
    var evidence = evidence
    evidence.engine.lastLogTime = (pass.logs.map(\.last) + [evidence.now]).compactMap { $0 }.max()
    let engine = evidence.engine
    var findings = pass.matcher.findings
    let others = HomeProject.otherClusters(
      engine.inspections.values, members: evidence.project?.services.map(\.name) ?? [])
    let choice = ClusterChoice(evidence.project, answers: evidence.answers)
    let nonMembers = others.union(
      choice.otherServices + engine.inspections.values.filter(\.isOneOff).map(\.service))
    // These also rest on lines that are not there.
    if evidence.selection == nil {
      findings.merge(
        FindingSet(LogChecks.findings(in: findings, logs: pass.logs, leavingOut: nonMembers)))
    }
    let answers = evidence.answers.filter { !nonMembers.contains($0.service) }
    let stack = StackFacts(
      project: evidence.project, inspections: engine.inspections.values, findings: findings,
      logs: pass.logs, apiServices: Set(answers.map(\.service)).sorted(), members: choice.members)
    let reading = ClusterReading(ClusterView(expected: stack.expected, answers: answers))
    addStateFindings(to: &findings, evidence, reading)
    findings.merge(
      FindingSet(HomeProject.troubles(of: others, engine.inspections.values, evidence.answers)))
    findings.merge(FindingSet(choice.errorsOfOthers(evidence.answers)))
    findings = ClusterErrors.correctingDowngrades(findings, engine)
    let nodes = Set(stack.expected.map(\.service))
    let ignored = IgnoreList(ignored, evidence.project, causes.value)
    var judged = judge(findings, evidence, pass, clusterNodes: nodes, ignored)
    judged.addDerived { ClusterErrors.linked(to: $0, reading.cluster, evidence) }
    findings = judged.all
    let causes = ignored.remaining(of: causes.value)
    var base = base(judged.weighed, evidence, pass, stack, reading, causes)
    (base.health, base.ended, base.incidental) = (judged.health, judged.ended, judged.incidental)
    (base.clusterNodes, base.isStopExpected) = (nodes, evidence.isStopExpected)
    let unchecked = engine.checks.isEmpty ? [] : engine.checkCoverage(for: judged.current)
    base.coverage += unchecked
    base.hasWholeLogs = evidence.selection == nil
    base.novel = novelty?.new ?? []
    base.stack = stack.known(findings)
    ClusterNames(reading, stack, findings).add(to: &base.stack)
    // A node that belongs to no cluster of this stack serves all the same.
    let ready = evidence.answers.filter { $0.question == .ready && $0.status == 200 }
    if !ready.isEmpty { base.stack.names["serving"] = ready.map(\.service) }
    base.stack.names["weaviate.endpoints"] = reading.endpoints(stack)

    var assessment = Diagnostician(causes).assess(base)
    if assessment.verdict == .faulty || assessment.verdict == .unknown {
      assessment.effects += reading.effects
    }
    DeniedAPIAccess(reading.cluster)?.apply(to: &assessment)
    var notices = evidence.notices
    notices += unchecked.prefix(4).map { "\($0.what) was not observable; --exec may decide" }
    if !others.isEmpty {
      notices.append(
        "\(others.sorted().joined(separator: ", ")): another project's cluster; "
          + "analyse it alone to learn its causes")
    }
    notices += completeRemedies(of: &assessment, evidence, base, causes)
    var report = TriageReport(
      toolVersion: CommandLineProgram.version, patternsDigest: library.digest,
      assessment: assessment, findings: findings.all,
      unexplained: pass.unmatched.groups.prefix(20).map { group in
        TriageReport.Unexplained(
          template: group.template, count: group.count, severity: group.severity,
          sample: group.sample)
      }, topology: stack.services, coverage: base.coverage,
      inputs: (evidence.inputs + pass.inputs).sorted { $0.path < $1.path })
    report.decisive = Self.decisive(judged, for: assessment, evidence.project)
    report.assessment.precise(by: Array(judged.decisive.values))
    report.troubles = pass.logs.compactMap { log in
      log.troubles.map { TriageReport.Troubles(service: log.service, histogram: $0) }
    }
    report.novelty = novelty?.summary
    report.notes += [judged.ignoredNote].compactMap { $0 }
    if let selection = evidence.selection { report.restrict(to: selection) }
    report.cluster = evidence.answers.isEmpty ? nil : ClusterMap(reading)
    var outcome = TriageRun.Outcome(
      report: report, problems: evidence.problems + pass.problems, notices: notices,
      explanation: explained.map { name in
        judged.explanation(of: name, in: assessment)
          ?? Diagnostician(causes).explanation(of: name, in: base)
      } ?? [],
      logs: pass.logs, kinds: base.inputs,
      composeSettings: evidence.project.map(StackSettings.written),
      runningSettings: engine.inspections.isEmpty
        ? nil : StackSettings.running(engine.inspections.values))
    outcome.ended = judged.ended
    return outcome
  }

  /// Decides what is failing now, and which findings still count.
  private func judge(
    _ findings: FindingSet, _ evidence: StackEvidence, _ pass: LogPass, clusterNodes: Set<String>,
    _ ignored: IgnoreList
  ) -> JudgedFindings {
    let rules = library.endings.merging(ClusterFindings.endings, uniquingKeysWith: +)
    let signatures = FindingSymptoms(findings, rules: rules, causes: causes.value, ignored: ignored)
    let timelines = StackTimelines(
      evidence, pass, findings, clusterNodes: clusterNodes, analyzer: LogAnalyzer(failures.value),
      signatures: signatures)
    let engine = evidence.engine
    var judged = JudgedFindings(findings, timelines, signatures)
    let services = evidence.project?.services.map(\.name) ?? []
    judged.addDerived { findings in
      let matched = findings.filter { !$0.id.hasPrefix(ServiceFailure.findingPrefix) }
      let related =
        engine.pathFindings(for: matched)
        + engine.connectionFindings(
          for: matched, services: services, speakers: pass.logs.map(\.service))
      return related + (engine.checks.isEmpty ? [] : engine.checkFindings(for: findings + related))
    }
    return judged
  }

  /// What the API, the engine and the compose file say, beside what the logs say.
  private func addStateFindings(
    to findings: inout FindingSet, _ evidence: StackEvidence, _ reading: ClusterReading
  ) {
    let engine = evidence.engine
    findings.merge(FindingSet(ClusterFindings.all(of: reading.cluster, reading.placement)))
    findings.merge(FindingSet(engine.findings()))
    guard let project = evidence.project else { return }
    findings.merge(ComposeChecks.findings(in: project, readFile: evidence.readFile))
    findings.merge(
      FindingSet(
        DataBesideVolume.findings(
          in: project, failures.value, inspections: engine.inspections.values,
          readFile: evidence.readFile)))
    findings.merge(
      FindingSet(
        ContainerDifferences.findings(
          project: project, inspections: engine.inspections.values)))
  }

  private func base(
    _ findings: FindingSet, _ evidence: StackEvidence, _ pass: LogPass, _ stack: StackFacts,
    _ reading: ClusterReading, _ causes: CauseLibrary
  ) -> EvidenceBase {
    let products = products(stack, pass, findings)
    return EvidenceBase(
      findings: findings,
      coverage: coverage(reading.cluster, stack, pass.logs, isPart: evidence.selection != nil),
      services: stack.services, logs: pass.logs, products: products,
      inputs: kinds(evidence, pass.logs),
      facts: reading.facts(stack, logged: products["weaviate"] ?? []),
      lineIDs: Set(library.ids),
      lineLevels: lineLevels(findings, products.keys, causes))
  }

  // MARK: What was there

  /// The levels of the lines that causes look for and that are not there.
  ///
  /// Those of the products that the stack runs are all asked for, so they are found out at once on
  /// all processors; those of others hardly ever.
  private func lineLevels(
    _ findings: FindingSet, _ products: some Sequence<String>, _ causes: CauseLibrary
  ) -> LineLevels {
    let present = Set(findings.all.map(\.id))
    let products = Set(products)
    let asked = Set(causes.causes.flatMap { $0.evidence.map(\.finding) }).subtracting(present)
      .filter { products.contains(String($0.prefix { $0 != "/" })) }
    let levels = library.lineLevels(of: asked)
    return LineLevels { [library] finding in
      if present.contains(finding) { return nil }
      return asked.contains(finding) ? levels[finding] : library.lineLevel(of: finding)
    }
  }

  private func kinds(_ evidence: StackEvidence, _ logs: [ServiceLog]) -> Set<String> {
    var kinds: Set<String> = []
    if DeniedAPIAccess.showsState(evidence.answers) { kinds.insert("api") }
    if evidence.project != nil { kinds.insert("compose") }
    if !evidence.engine.inspections.isEmpty { kinds.insert("inspect") }
    if !evidence.engine.events.isEmpty { kinds.insert("events") }
    if !logs.isEmpty { kinds.insert("logs") }
    return kinds
  }

  private func products(
    _ stack: StackFacts, _ pass: LogPass, _ findings: FindingSet
  ) -> [String: [SoftwareVersion]] {
    var result: [String: Set<String>] = [:]
    for container in stack.inspections {
      guard let product = ImageProduct.of(image: container.ownImage) else { continue }
      result[product, default: []].formUnion(
        [ImageProduct.version(inImage: container.image)].compactMap { $0 })
    }
    for service in stack.project?.services ?? [] {
      guard let image = service.image?.value, let product = ImageProduct.of(image: image) else {
        continue
      }
      result[product, default: []].formUnion(
        [ImageProduct.version(inImage: image)].compactMap { $0 })
    }
    for log in pass.logs {
      if let version = log.versions.last { result["weaviate", default: []].insert(version) }
    }
    for finding in findings.all where finding.kind == .log {
      let product = String(finding.id.prefix { $0 != "/" })
      result[product] = result[product] ?? []
    }
    return result.mapValues { $0.sorted().compactMap(SoftwareVersion.init) }
  }

  private func coverage(
    _ cluster: ClusterView, _ stack: StackFacts, _ logs: [ServiceLog], isPart: Bool
  ) -> [Coverage] {
    let logged = Set(logs.map(\.service))
    let missing =
      isPart ? Coverage.State.notObservable(why: "no line of it was chosen") : .absent
    var result = stack.services.map { service in
      Coverage("logs/\(service.service)", logged.contains(service.service) ? .present : missing)
    }
    for node in stack.expected {
      let view = cluster.views.first { $0.service == node.service }
      let what = "api/\(node.service)"
      if let view {
        result.append(Coverage(what, Self.state(of: view)))
      } else {
        result.append(Coverage(what, .notObservable(why: "no saved answers of this node")))
      }
    }
    result.append(
      Coverage("compose", stack.project == nil ? .notObservable(why: "no compose file") : .present))
    result.append(
      Coverage(
        "inspect", stack.inspections.isEmpty ? .notObservable(why: "no docker inspect") : .present))
    return result
  }

  private static func state(of view: NodeView) -> Coverage.State {
    if view.isUnauthorized {
      return .notObservable(why: "the API refused the request (401 or 403)")
    }
    if !view.isReachable { return .notObservable(why: "no connection to its API") }
    return .present
  }
}
