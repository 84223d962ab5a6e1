package import Analysis
import Basics
package import ComposeChecks
import ComposeFile
package import Diagnosis
import Docker
package import Findings
package import Intake
import JSON
package import ReportModel
package import StackModel
package import Weaviate
import WeaviateAdmin

/// The `ProductAnalyzer` for Weaviate.
package struct WeaviateAnalyzer: ProductAnalyzer {
  package private(set) var responses: [SavedResponse]
  package private(set) var respondingServices: [String] = []
  private var layout = ClusterLayout()
  private var reading = ClusterReading(ClusterView(expected: [], responses: []))
  private var answer = ClusterAnswer()
  private var starts = NodeStarts()
  private var unmountedData = UnmountedData()
  /// Sentences on what was not examined.
  private var caveats: [String] = []
  /// What this program has kept about repairs and damage.
  private var records: [SavedResponse] = []
  private var repair: RepairEvidence?
  /// The ids of the logged errors that a whole cluster would repeat.
  private var lastingErrors: [String] = []
  private var deleteConflicts: DeleteConflicts?
  /// Whether a node has logged the loss of a peer.
  private var hadOutage: Bool = false
  private var decidingStep: DecidingStep = .verify
  /// The stopped clients that no report advises to start.
  private var pausedClients: Set<String> = []
  /// The nodes of other compose projects.
  private var otherProjects: Set<String> = []

  package init(responses: [SavedResponse] = []) { self.responses = responses }

  package var name: String { "weaviate" }
  package var composeChecks: CheckList { .all }
  package var resolutionRules: [String: [String]] {
    var rules: [String: [String]] = ClusterFindings.endings
    rules["weaviate/api/whole"]? += lastingErrors.map { "!\($0)" }
    return rules
  }

  package mutating func read(
    responses files: [(path: String, bytes: [UInt8])], service: (String, String) -> String?
  ) -> (inputs: [InputSummary], problems: [String]) {
    let (read, unknown) = SavedResponse.read(files)
    responses = read.map { response in
      var response = response
      response.service = service(response.service, response.source) ?? response.service
      return response
    }
    let statuses = Dictionary(read.map { ($0.source, $0.status) }) { first, _ in first }
    let unknownPaths = Set(unknown)
    var problems: [String] = []
    let inputs = files.map { file in
      let isUnknown = unknownPaths.contains(file.path)
      let isBroken = (200..<300).contains(statuses[file.path] ?? 0) && Self.isBrokenJSON(file)
      if isBroken {
        problems.append("\(file.path): this is not JSON, so the answer is not used")
      }
      return InputSummary(
        path: file.path, format: EvidenceKind.apiResponse.format, bytes: file.bytes.count,
        used: !isUnknown && !isBroken,
        note: isUnknown ? "a response to an unknown request" : isBroken ? "no JSON" : nil)
    }
    return (inputs, problems)
  }

  /// Whether a `.json` file is invalid; `ready.json` and `live.json` have no JSON body.
  private static func isBrokenJSON(_ file: (path: String, bytes: [UInt8])) -> Bool {
    guard file.path.hasSuffix(".json"), !file.bytes.isEmpty else { return false }
    let name = file.path.split(separator: "/").last ?? ""
    return !["ready.json", "live.json"].contains(name) && !JSONValue.canRead(file.bytes)
  }

  package var readyServices: [String] {
    responses.filter { $0.request == .ready && $0.status == 200 }.map(\.service)
  }

  package mutating func examine(
    _ evidence: StackEvidence, logs: [ServiceLog], logged: FindingSet, stated: FindingSet
  ) -> FindingSet {
    records += responses.filter(\.isRecord)
    responses.removeAll(where: \.isRecord)
    repair = RepairEvidence(records)
    let inspections = evidence.engine.inspections.values
    // What such nodes answer to plain HTTP requests says nothing about their state.
    let secure = inspections.filter { $0.isWeaviate && $0.servesOnlyTLS }.map(\.service)
    responses.removeAll { secure.contains($0.service) && [0, 400].contains($0.status) }
    otherProjects = OtherClusters.services(
      inspections, members: evidence.project?.services.map(\.name) ?? [])
    let choice = ClusterChoice(
      evidence.project, inspections: inspections, responses: responses, logged: logged)
    let nonMembers = otherProjects.union(
      choice.otherServices + inspections.filter(\.isOneOff).map(\.service))
    // All denials are one kind of line, which is a survey's only if none is of a client's work.
    let denials: [String] = ["weaviate/auth/denied", "weaviate/auth/survey-denied"]
    let counts: [Int] = denials.map { id in logged.all(id).map(\.count).reduce(0, +) }
    let refuted: String = counts[0] > counts[1] ? denials[1] : denials[0]
    var findings = FindingSet(logged.all.filter { $0.id != refuted })
    // These checks draw conclusions from missing lines, so they need the whole log.
    if evidence.selection == nil {
      findings.merge(FindingSet(LogChecks.findings(in: logged, logs: logs, leavingOut: nonMembers)))
    }
    let own = responses.filter { !nonMembers.contains($0.service) }
    respondingServices = Set(own.map(\.service)).sorted()
    layout = ClusterLayout(choice, inspections: inspections, logged: findings)
    reading = ClusterReading(ClusterView(expected: layout.expected, responses: own), logged: logged)
    findings.merge(FindingSet(reading.findings))
    findings.merge(stated)
    findings.merge(FindingSet(ClusterErrors.onlyNode(layout, findings)))
    findings.merge(FindingSet(OtherClusters.errors(of: otherProjects, inspections, responses)))
    findings.merge(FindingSet(choice.errorsOfOthers(responses)))
    if evidence.selection == nil {
      let unmounted = Set(inspections.filter(DataElsewhere.isOnNoMount).map(\.service))
      findings = HistoryChecks.applied(
        to: findings, reading.cluster, reading.placement, logs: logs, unmounted: unmounted)
    }
    let now: Timestamp? = evidence.now ?? evidence.engine.now
    findings.merge(FindingSet(NodeContainers(evidence.engine, layout, findings, now: now).findings))
    findings = ClusterErrors.withoutUnusedDataPaths(findings, evidence)
    findings = ClusterErrors.withoutDataSetAside(findings, evidence.engine)
    unmountedData = UnmountedData(
      findings, reading.cluster, containers: inspections, project: evidence.project)
    findings = unmountedData.applied(to: findings)
    var recent = RecentStarts(reading.cluster, containers: inspections, found: findings, now: now)
    findings = recent.addingEarlierData(in: records)
    let lag = ReplicaLag(reading: reading, containers: inspections, starts: recent)
    findings = lag.applied(to: findings)
    findings.merge(FindingSet(recent.rejoinFindings))
    findings.merge(
      FindingSet(OldDataFindings.all(in: records.filter { !nonMembers.contains($0.service) })))
    findings = repair?.applied(to: findings) ?? findings
    let running = Set(inspections.filter(\.state.isRunning).map(\.service))
    findings.merge(FindingSet(repair?.heldClients(running: running) ?? []))
    let differ: Bool = reading.placement.collections.contains { collection in
      collection.objectsDiffer || collection.contentDifference != nil
    }
    let fill: [Finding]? = repair?.unfinishedFill(
      running: running, replicasDiffer: differ,
      hasLeader: findings.contains("weaviate/api/one-leader"))
    findings.merge(FindingSet(fill ?? []))
    pausedClients = (repair?.pausedClients ?? []).union(clientsOfSplit(evidence)).subtracting(
      running)
    let lasting = LastingDamage(
      found: findings, cluster: reading.cluster, records: records, inspections: inspections,
      journal: repair?.journal ?? RepairJournal())
    findings.merge(FindingSet(lasting.findings))
    decidingStep = lasting.decidingStep
    caveats = ["index-unproven", "compression-shared"].compactMap { name in
      findings.all("weaviate/api/\(name)").first.map { $0.title + "." }
    }
    // A repair empties nodes on purpose, and leaves their data in the same volumes.
    let isEmptiedByRepair: Bool =
      repair?.causeID != nil || findings.contains(OldDataFindings.keptID)
      || repair?.hasEnded(after: inspections.filter(\.isWeaviate).compactMap(\.created).max())
        == true
    if !isEmptiedByRepair, let warning = recent.emptyStartWarning(after: evidence.history) {
      caveats.append(warning)
    }
    if let left = repair?.journal.leftNote() { caveats.append("The \(left).") }
    if let note = repair?.clientNote(running: running) { caveats.append(note) }
    if let note = repair?.journal.deletionStrategyNote { caveats.append("Warning: \(note).") }
    if !secure.allSatisfy(respondingServices.contains) {
      caveats.append(
        "The HTTPS API of \(secure.listed(max: 3)) was not queried; `logtriage cluster --node URL` "
          + "does that.")
    }
    if choice.clusters.count > 1, evidence.project == nil, inspections.isEmpty {
      caveats.append(
        "No log line shows that the Weaviate servers are connected; if they should be one "
          + "cluster, run logtriage in the "
          + "compose folder.")
    }
    // While replicas differ or their repair is open, such reads are expected to fail.
    if !differ, repair?.causeID == nil, !findings.contains(RepairEvidence.fillID) {
      deleteConflicts = DeleteConflicts(findings, reading, containers: inspections, now: now)
    }
    lastingErrors =
      ClusterErrors.lastingRefusals(findings, reading.cluster) + (deleteConflicts?.lastingIDs ?? [])
    hadOutage = ["raft/heartbeat-failed", "gossip/marked-failed"].contains { name in
      findings.contains("weaviate/\(name)")
    }
    starts = NodeStarts(findings)
    answer = ClusterAnswer(
      findings, reading.cluster, gaps: lasting.gapSentences,
      volumes: UnusedVolumes.names(in: records))
    findings = ClusterErrors.correctingDowngrades(findings, evidence.engine, records: records)
    return ReadCheck.confirmingLosses(in: findings)
  }

  /// The clients of a split cluster; what they write makes the split worse.
  private func clientsOfSplit(_ evidence: StackEvidence) -> [String] {
    guard reading.cluster.isSplit, let project = evidence.project else { return [] }
    let stack = Stack(project, files: InputFiles(readFile: evidence.readFile))
    let members: [String] = layout.expected.map(\.service)
    return stack.services.filter { members.contains($0.name) }.flatMap { stack.clients(of: $0) }
      .map(\.name).filter { !members.contains($0) }
  }

  package var nodes: [ServiceIdentity] {
    layout.expected.map { expected in
      var identity = ServiceIdentity(service: expected.service)
      identity.node = expected.node
      identity.endpoint = layout.port(of: expected.service).map { "localhost:\($0)" }
      return identity
    }
  }

  package var coverage: [Coverage] {
    layout.expected.map { node in
      let view = reading.cluster.view(ofService: node.service)
      let reason: String? =
        switch view {
        case nil: "no saved answers of this node"
        case let view? where view.isUnauthorized: "the API refused the request (401 or 403)"
        case let view?: view.isReachable ? nil : "no connection to its API"
        }
      return Coverage("api/\(node.service)", reason.map { .notObservable(why: $0) } ?? .present)
    }
  }

  package func findings(linkedTo findings: [Finding], _ evidence: StackEvidence, _ model: Stack)
    -> [Finding]
  {
    ClusterErrors.linked(to: findings, reading.cluster, evidence, model)
  }

  package func complete(
    _ base: inout EvidenceBase, _ findings: FindingSet, _ evidence: StackEvidence
  ) {
    if DeniedAPIAccess.showsState(responses) { base.inputs.insert("api") }
    base.facts = ["weaviate.version": reading.versions(logged: base.products[name] ?? [])]
    let commands = ClusterNames(reading, layout, findings, evidence, repair).add(
      to: &base.values, base.stack)
    // The text of a risk can hold facts, but no commands of steps.
    base.facts["weaviate.readdress"] = commands.line(.readdress)
    base.facts["weaviate.verify"] = commands.line(.verify)
    base.facts["weaviate.rebuild"] = commands.line(.rebuildIndex) + " --yes"
    base.facts["weaviate.recover"] = commands.line(.recover)
    base.facts["weaviate.serve-old"] = commands.line(.serveOld)
    base.facts["weaviate.up"] = commands.line(.up) + " --yes"
    // A ready node counts as serving even if it belongs to no cluster of this stack.
    if !readyServices.isEmpty { base.values.names["serving"] = readyServices }
    base.values.names["weaviate.endpoints"] = reading.endpoints(layout)
  }

  package func refined(_ candidate: Candidate) -> Candidate {
    var refined = candidate.ground == .openRepair ? candidate : answer.located(candidate)
    // Neither a journal nor a test needs a second kind of evidence.
    let proofs: Set<String> = [
      "weaviate/api/index-gap", "weaviate/rebuild-open", "weaviate/client-held",
      "weaviate/repair-open-elsewhere", "weaviate/api/content-differs", "weaviate/api/node-left",
      RepairEvidence.fillID,
    ]
    if refined.cause.id == repair?.causeID || !proofs.isDisjoint(with: refined.cause.supporting) {
      refined.cause.confidence = .confirmed
    }
    return refined
  }

  package func arranged(_ causes: [DiagnosedCause]) -> [DiagnosedCause] {
    CauseOrder(
      nodes: Set(layout.expected.map(\.service)), pausedClients: pausedClients,
      isSplit: reading.cluster.groups.count > 1 || !reading.outsiders.isEmpty
    ).arranged(causes)
  }

  package func remarks(on diagnosis: StackDiagnosis) -> ProductRemarks {
    var remarks = ProductRemarks()
    if let progress = repair?.progress, diagnosis.causes.first?.id == repair?.causeID {
      remarks.effects = [Effect(text: progress)] + unlinkedNodes
      if diagnosis.base.findings.contains("weaviate/api/schema-differs-under-one-leader") {
        remarks.caveats = [
          "The nodes hold different collections, as after a merge of RAFT histories; the repair sets them aside again."
        ]
      }
      return remarks
    }
    if [.faulty, .unknown].contains(diagnosis.verdict) {
      remarks.effects = reading.effects + answer.effects(of: diagnosis.causes)
    }
    let data = DataRemarks(base: diagnosis.base, cluster: reading.cluster)
    remarks.caveats =
      data.aboutOldData(on: RepairEvidence.unmarked(in: records)) + data.aboutLag + caveats
      + data.aboutIndexes(next: decidingStep) + data.aboutStops(causes: diagnosis.causes)
    remarks.caveats += data.aboutWayBack(repair?.journal, causes: diagnosis.causes)
    remarks.saferCommands = data.saferCommands(for: diagnosis.risks)
    remarks.riskCommands["weaviate/stop-grace-short"] = data.stopGraceDiff
    let silent = responses.filter { $0.status == 0 }.map(\.service).distinct()
    if diagnosis.verdict != .faulty, !silent.isEmpty {
      remarks.caveats.append("Some requests to \(silent.listed(max: 3)) got no answer.")
    }
    // While a replica catches up, its own note says what to run afterwards.
    if !diagnosis.base.findings.contains(ReplicaLag.id) {
      remarks.caveats += data.aboutReplicas(in: reading.placement)
    }
    if [.healthy, .recovered].contains(diagnosis.verdict) {
      let wasAway: Bool = hadOutage || diagnosis.verdict == .recovered
      if wasAway { remarks.caveats += data.aboutSample(in: reading.placement) }
    }
    if diagnosis.verdict != .faulty, let advice = deleteConflicts?.advice {
      remarks.caveats.append(advice)
    }
    remarks.caveats += data.aboutEmptyCollections
    if let denied = DeniedAPIAccess(reading.cluster) { remarks.caveats.append(denied.caveat) }
    return remarks
  }

  /// Says which nodes the compose file does not lead to the others.
  private var unlinkedNodes: [Effect] {
    layout.linkingChanges.filter { $0.path == "environment.CLUSTER_JOIN" }.map { change in
      Effect(
        text: "\(change.service) cannot join the others without CLUSTER_JOIN, which the fix sets.")
    }
  }

  package func explained(_ episode: Incident) -> Incident {
    starts.explained(episode)
  }

  package func permitted(_ remedy: Remedy, _ base: EvidenceBase) -> Remedy {
    let planned = ClusterPlan(base, layout).completed(remedy)
    return DeniedAPIAccess(reading.cluster)?.permitted(planned) ?? repair?.permitted(planned)
      ?? planned
  }

  package func startingNodes(in remedy: Remedy, _ base: EvidenceBase) -> Remedy {
    let plan = ClusterPlan(base, layout)
    if base.findings.contains(OldDataFindings.unreadID), repair?.causeID == nil {
      return plan.requiringInspectionBeforeStart(remedy)
    }
    var result = plan.keepingAddresses(remedy) ?? starts.ordered(remedy)
    let schema: [CollectionSchema] = reading.cluster.views.flatMap { $0.localSchema ?? [] }
    if let warning = schema.restartWarning, plan.restartsNode(result) { result.warn(warning) }
    result.trials = remedy.trials.map { startingNodes(in: $0, base) }
    let (guarded, checked) = RecreationGuard(base).applied(to: result)
    return unmountedData.movingFirst(guarded, checking: checked, base)
  }

  package var notices: [String] {
    guard !otherProjects.isEmpty else { return [] }
    let names = otherProjects.sorted().joined(separator: ", ")
    return ["\(names): another project's cluster; analyse it alone to learn its causes"]
  }

  package var clusterMap: ClusterMap? { responses.isEmpty ? nil : ClusterMap(reading) }
}
