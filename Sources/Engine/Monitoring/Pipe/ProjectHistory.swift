import Basics
import Docker
import Findings
package import Intake
import Live
package import Redaction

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
      if event.action == "destroy" { remove(event.container) }
    default: break
    }
  }

  private mutating func remove(_ id: String) {
    guard let index = containers.firstIndex(where: { $0.id == id }) else { return }
    containers[index].isRemoved = true
    let removed = containers.indices.filter { containers[$0].isRemoved }
    if removed.count > Self.maxRemoved { containers.remove(at: removed[0]) }
  }

  /// Adds the forgotten events, and the log of a replaced container as an older part of the new one.
  package func complete(_ stack: inout CollectedStack) {
    let listed = ListedContainer.list(stack.members.first { $0.name == "ps.jsonl" }?.bytes ?? [])
    let paths = Set(stack.members.map(\.name))
    for present in listed {
      let earlier = containers.filter { $0.name == present.name }.prefix { $0.id != present.id }
      let lines = earlier.flatMap(\.log.bytes)
      let names = [present.name, present.service].map { "logs/\($0).log" }
      guard !lines.isEmpty, let path = names.first(where: paths.contains) else { continue }
      stack.members.append(.init(name: path + ".1", bytes: lines, content: .log(nil)))
    }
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
