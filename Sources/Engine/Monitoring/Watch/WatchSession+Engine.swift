import Basics
import Collecting
import ComposeFile
import Diagnosis
import Docker
import Findings
import Intake
import Live
import Redaction
import Rendering
import WeaviateTriage

/// Engine input: containers, their events and their resource usage.
extension WatchSession {
  /// A response about containers, with those that it shows to be removed.
  typealias Inspection = (reading: LiveEvidence.Reading, requestedAt: Timestamp, gone: [String])

  /// The minimum interval between inspections.
  private static let inspectEvery = Duration.seconds(1)
  /// The delay of one more inspection after the last event, since a failed start has no event.
  private static let inspectBehind = Duration.seconds(3)
  /// The interval between node requests, after an event and while something is failing.
  private static let nodesEvery = Duration.seconds(10)
  private static let loadEvery = Duration.seconds(5)
  private static let maxEvents = 2000

  /// Loads the initial state before any line is read; returns an error message on failure.
  func begin(_ listed: [ListedContainer], _ follower: StackFollower) -> String? {
    let unknown = follower.unknownNames(listed)
    if !unknown.isEmpty {
      let existing = Set(listed.map { $0.service.isEmpty ? $0.name : $0.service }).sorted()
      let names = existing.listed(max: 20)
      let found = existing.isEmpty ? "there are no containers" : "available: \(names)"
      let text = "no container or service is called \(unknown.joined(separator: ", ")); \(found)"
      // Without names, containers that are created later are followed too.
      guard unknown.count < options.names.count else { return text }
      display.note(text)
    } else if listed.isEmpty {
      display.note("no containers yet; new ones will be added automatically")
    }
    // Containers that were removed before the watch began are no part of this stack.
    let existing = Set(listed.map(\.id))
    for event in follower.history() where existing.contains(event.container) { keep(event) }
    take(Self.inspect(follower.containers, source, at: now))
    wantsInspection = true
    return nil
  }

  private func keep(_ event: ContainerEvent) {
    // Each health check makes three of these, and the inspection has its result.
    guard !event.action.hasPrefix("exec_") else { return }
    if events.count >= Self.maxEvents { events.removeFirst(Self.maxEvents / 10) }
    events.append(event)
    stack.take(event)
  }

  // MARK: Polling

  /// Collects the results of background requests, and starts those that are due.
  func readEngine(_ moment: ContinuousClock.Instant) {
    guard !options.readsInput else { return }
    if let inspection = inspecting.take() { take(inspection) }
    if let read = nodeQuery.take() {
      product = WeaviateAnalyzer(responses: read.responses)
      markStale()
    }
    if let list = measuring.take() {
      loads = Dictionary(list.map { ($0.id, $0) }) { first, _ in first }
    }
    let containers = stack.containers
    guard !containers.isEmpty else { return }
    if let time = lastEventTime, moment - time >= Self.inspectBehind {
      (lastEventTime, wantsInspection) = (nil, true)
    }
    if wantsInspection {
      wantsInspection = !inspecting.begin(pause: Self.inspectEvery) { [source, now] in
        Self.inspect(containers, source, at: now)
      }
    }
    if options.queriesNodes, wantsNodes || present?.assessment.verdict != .healthy {
      wantsNodes = !nodeQuery.begin(pause: Self.nodesEvery) { [source] in
        source.read(containers, queriesNodes: true)
      }
    }
    guard display.showsLoad else { return }
    measuring.begin(pause: Self.loadEvery) { [source, stack] in
      let running = stack.inspections.filter(\.state.isUp).map(\.id)
      return ContainerLoad.list((try? source.program.query(.load(running), seconds: 8)) ?? [])
    }
  }

  private static func inspect(_ ids: [String], _ source: LiveEvidence, at time: Timestamp)
    -> Inspection
  {
    let reading = source.read(ids, queriesNodes: false)
    guard reading.inspections.isEmpty, let listed = try? source.program.containers() else {
      return (reading, time, [])
    }
    // One removed container makes the engine reject the whole request.
    let gone = Set(ids).subtracting(listed.map(\.id))
    return (source.read(ids.filter { !gone.contains($0) }, queriesNodes: false), time, Array(gone))
  }

  func take(_ inspection: Inspection) {
    let (reading, requestedAt, gone) = inspection
    stack.drop(gone)
    guard !reading.inspections.isEmpty else {
      evidence.problems = reading.problems
      return
    }
    evidence = source.evidence(of: reading)
    learnSecrets(reading.inspections)
    for container in reading.inspections {
      logs.note(
        container.id, name: container.name, service: container.service, image: container.image)
    }
    stack.take(reading.inspections, requestedAt: requestedAt)
    markStale()
  }

  /// Learns the passwords in settings, which a log may print unlabelled.
  private func learnSecrets(_ containers: [ContainerInspection]) {
    for container in containers {
      redactor?.keep([container.service, container.name])
      redactor?.learn(container.environment.joined(separator: "\n"))
    }
    for file in evidence.project?.files ?? [] {
      guard let bytes = evidence.readFile(file) else { continue }
      redactor?.learn(String(decoding: bytes, as: UTF8.self))
    }
  }

