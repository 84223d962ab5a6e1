import Basics
import Docker
import Findings
import Health
package import Intake
import Live
package import Redaction
package import Rules

/// What the engine forgets of a project: the logs of removed containers, and older events.
///
/// The lines are taken from the engine, since those of a pipe mostly lack its time stamps.
package struct ProjectHistory: Sendable {
  private struct Container {
    let id: String
    let name: String
    /// Its log may hold the secrets of these settings, which its successor need not have.
    let inspection: [UInt8]
    var log = LineWindow(kept: (first: 0, newest: 2 << 20))
    var isRemoved = false
    var removal: Timestamp?
  }

  /// The oldest first.
  private var containers: [Container] = []
  private var events = LineWindow(kept: (first: 0, newest: 1 << 20))
  /// When somebody last stopped or created a container.
  private(set) var lastStop: ContinuousClock.Instant?
  /// The number of events so far that may change the answer.
  private(set) var changes: Int = 0

  private static let maxRemoved = 20
  private static let keptActions: Set<String> = [
    "create", "start", "kill", "oom", "die", "stop", "restart", "pause", "unpause", "health_status",
    "destroy",
  ]

  mutating func add(container id: String, name: String, inspection: [UInt8]) {
    guard !containers.contains(where: { $0.id == id }) else { return }
    containers.append(Container(id: id, name: name, inspection: inspection))
  }

  mutating func take(_ happening: StackEvent) {
    switch happening {
    case .lines(let id, let bytes):
      if let index = containers.firstIndex(where: { $0.id == id }) {
        containers[index].log.append(bytes)
      }
    case .event(let event, let line) where Self.keptActions.contains(event.action):
      events.append(line + [0x0A])
      changes += 1
      // Other signals make a program reload its settings.
      let isKill = event.action == "kill" && ContainerEvent.stopSignals.contains(event.signal ?? 9)
      if isKill || ["stop", "create"].contains(event.action) { lastStop = .now }
      if event.action == "destroy" { remove(event.container, at: event.time) }
    default: break
    }
  }

  private mutating func remove(_ id: String, at time: Timestamp?) {
    guard let index = containers.firstIndex(where: { $0.id == id }) else { return }
    containers[index].isRemoved = true
    containers[index].removal = time
    let removed = containers.indices.filter { containers[$0].isRemoved }
    if removed.count > Self.maxRemoved { containers.remove(at: removed[0]) }
  }

  /// Adds the forgotten events, and the logs of removed containers as the history of a report.
  ///
  /// - Returns: The secrets that those logs have labelled.
  package func complete(_ stack: inout CollectedStack, _ index: RuleIndex) -> [LoggedSecrets.Secret]
  {
    addEvents(to: &stack)
    let gone = containers.filter(\.isRemoved).compactMap { container in kept(container, index) }
    guard !gone.isEmpty else { return [] }
    let stored = stack.members.first { member in member.name == StackHistory.name }
    var history = stored.flatMap { member in StackHistory(json: member.bytes) } ?? StackHistory()
    for (log, _) in gone { Self.add(log, to: &history) }
    stack.members.removeAll { member in member.name == StackHistory.name }
    stack.members.append(
      .init(name: StackHistory.name, bytes: history.json, content: .kind(.workspace)))
    return gone.flatMap(\.secrets)
  }

  /// The pipe has the last lines of a container, and a report may have kept older ones.
  private static func add(_ log: KeptLog, to history: inout StackHistory) {
    var log = log
    if let known = history.logs.firstIndex(where: { stored in stored.id == log.id }) {
      if log.start.seconds(since: history.logs[known].start) > Sighting.tolerance {
        log.container = nil
      } else {
        log.container = history.logs.remove(at: known).container ?? log.container
      }
    }
    history.logs.append(log)
  }

  /// Nil for a container without lines.
  private func kept(_ container: Container, _ index: RuleIndex)
    -> (log: KeptLog, secrets: [LoggedSecrets.Secret])?
  {
    guard let inspection = (try? ContainerInspection.list(json: container.inspection))?.first else {
      return nil
    }
    var logs = LiveLogs(index)
    logs.note(container.id, service: inspection.service, image: inspection.image)
    container.log.bytes.withUnsafeBytes { bytes in logs.take(bytes, of: container.id) }
    logs.endRun(of: container.id)
    let pass = logs.pass
    guard let activity = pass.activities[inspection.service],
      let seen = [container.removal, activity.end].compactMap(\.self).max()
    else { return nil }
    var log = KeptLog(
      id: inspection.id, name: inspection.name, service: inspection.service, seen: seen,
      activity: activity)
    let engine = EngineRecords(events: .init(ContainerEvent.list(lines: events.bytes).events))
    log.container = engine.timelines(of: [inspection]).first
    log.image = inspection.image
    log.findings = pass.matcher.findings.all
    return (log, pass.secrets.all)
  }

  private func addEvents(to stack: inout CollectedStack) {
    guard let index = stack.members.firstIndex(where: { $0.name == "events.jsonl" }) else { return }
    let known = stack.members[index].bytes
    let lines = (events.bytes + known).split(separator: 0x0A).distinct().map { line in
      (text: line + [0x0A], time: ContainerEvent.list(lines: Array(line)).events.first?.time)
    }
    let sorted = lines.sorted { $0.time?.nanoseconds ?? 0 < $1.time?.nanoseconds ?? 0 }
    stack.members[index].bytes = sorted.flatMap(\.text)
  }

  /// Teaches the secrets of all containers whose lines it has.
  package func learn(into redactor: inout Redactor) {
    let members = containers.map { container in
      CollectedStack.Member(
        name: "\(container.id)/inspect.json", bytes: container.inspection, content: .kind(.inspect))
    }
    EvidenceIntake([.collected(CollectedStack(name: "", members: members, problems: []))])
      .learn(into: &redactor)
  }
}
