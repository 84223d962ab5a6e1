import CauseSources
import ComposeFile
import Diagnosis
import Docker
import Failures
import Findings
import Health
import Incidents
import Intake
import Interpretation
import LogImport
import LogStream
import Places
import Rules
import StackModel

/// Builds the timeline of each service from its log, its container and its settings.
final class StackTimelines {
  /// Sorted by name.
  private(set) var timelines: [ServiceTimeline] = []
  private(set) var logs: [String: LogAnalysis] = [:]
  /// The log findings that the health table judges, each with the index of its symptom.
  private(set) var symptomOfFinding: [(finding: Finding, index: Int)] = []
  /// The findings that rest only on known noise of their service's product.
  private(set) var noise = FindingSet()
  /// The services whose crash, stop or failing health check the user accepts.
  private(set) var accepted: Set<String> = []
  /// The line of its files that each service complains of, and goes on without.
  private(set) var rejected: [String: Place] = [:]
  /// Nil where `--grep` leaves lines out.
  private var wholeLogs: WholeLogs?
  let now: Timestamp?

  let evidence: StackEvidence
  let model: Stack
  let signatures: FindingSymptoms
  private let inspections: [String: ContainerInspection]
  private let composed: [String: ComposeService]

  init(
    _ stack: ExaminedStack, analyzer: LogAnalyzer, signatures: FindingSymptoms, judgesStarts: Bool
  ) {
    let (evidence, pass, findings) = (stack.evidence, stack.pass, stack.findings)
    let clusterNodes = stack.clusterNodes
    let engine = evidence.engine
    (self.evidence, self.signatures, model) = (evidence, signatures, stack.model)
    now = engine.now
    let own = engine.inspections.values.filter { !$0.isOneOff }
    inspections = Dictionary(own.map { ($0.service, $0) }) { first, _ in first }
    composed = Dictionary((evidence.project?.services ?? []).map { ($0.name, $0) }) { first, _ in
      first
    }
    let containers = engine.timelines.merging(removedContainers) { present, _ in present }
    let byService = Dictionary(grouping: findings.all) { $0.service ?? "" }
    let spans = Dictionary(pass.logs.map { ($0.service, $0) }) { first, _ in first }
    var activities = Self.withExits(pass.activities)
    // The lines of a combined log that name no container are compose's own.
    let compose = LineSource.compose.rawValue
    if !own.isEmpty, containers[compose] == nil { activities[compose] = nil }
    let ready = Set(stack.product.readyServices)
    let reported = findings.all.filter { Self.isFault($0, containers) }.compactMap(\.service)
    // Compose's output is resolved once the containers exist, and belongs to the service it names.
    let started = reported.min() ?? ServiceTimeline.composeName
    if own.isEmpty, activities[started] == nil {
      activities[started] = Self.activity(of: evidence.composeOutput)
    }
    let names = Set(containers.keys).union(activities.keys).union(ready).union(reported)
    let addresses = stack.model.directory.including(names)
    let running = own.filter(\.state.isRunning)
    let runningProjects = running.isEmpty ? nil : Set(running.compactMap(\.project))
    let listening = engine.isListeningByService

    for name in names.sorted() {
      var timeline = ServiceTimeline(name)
      let own = byService[name] ?? []
      timeline.container = containers[name]
      timeline.isAPIReady = ready.contains(name)
      timeline.cluster = clusterNodes.contains(name) ? stack.product.name : nil
      timeline.isAccepted = signatures.ignored.acceptsState(of: timeline, at: now)
      timeline.faults = own.filter {
        Self.isFault($0, containers) && !signatures.ignored.covers($0)
      }
      .map {
        ServiceTimeline.ReportedError($0.title, since: $0.first, message: $0.samples.first?.text)
      }
      timeline.isServer =
        inspections[name]?.publishedPorts.isEmpty == false
        || own.contains { $0.values["listening"] != nil }
      timeline.declaresPorts =
        composed[name]?.ports.isEmpty == false
      timeline.isMeantToRun = inspections[name].map(stack.model.isMeantToRun) ?? false
      timeline.isListening = listening[name]
      timeline.isLogUnread =
        activities[name] == nil && !signatures.ignored.covers("container/log-unreadable", of: name)
        && (evidence.unreadLogs.contains(name) || inspections[name]?.unreadableLogDriver != nil)
      timeline.isWanted = isWanted(name, runningProjects)
      timeline.dependencies = stack.model.dependencies(of: name)
      if let activity = activities[name] {
        let replicas = Dictionary(pass.containers[name] ?? []) { _, later in later }
        if replicas.count > 1 { timeline.replicas = replicas }
        let byEngine = service(timeline)
        addLog(analyzer.analysis(of: byEngine, activity), spans[name], to: &timeline)
        // Only the log shows whether a restarted program has got further than the run that died.
        if timeline.log.loopStarts == nil, service(timeline) != byEngine {
          addLog(analyzer.analysis(of: service(timeline), activity), spans[name], to: &timeline)
        }
        timeline.setActivity(activity, readBy: logs[name])
        // If the current run has no output, use the earlier run.
        if let end = pass.earlierRunEnds[name],
          end < activity.records || timeline.log.probes.last?.record ?? 0 > end
        {
          timeline.log.earlierRunEnd = end
        }
      }
      for finding in own where finding.kind == .log { add(finding, to: &timeline, signatures) }
      let hasFailed =
        timeline.symptoms.contains {
          $0.level >= .error && !EngineMessage.isProgress(ArraySlice($0.text.utf8))
        }
        || own.contains { $0.severity == .error }
      if name == compose, containers[name] == nil, names.count > 1, !hasFailed {
        logs[name] = nil
        continue
      }
      for (index, symptom) in timeline.symptoms.enumerated() where symptom.mayMatter {
        timeline.symptoms[index].peers = addresses.services(
          in: symptom.text, acceptsBareNames: symptom.failureClass?.isAboutPeer == true
        ).filter { $0 != name }
        timeline.symptoms[index].mentions =
          addresses.services(in: symptom.text, acceptsBareNames: true)
          + stack.model.servers(of: name, raising: symptom.text)
        guard symptom.failureClass == .wrongCredentials else { continue }
        let client = addresses.client(in: symptom.text)
        timeline.symptoms[index].refusedClient = client == name ? nil : client
      }
      markIgnored(in: &timeline, signatures.ignored)
      if timelines.count < ServicePlaces.maxServices { markRejected(in: &timeline, stack.places) }
      if timeline.isAccepted { accepted.insert(name) }
      timelines.append(timeline)
    }
    // Without the engine's clock, the last start would always seem to be the present.
    if judgesStarts, evidence.now != nil { addStartSigns() }
    timelines.markUnservedClients()
    for standstill in Standstill.all(in: engine, model) { add(standstill) }
    for service in MeasuredContainer.all(in: engine) { addLeak(of: service, findings) }
    // Successes may be among the lines that `--grep` leaves out.
    if evidence.selection?.words.isEmpty ?? true {
      timelines.addIntermittentFailures()
      wholeLogs = joinedLogs(with: stack.deleted, analyzer, addresses)
    }
    for paused in own.filter(\.state.isPaused).prefix(ServicePlaces.maxServices) {
      addIndirectClients(ofFrozen: paused.service)
    }
    if evidence.selection == nil, let departure = evidence.workspace?.difference?.departure {
      add(departure)
    }
  }

