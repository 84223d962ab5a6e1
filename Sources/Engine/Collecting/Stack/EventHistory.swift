import Essentials
import Basics
import Docker
import Findings
import Platform

/// Keeps the starts and ends of containers that the engine may forget.
///
/// The engine holds only its last 256 events. Each `docker cp` of a diagnosis adds three, so that
/// repeated diagnoses would displace the crashes that they are meant to explain.
package struct EventHistory {
  private typealias Entry = (line: [UInt8], event: ContainerEvent)

  private let folder: String
  private let containers: [String]

  private static let keptActions: Set<String> = ["start", "kill", "oom", "die", "stop", "restart"]
  private static let maxEvents = 100
  /// The engine is asked for as much.
  private static let maxSeconds = 86_400.0

  /// Nil if nothing is to be remembered.
  init?(_ containers: [ContainerInspection], _ environment: [String: String]) {
    guard MemoryStore.active(environment) != nil, let state = StateFolder.path(environment) else {
      return nil
    }
    self.init(containers.map(\.id), in: state + "/events")
  }

  init(_ containers: [String], in folder: String) {
    self.containers = containers
    self.folder = folder
  }

  /// The stored events of each project.
  static func items(in folder: String) -> [StateItem] {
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
    removeOldFiles(now: now)
    let present = Self.entries(lines)
    var restored: [UInt8] = []
    for id in containers {
      let file = StateFile("\(folder)/\(SupportBundle.fileName(id)).jsonl")
      let known = present.filter { $0.event.container == id }
      let forgotten = Self.entries(file.bytes).filter { entry in
        guard let time = entry.event.time else { return false }
        return time < known.first?.event.time ?? now && now.seconds(since: time) < Self.maxSeconds
      }
      restored += forgotten.flatMap(\.line)
      store(forgotten + known, in: file)
    }
    return restored + lines
  }

  /// Stores the runs that are over: an end without the next start would read as a lasting outage.
  private func store(_ entries: [Entry], in file: StateFile) {
    guard let lastStart = entries.lastIndex(where: { $0.event.action == "start" }), lastStart > 0
    else { return }
    try? file.write(entries[...lastStart].suffix(Self.maxEvents).flatMap(\.line))
  }

  private func removeOldFiles(now: Timestamp) {
    let oldest = Double(now.nanoseconds) / 1e9 - Self.maxSeconds
    for name in (try? FileSystem.names(in: folder, limit: 4096)) ?? [] {
      guard let file = try? FileMetadata(path: "\(folder)/\(name)"), file.modified < oldest else {
        continue
      }
      try? FileManager.default.removeItem(atPath: "\(folder)/\(name)")
    }
  }

  private static func entries(_ lines: [UInt8]) -> [Entry] {
    lines.split(separator: UInt8(ascii: "\n")).compactMap { text in
      let line = Array(text) + [UInt8(ascii: "\n")]
      guard let event = ContainerEvent.list(lines: line).events.first,
        keptActions.contains(event.action)
      else { return nil }
      return (line, event)
    }
  }
}
