import Compose
import Diagnosis
import Docker
import Failures
import Findings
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
  var answers: [SavedAnswer] = []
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
  /// What a watch knows of how far findings still count; nil for evidence that was saved.
  var bearing: FindingBearing?
}

/// From evidence to a report: everything that is decided, nothing that is read.
struct TriageConclusion {
  let library: SignatureLibrary
  let causes: Deferred<CauseLibrary>
  let failures: Deferred<FailureKnowledge>
  /// The cause whose arithmetic is asked for.
  var explained: String?

  /// Concludes from a stack's evidence and its logs so far.
  ///
  /// The novelty is what the logs say that a good run did not, where one is known.
  func outcome(
    of evidence: StackEvidence, _ pass: LogPass, _ novelty: LogNovelty? = nil
  ) -> TriageRun.Outcome {
    var engine = evidence.engine
    engine.lastLogTime = (pass.logs.map(\.last) + [evidence.now]).compactMap { $0 }.max()
    var findings = pass.matcher.findings
    let others = HomeProject.otherClusters(
      engine.inspections.values, members: evidence.project?.services.map(\.name) ?? [])
    let nonMembers = others.union(engine.inspections.values.filter(\.isOneOff).map(\.service))
    // These also rest on lines that are not there.
    if evidence.selection == nil {
      findings.merge(
        FindingSet(LogChecks.findings(in: findings, logs: pass.logs, leavingOut: nonMembers)))
    }
    let answers = evidence.answers.filter { !nonMembers.contains($0.service) }
    let stack = StackFacts(
      project: evidence.project, inspections: engine.inspections.values, findings: findings,
      logs: pass.logs, apiServices: Set(answers.map(\.service)).sorted())
    let reading = ClusterReading(ClusterView(expected: stack.expected, answers: answers))
    addStateFindings(to: &findings, evidence, engine, pass, reading)
    findings.merge(
      FindingSet(HomeProject.troubles(of: others, engine.inspections.values, evidence.answers)))
    // A filter may leave out the requests that still fail.
    let outage = evidence.selection == nil ? RequestOutage(endedIn: pass.failures.values) : nil
    let speech = speech(pass, stack, engine, evidence, findings, outage)
    findings = FailureCourse.withoutNoise(findings, speech, knowledge: failures)
    let course = FailureCourse(speech, knowledge: failures)
    let owners = ServiceOwner(engine: engine, project: evidence.project)
    for finding in course.findings.map(owners.applied) + Self.failingRequests(speech, findings) {
      findings.insert(finding)
    }
    let checkCoverage = addCheckFindings(to: &findings, engine)
    let causes = causes(for: findings)
    let weighed = evidence.bearing?.withoutConsequences(findings) ?? findings
    var base = base(weighed, evidence, pass, stack, reading, causes)
    base.coverage += checkCoverage
    base.isOver = evidence.bearing?.isOver ?? Self.isSettled(course.serving)
    base.logs = withoutNoise(base.logs, speech)
    base.hasWholeLogs = evidence.selection == nil
    base.novel = novelty?.new ?? []
    base.isShownWell =
      course.showsWell || engine.inspections.values.contains { $0.state.isRunning }
      || evidence.answers.contains { (200..<300).contains($0.status) }
    base.newestContainer = engine.newestContainer
    base.outage = outage
    // A watch sees for itself what follows a restart.
    if evidence.bearing == nil { base.startedByHand = engine.startedByHand }
    base.stack = stack.known(findings)
    ClusterNames(reading, stack, findings).add(to: &base.stack)
    base.stack.names["weaviate.endpoints"] = reading.endpoints(stack)

    var assessment = Diagnostician(causes).assess(base)
    if assessment.verdict == .faulty || assessment.verdict == .unknown {
      assessment.effects += reading.effects
    }
    ClusterRefusal(reading.cluster)?.apply(to: &assessment)
    var notices = evidence.notices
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
    report.decisive = Self.decisive(course, for: assessment, findings, evidence.project)
    report.assessment.precise(by: course.decisive)
    report.troubles = pass.logs.compactMap { log in
      log.troubles.map { TriageReport.Troubles(service: log.service, histogram: $0) }
    }
    report.novelty = novelty?.summary
    if let selection = evidence.selection { report.concern(only: selection) }
    report.cluster = evidence.answers.isEmpty ? nil : ClusterMap(reading)
    return TriageRun.Outcome(
      report: report, problems: evidence.problems + pass.problems, notices: notices,
      explanation: explained.map { Diagnostician(causes).explanation(of: $0, in: base) } ?? [],
      logs: pass.logs, kinds: base.inputs,
      composeSettings: evidence.project.map(StackSettings.written),
      runningSettings: engine.inspections.isEmpty
        ? nil : StackSettings.running(engine.inspections.values))
  }

  /// What each finding shows to be over.
  var endingRules: [String: [String]] {
    library.endings.merging(ClusterFindings.endings, uniquingKeysWith: +)
  }

  /// Errors that a product file calls harmless, or that are over, are not unexplained.
  private func withoutNoise(_ logs: [ServiceLog], _ speech: [ServiceSpeech]) -> [ServiceLog] {
    let loud = Set(logs.filter { $0.unexplainedErrors > 0 }.map(\.service))
    let noisy = Set(
      speech.filter {
        loud.contains($0.service)
          && ($0.areErrorsOver || FailureCourse.logsOnlyNoise($0, knowledge: failures.value))
      }.map(\.service))
    return logs.map { log in
      var log = log
      if noisy.contains(log.service) { log.unexplainedErrors = 0 }
      return log
    }
  }

  /// What any program may say while it starts is over once it serves with nothing wrong since.
  private static func isSettled(_ serving: Set<String>) -> @Sendable (Finding) -> Bool {
    { finding in
      finding.kind == .log && ["app/", "container/peer-"].contains(where: finding.id.hasPrefix)
        && finding.subject.map { serving.contains($0.name) } ?? false
    }
  }

  /// The causes that may explain what was found: none where that is nothing.
  private func causes(for findings: FindingSet) -> CauseLibrary {
    findings.all.isEmpty && explained == nil ? CauseLibrary([]) : causes.value
  }

  /// What the API, the engine and the compose file say, beside what the logs say.
  private func addStateFindings(
    to findings: inout FindingSet, _ evidence: StackEvidence, _ engine: EngineRecords,
    _ pass: LogPass, _ reading: ClusterReading
  ) {
    findings.merge(FindingSet(ClusterFindings.all(of: reading.cluster, reading.placement)))
    findings.merge(FindingSet(engine.findings()))
    findings.merge(
      FindingSet(
        engine.connectionFindings(
          for: findings.all,
          services: evidence.project?.services.map(\.name) ?? [],
          speakers: pass.logs.map(\.service))))
    // Where a path lies matters only while the complaint about it holds.
    let endings = Endings(findings.all, rules: endingRules)
    findings.merge(
      FindingSet(engine.pathFindings(for: findings.all.filter { !endings.isOver($0) })))
    // A watch tells of services that are taken down, without calling that a fault.
    if evidence.bearing == nil {
      findings.merge(FindingSet(StoppedServices(engine, evidence.project, findings).findings))
    }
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
      endings: endingRules,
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
    if ClusterRefusal.showsState(evidence.answers) { kinds.insert("api") }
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