  /// What is failing now in these timelines, and where it begins.
  func health(of services: [ServiceTimeline]) -> StackHealth {
    StackHealth(of: services, now: now, logs: wholeLogs)
  }

  private func addStartSigns() {
    let checked = evidence.engine.startSigns
    let clients = timelines.prefix(ServicePlaces.maxServices).map(\.name)
    let addressed = Set(clients.flatMap { name in model.servers(of: name).subtracting([name]) })
    for (index, timeline) in timelines.enumerated() where timeline.container != nil {
      var signs = checked[timeline.name] ?? ServiceTimeline.StartSigns()
      signs.isAddressed = addressed.contains(timeline.name)
      signs.asksOnlyOpenPorts = model.asksOnlyOpenPorts(timeline.name)
      timelines[index].startSigns = signs
    }
  }

  /// Joins the present and the deleted logs, and marks their background errors.
  private func joinedLogs(
    with deleted: DeletedLogs, _ analyzer: LogAnalyzer, _ addresses: ServiceDirectory
  ) -> WholeLogs {
    var analyses = logs
    var whole = timelines.map { present in
      let joined = deleted.wholeTimeline(of: present) { activity in
        analyzer.analysis(of: service(present), activity)
      }
      if let joined { analyses[present.name] = joined.analysis }
      return joined?.timeline ?? present
    }
    let servers = NamedServers(whole, logs: analyses, model: model, addresses: addresses)
    let read = servers.lineReader
    let background = BackgroundErrors(in: whole, read: read)
    let intended = evidence.workspace?.difference?.intendedStatuses ?? []
    for index in whole.indices.prefix(ServicePlaces.maxServices) {
      whole[index].isStore = servers.isStore(whole[index].name)
      whole[index].backgroundErrors = background.groups(of: whole[index])
      timelines[index].backgroundErrors = whole[index].backgroundErrors
      if !evidence.history.sightings.isEmpty {
        let name = whole[index].name
        whole[index].diagnoses = evidence.history.diagnoses(of: name, behind: model.reach(of: name))
      }
      whole[index].addRefusedPeriods(except: intended)
      timelines[index].addRefusedPeriods(except: intended)
    }
    return WholeLogs(whole, end: evidence.selection?.end ?? now, read: read) {
      [ignored = signatures.ignored] id, root in ignored.covers(id, of: root)
    }
  }

