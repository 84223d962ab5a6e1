import Basics
import Diagnosis
import Docker
import Findings
import Health
import Intake
import LogStream

/// The kept logs that the input lacks, cut so that no line counts twice.
struct DeletedLogs {
  /// By service, the oldest first.
  private(set) var parts: [String: [KeptLog]] = [:]
  /// The containers that are gone, as they were last seen; the oldest first.
  let containers: [KeptLog]
  /// Incidents that ended before this time share one line, unless the logs or `--since` reach them.
  private let horizon: Timestamp?
  /// The engine's events about memory kills in containers that are gone.
  private let killEvents: [ContainerEvent]

  private static let recentSeconds: Int64 = 86_400

  init(_ evidence: StackEvidence, _ pass: LogPass) {
    let all = evidence.history.logs.sorted { left, right in left.seen < right.seen }
    let present = evidence.engine.inspections.values
    containers = all.filter { log in
      log.container != nil && !present.contains { container in container.id == log.id }
    }
    let presentIDs = Set(present.map(\.id))
    killEvents = evidence.engine.events.values.filter { event in
      event.action == "oom" && !presentIDs.contains(event.container)
    }
    let hasHorizon = !evidence.history.isEmpty && !evidence.isHistorySelected
    horizon = hasHorizon ? evidence.engine.now?.adding(seconds: -Self.recentSeconds) : nil
    guard !all.isEmpty else { return }
    let failures = pass.activities.values.flatMap(\.failures.kept).compactMap(\.first.time)
    for var log in all.reversed() {
      let explainsFailures = failures.contains { time in log.start <= time && time <= log.seen }
      guard log.seen >= horizon ?? log.seen || explainsFailures else { continue }
      let ownService = present.filter { container in container.service == log.service }
      let later = successors(of: log, among: ownService, pass).compactMap(\.start)
      if let next = (later + [evidence.selection?.until].compactMap(\.self)).min() {
        guard let part = log.activity.part(before: next) else { continue }
        log.activity = part
      }
      parts[log.service, default: []].insert(log, at: 0)
    }
  }

  /// The later logs of the same replica, which may have some of its lines too.
  private func successors(of log: KeptLog, among present: [ContainerInspection], _ pass: LogPass)
    -> [Activity]
  {
    let kept = parts[log.service, default: []].filter { other in
      other.name == log.name || log.name.isEmpty
    }
    guard !log.name.isEmpty, !present.isEmpty else {
      return kept.map(\.activity) + [pass.activities[log.service]].compactMap(\.self)
    }
    let own = present.filter { container in container.name == log.name }
    return kept.map(\.activity) + own.compactMap { container in pass.activity(of: container) }
  }

  func isOld(_ incident: Incident) -> Bool {
    guard let horizon, let end = incident.until else { return false }
    return end < horizon
  }

  var findings: [Finding] {
    let logs = parts.keys.sorted().flatMap { name in parts[name] ?? [] }
    return logs.flatMap(\.findings) + memoryKills
  }

  /// The inspection that shows a memory kill is deleted with its container.
  private var memoryKills: [Finding] {
    let kept = containers.filter { log in log.container?.wasOutOfMemory == true }
    let kills =
      kept.map { log in (service: log.service, time: log.container?.finished) }
      + killEvents.map { event in (service: event.service, time: event.time) }
    return kills.filter { kill in kill.time != nil }.map { service, time in
      Finding(
        id: "container/oom-killed", kind: .container, severity: .error,
        title: "The container was killed at its memory limit", subject: .service(service),
        first: time, last: time)
    }
  }

  /// The activity of a service as if the engine had kept its logs; nil if none is deleted.
  func wholeActivity(of service: ServiceTimeline) -> Activity? {
    guard let own = parts[service.name], let oldest = own.first else { return nil }
    var whole = oldest.activity
    for (earlier, next) in zip(own, own.dropFirst().map(\.activity) + [service.activity]) {
      whole.append(next, lastSeen: earlier.seen)
    }
    return whole
  }

  /// The runs of the containers of a service that are gone.
  func runs(of service: String) -> [ContainerTimeline.Run] {
    let own = containers.filter { log in log.service == service }.compactMap(\.container)
    return own.flatMap { container in
      guard container.runs.isEmpty else { return container.runs }
      var run = ContainerTimeline.Run(
        start: container.started, isStopRequested: container.wasStopped)
      if container.phase != .running {
        run.end = container.finished
        run.exitCode = container.exitCode
      }
      return [run]
    }
  }
}

extension LogPass {
  /// The activity of one container; that of its service, unless the logs tell replicas apart.
  func activity(of container: ContainerInspection) -> Activity? {
    let logs = containers[container.service] ?? []
    let replica = ContainerName.replica(container.name, of: container.service)
    if let own = logs.first(where: { log in log.name == replica }) { return own.activity }
    let hasReplicas = logs.contains { log in
      ![LogPart.unnamed, container.service].contains(log.name)
    }
    return hasReplicas ? nil : activities[container.service]
  }

  /// The history has the earlier lines of a fault that it gave to this pass, and needs only its end.
  fileprivate func activityToKeep(of container: ContainerInspection, isFaultOpen: Bool) -> Activity?
  {
    guard let present = presentActivities[container.service],
      containers[container.service]?.count ?? 0 <= 1
    else { return activity(of: container) }
    return isFaultOpen ? present : activities[container.service]
  }
}

extension ExaminedStack {
  private static let maxKeptContainers = 32

  /// What the history would keep of the present containers; in a large stack, of the troubled ones first.
  func logsToKeep(_ health: StackHealth) -> [KeptLog] {
    let engine = evidence.engine
    guard let now = engine.now else { return [] }
    let troubled = Set((health.incidents + health.past).flatMap(\.services))
    var containers = engine.inspections.values.filter { container in !container.isOneOff }
    _ = containers.partition { container in !troubled.contains(container.service) }
    let chosen = Array(containers.prefix(Self.maxKeptContainers))
    let logged = Dictionary(
      grouping: findings.all.filter { found in found.kind == .log }, by: \.service)
    return zip(chosen, engine.timelines(of: chosen)).map { container, timeline in
      let isOpen = health.services[container.service]?.status.state.isTrouble == true
      var log = KeptLog(
        id: container.id, name: container.name, service: container.service, seen: now,
        activity: pass.activityToKeep(of: container, isFaultOpen: isOpen) ?? Activity())
      log.container = timeline
      log.image = container.image
      log.findings = logged[container.service] ?? []
      return log
    }
  }
}