  // MARK: Events

  func take(_ input: StackEvent) {
    switch input {
    case .lines(let id, let bytes): logs.take(bytes, of: id)
    case .runEnded(let id):
      logs.endRun(of: id)
      markStale()
    case .logBroken(let id, let why, let losesLines):
      let reason = redactor?.redact(why) ?? why
      let name = logs.service(of: id)
      if losesLines {
        let text = "the log of \(name) is damaged (\(reason)); lines are missing, new ones are read"
        if damagedLogs[id] == nil { display.note(text) }
        damagedLogs[id] = text
        problem = text
        markStale()
      } else {
        display.note("the log of \(name) broke off (\(reason)); it continues where it stopped")
      }
    case .event(let event, _): take(event)
    case .engineLost(let delay, let why):
      display.note("the engine does not answer (\(why)); retrying in \(delay) s")
      notifier?.engineIsLost(why)
    case .engineBack(let containers):
      notifier?.engineIsBack(stack.inspections)
      markStale()
      stack.drop(stack.containers.filter { !containers.contains($0) })
      display.note("the engine answers again; each log continues where it stopped")
      (wantsInspection, wantsNodes) = (true, true)
    }
  }

  private func take(_ event: ContainerEvent) {
    if let time = event.time { clock.observe(time, at: .systemTime) }
    let before = stack.container(event.container)
    keep(event)
    markStale()
    lastEventTime = .now
    if event.action == "die" { undiagnosedExit = undiagnosedExit ?? .now }
    logs.note(event.container, name: event.name, service: event.service, image: event.image)
    if let change = change(event, before) { display.show(change) }
    if event.action == "create" || stack.container(event.container)?.isStopRequested == true
      || before?.isStopRequested == true
    {
      notifier?.noteDeployment(in: event.project)
      headline.show(nil)
      // The log may be about to go.
      if event.action == "kill" { keepIncidents() }
      fullAnalyses?.repeatSoon()
    }
    let running = stack.inspections.filter { $0.service == event.service && $0.state.isUp }.map(
      \.id)
    switch event.action {
    case "start":
      // The lines of a replaced container do not apply to the new one.
      if before?.inspection.state.started == nil {
        logs.forgetSymptoms(of: event.service, except: running)
      }
      (wantsInspection, wantsNodes) = (true, true)
    case "destroy":
      if !running.isEmpty { logs.forgetSymptoms(of: event.service, except: running) }
      if let service = logs.forget(event.container) {
        events.removeAll { $0.service == service }
        reportedFindings.forget(service: service)
      }
      wantsInspection = true
    case "create", "die", "oom", "health_status": (wantsInspection, wantsNodes) = (true, true)
    default: break
    }
  }

  /// Describes the change that an event makes; nil if it makes none.
  private func change(_ event: ContainerEvent, _ before: WatchedContainer?) -> WatchChange? {
    let service = logs.service(of: event.container)
    let restarts = stack.container(event.container)?.inspection.restartCount
    func change(_ word: String, _ text: String) -> WatchChange {
      WatchChange(
        time: event.time, service: service, container: event.name, change: word,
        exitCode: event.exitCode, restarts: restarts, text: "\(service): \(text)")
    }
    switch event.action {
    case "start":
      let isNew = before?.inspection.state.started == nil
      return change("started", isNew ? "started (\(event.name))" : "started again")
    case "die":
      let code = event.exitCode.map { "exit \($0)" } ?? "ended"
      return before?.isStopRequested == true
        ? change("stopped", "stopped by somebody, \(code)") : change("ended", code)
    case "oom": return change("oom", "the kernel killed a process at the memory limit")
    case "destroy": return change("removed", "removed (\(event.name))")
    case "health_status" where ["healthy", "unhealthy"].contains(event.detail):
      return change(event.detail, event.detail)
    case "pause", "unpause": return change(event.action + "d", event.action + "d")
    default: return nil
    }
  }

  /// Derives events from a piped log: compose reports exits, and new output means a restart.
  func takeRunsOfInput() {
    for (service, line) in linesAtExit where logs.lastInputLines[service] ?? 0 > line {
      linesAtExit[service] = nil
      keep(.derived("start", of: service, at: now))
      markStale()
    }
    for end in logs.takeEnds() { take(end: end.status, of: end.service) }
  }

  private func take(end status: Int, of service: String) {
    // The sender of a signal is unknown, and compose sends these when it stops.
    guard ![130, 137, 143].contains(status) else { return }
    linesAtExit[service] = logs.lastInputLines[service]
    var event = ContainerEvent.derived("die", of: service, at: now)
    event.exitCode = status
    keep(event)
    display.show(
      WatchChange(
        time: now, service: service, container: service, change: "ended", exitCode: status,
        text: "\(service): exit \(status)"))
    markStale()
  }
}

extension ContainerEvent {
  /// An event derived from a log, with the service's name as its container.
  fileprivate static func derived(
    _ action: String, of service: String, at time: Timestamp
  ) -> ContainerEvent {
    var event = ContainerEvent()
    (event.type, event.action, event.time) = ("container", action, time)
    (event.container, event.service, event.name) = (service, service, service)
    return event
  }
}