  /// Looks the complaints of the present run up in the service's files.
  private func markRejected(in timeline: inout ServiceTimeline, _ places: ServicePlaces) {
    guard let log = logs[timeline.name], composed[timeline.name] != nil,
      !timeline.hasCrashed(at: now)
    else { return }
    let files = evidence.workspace?.services[timeline.name]?.files ?? []
    for (index, complaint) in log.complaints(since: timeline.container?.started) {
      let symptom = timeline.symptoms[index]
      guard !symptom.isIgnored,
        let place = places.search(of: timeline.name)?.rejectedSetting(in: complaint),
        !files.contains(where: { $0.path == place.file && $0.saved > symptom.last.time ?? $0.saved }
        )
      else { continue }
      rejected[timeline.name] = place
      timeline.symptoms[index].rejectsSetting =
        place.isWrong && symptom.level >= .error && timeline.container?.phase == .running
      return
    }
  }

  /// Adds a silent fault; beside a service that fails openly, it is a mere consequence.
  private func add(_ departure: Difference.Deviation) {
    let states = health(of: timelines).statuses.map(\.state)
    guard Set(states).isDisjoint(with: [.failing, .stopped, .starting]),
      let index = timelines.firstIndex(where: { $0.name == departure.service })
    else { return }
    let end = timelines[index].log.end.record
    var symptom = Symptom(
      .error, departure.phrase, first: Moment(record: end, time: departure.first),
      last: Moment(record: end, time: departure.line.time))
    symptom.kind = .departure
    symptom.isNewComplaint = TextInterpreter().summary(of: departure.line.text).work == nil
    // A routine error may simply not have occurred yet when the good state was recorded.
    if symptom.isNewComplaint, timelines[index].reportsClientMistake(departure.line) { return }
    symptom.isIgnored = signatures.ignored.covers(symptom, of: departure.service)
    symptom.isSummary = true
    timelines[index].symptoms.append(symptom)
  }

  /// Adds a fault that a reading shows.
  private func add(_ standstill: Standstill) {
    let (cause, name) = (standstill.candidate.cause, standstill.service.name)
    guard !signatures.ignored.covers(cause),
      let index = timelines.firstIndex(where: { $0.name == name })
    else { return }
    var fault = ServiceTimeline.ReportedError(cause.title, since: cause.first)
    fault.blocksClients = !standstill.mayFollow
    timelines[index].faults.append(fault)
    addIndirectClients(ofFrozen: name)
  }

  /// A new worker process ends the errors of a leak, but not the leak.
  private func addLeak(of service: MeasuredContainer, _ findings: FindingSet) {
    guard let error = UsedUpResources.returningLeak(of: service, findings),
      !signatures.ignored.covers(error),
      let index = timelines.firstIndex(where: { $0.name == service.name })
    else { return }
    timelines[index].faults.append(ServiceTimeline.ReportedError(error.title, since: error.first))
  }

