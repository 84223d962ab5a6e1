import Basics
import Docker
import Essentials
import Findings
import Intake
import Platform
import Redaction

/// Keeps the starts and ends of containers that the engine may forget.
///
/// The engine holds only its last 256 events. Each `docker cp` of a diagnosis adds three, so that
/// repeated diagnoses would displace the crashes that they are meant to explain.
struct EventHistory {
  private typealias Entry = (line: String, event: ContainerEvent)

  private let environment: [String: String]
  private let containers: [ContainerInspection]
  /// Earlier releases kept one file for each container here; those move into the store.
  private let formerFolder: String

  private static let keptActions: Set<String> = ["start", "kill", "oom", "die", "stop", "restart"]
  private static let maxEvents = 100
  /// The engine is asked for as much.
  private static let maxSeconds = 86_400.0

  /// Nil if nothing is to be remembered.
  init?(_ containers: [ContainerInspection], _ environment: [String: String]) {
    guard MemoryStore.active(environment) != nil, let state = StateFolder.path(environment) else {
      return nil
    }
    self.environment = environment
    self.containers = containers
    formerFolder = state + "/events"
  }

  /// The events that an earlier release has stored, by project.
  static func formerItems(in folder: String) -> [StateItem] {
    let byProject = Dictionary(grouping: StateFolder.paths(in: folder)) { path in
      entries(StateFile(path).bytes).first?.event.project ?? ""
    }
    return byProject.sorted { $0.key < $1.key }.map { project, paths in
      let title = "the earlier runs of " + paths.count.counting("container")
      guard !project.isEmpty else { return StateItem(title, paths: paths) }
      return StateItem("\(title) of \(project)", paths: paths, owners: [project])
    }
  }

  /// Returns the engine's events behind the earlier ones that it has forgotten, and stores them.
  func completing(_ lines: [UInt8], now: Timestamp = .systemTime) -> [UInt8] {
    let present = Dictionary(grouping: Self.entries(lines), by: \.event.container)
    var restored: [String: [Entry]] = [:]
    var moved: Set<String> = []
    for (owner, own) in Dictionary(grouping: containers, by: HistoryIndex.Owner.init) {
      guard let store = HistoryStore(of: owner, environment) else { continue }
      let stored = store.index()?.events ?? [:]
      var kept: [String: [String]] = [:]
      for id in own.map(\.id) {
        let known = present[id] ?? []
        let bytes =
          stored[id].map { Array($0.joined().utf8) } ?? StateFile(formerPath(of: id)).bytes
        let forgotten = Self.recentEntries(bytes, before: known.first?.event.time ?? now, now: now)
        restored[id] = forgotten
        kept[id] = Self.finishedRuns(in: forgotten + known)
      }
      let isStored = store.update(now: now) { history in
        history.events = history.events.filter { _, lines in
          !Self.recentEntries(Array(lines.suffix(1).joined().utf8), before: now, now: now).isEmpty
        }
        history.events.merge(kept) { _, new in new }
      }
      if isStored { moved.formUnion(own.map(\.id).map(formerPath)) }
    }
    removeFormerFiles(moved, now: now)
    let earlier = containers.flatMap { container in restored[container.id] ?? [] }
    return earlier.flatMap(\.line.utf8) + lines
  }

  /// The runs that are over, without the secrets of their labels.
  ///
  /// An end without the next start would read as a lasting outage.
  private static func finishedRuns(in entries: [Entry]) -> [String]? {
    guard let lastStart = entries.lastIndex(where: { $0.event.action == "start" }), lastStart > 0
    else { return nil }
    var redactor = Redactor(
      keeping: [entries[0].event.service, entries[0].event.name], isNumbered: false)
    redactor.hidesUsers = false
    return entries[...lastStart].suffix(maxEvents).map { entry in
      String(decoding: redactor.redact(file: "events.jsonl", Array(entry.line.utf8)), as: UTF8.self)
    }
  }

  private func formerPath(of id: String) -> String {
    "\(formerFolder)/\(SupportBundle.fileName(id)).jsonl"
  }

  private func removeFormerFiles(_ moved: Set<String>, now: Timestamp) {
    let oldest = Double(now.nanoseconds) / 1e9 - Self.maxSeconds
    for path in StateFolder.paths(in: formerFolder)
    where moved.contains(path) || (try? FileMetadata(path: path))?.modified ?? oldest < oldest {
      try? FileManager.default.removeItem(atPath: path)
    }
  }

  private static func recentEntries(_ lines: [UInt8], before end: Timestamp, now: Timestamp)
    -> [Entry]
  {
    entries(lines).filter { entry in
      guard let time = entry.event.time else { return false }
      return time < end && now.seconds(since: time) < maxSeconds
    }
  }

  private static func entries(_ lines: [UInt8]) -> [Entry] {
    lines.split(separator: UInt8(ascii: "\n")).compactMap { text in
      let line = Array(text) + [UInt8(ascii: "\n")]
      guard let event = ContainerEvent.list(lines: line).events.first,
        keptActions.contains(event.action)
      else { return nil }
      return (String(decoding: line, as: UTF8.self), event)
    }
  }
}