  /// The services between a frozen one and a client hang without an error, which hides the link.
  private func addIndirectClients(ofFrozen name: String) {
    for (index, timeline) in timelines.enumerated()
    where model.reach(of: timeline.name).dropFirst().contains(name) {
      timelines[index].dependencies.insert(name)
    }
  }

  private func addLog(
    _ analysis: LogAnalysis, _ span: ServiceLog?, to timeline: inout ServiceTimeline
  ) {
    logs[timeline.name] = analysis
    timeline.log = analysis.log
    // A watch goes on with the log of a container that replaces another.
    timeline.log.start = span?.first.map { max($0, timeline.container?.created ?? $0) }
    timeline.log.end.time = span?.last
    timeline.symptoms = analysis.symptoms
  }

  private func add(
    _ finding: Finding, to timeline: inout ServiceTimeline, _ signatures: FindingSymptoms
  ) {
    guard let log = logs[timeline.name] else { return }
    if log.isNoise(finding) { return noise.insert(finding) }
    if let index = signatures.add(finding, to: &timeline, log) {
      symptomOfFinding.append((finding, index))
    }
  }

  /// Marks the lines that the user accepts, and each finding that rests on such lines alone.
  private func markIgnored(in timeline: inout ServiceTimeline, _ ignored: IgnoreList) {
    for (index, symptom) in timeline.symptoms.enumerated()
    where ignored.covers(symptom, of: timeline.name)
      || evidence.workspace?.difference?.announces(symptom.text, of: timeline.name) == true
    {
      timeline.symptoms[index].isIgnored = true
    }
    let own = symptomOfFinding.reversed().prefix { $0.finding.service == timeline.name }
    for (finding, index) in own {
      let lines = logs[timeline.name]?.symptoms(matchedBy: finding.id) ?? []
      if !lines.isEmpty, lines.allSatisfy({ timeline.symptoms[$0].isIgnored }) {
        timeline.symptoms[index].isIgnored = true
      }
    }
  }

  private func service(_ timeline: ServiceTimeline) -> LogAnalysis.Service {
    let container = timeline.container
    let hasFailed = container != nil && timeline.hasCrashed(at: now) || container?.probe == .failing
    var service = LogAnalysis.Service(
      timeline.name,
      images: [inspections[timeline.name]?.image, composed[timeline.name]?.image?.value]
        .compactMap { $0 },
      isRunning: timeline.isAPIReady ? true : container.map { $0.phase == .running && !hasFailed },
      hasFailed: hasFailed)
    service.replicas = Array(timeline.replicas.values)
    service.crash = timeline.hasCrashed(at: now) ? container?.lastCrash?.end : nil
    return service
  }

  /// Whether a finding reports a fault that the timeline of a container does not show.
  private static func isFault(_ finding: Finding, _ containers: [String: ContainerTimeline]) -> Bool
  {
    guard finding.severity == .error, let service = finding.service else { return false }
    guard finding.kind == .container else { return finding.kind == .api }
    return containers[service] == nil || finding.id == "container/network-disconnected"
  }

  private func isWanted(_ name: String, _ runningProjects: Set<String>?) -> Bool {
    guard evidence.project == nil else {
      return composed[name].map { $0.profiles.isEmpty && $0.replicas?.value != 0 } ?? false
    }
    return runningProjects.map { inspections[name]?.project.map($0.contains) ?? false } ?? true
  }

  /// Services whose container was removed while others kept running.
  ///
  /// It takes the event: people start only a part of a file, and attach only some of `docker inspect`.
  private var removedContainers: [String: ContainerTimeline] {
    let starts = inspections.values.filter(\.state.isRunning).compactMap(\.state.started)
    guard let oldest = starts.min(), evidence.project != nil else { return [:] }
    return evidence.engine.lastRemovals.reduce(into: [:]) { removed, event in
      guard let time = event.time, time > oldest, isWanted(event.service, nil) else { return }
      removed[event.service] = ContainerTimeline(.removed)
      removed[event.service]?.finished = time
    }
  }
}
