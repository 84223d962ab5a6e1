import Basics
import Docker
import Essentials
import Findings
import Live
import Platform

/// What the engine forgets of one project: its incidents, and the starts and ends of its containers.
struct StoredHistory: Codable, Equatable {
  /// A compose project in its folder, or a container that has none.
  struct Owner: Codable, Hashable {
    let name: String
    let folder: String?

    init(of container: ContainerInspection) {
      name = container.project ?? container.name
      folder = container.labels["com.docker.compose.project.working_dir"]
    }
  }

  static let schemaPrefix: String = "logtriage.history/"

  var schema: String = schemaPrefix + "1"
  let owner: Owner
  /// The oldest first.
  var incidents: [IncidentRecord] = []
  /// Lines of `docker events`, by the id of their container.
  var events: [String: [String]] = [:]
}

/// The folder of histories: one private file for each project, replaced as a whole under a lock.
struct HistoryStore {
  private let folder: String
  /// One folder may be deployed to several engines.
  private let engine: String

  private static let maxProjects = 64
  private static let maxBytes = 2 << 20
  private static let maxSeconds: Double = 30 * 86_400
  /// The longest wait for another writer, and the pause between two attempts.
  private static let lockWait: (limit: Duration, pause: Double) = (.seconds(5), 0.01)

  /// Nil if nothing is to be remembered.
  init?(_ environment: [String: String]) {
    guard MemoryStore.active(environment) != nil, let state = StateFolder.path(environment) else {
      return nil
    }
    folder = state + "/history"
    engine = EngineLocation.identity(environment)
  }

  private func path(of owner: StoredHistory.Owner) -> String {
    let hash = FNV.hash("\(owner.name)\n\(owner.folder ?? "")\n\(engine)".utf8)
    return "\(folder)/\(String(hash, radix: 16)).json"
  }

  /// A missing or damaged file is an empty history; nil for one of a later version, which stays as it is.
  func read(_ owner: StoredHistory.Owner) -> StoredHistory? {
    struct Head: Decodable { let schema: String }
    let file = StateFile(path(of: owner), maxBytes: Self.maxBytes)
    let empty = StoredHistory(owner: owner)
    if let stored: StoredHistory = file.value(), stored.schema == empty.schema { return stored }
    guard let head: Head = file.value() else { return empty }
    return head.schema != empty.schema && head.schema.hasPrefix(StoredHistory.schemaPrefix)
      ? nil : empty
  }

  /// Changes a history, and returns whether the file has the result; `change` may be called twice.
  func update(_ owner: StoredHistory.Owner, now: Timestamp, _ change: (inout StoredHistory) -> Void)
    -> Bool
  {
    func changed(_ stored: StoredHistory) -> StoredHistory {
      var history = stored
      change(&history)
      let recent = history.incidents.filter { record in
        now.seconds(since: record.last) <= Self.maxSeconds
      }
      history.incidents = recent.sorted { $0.first < $1.first }.suffix(IncidentRecord.maxCount)
      return history
    }
    guard let seen = read(owner) else { return false }
    guard changed(seen) != seen else { return true }
    // Another writer may have changed the file before this one has the lock.
    guard let lock = lock(), let stored = read(owner) else { return false }
    defer { withExtendedLifetime(lock) { removeOldFiles() } }
    return write(changed(stored))
  }

  private func lock() -> FileDescriptor? {
    let deadline = ContinuousClock.now + Self.lockWait.limit
    do {
      try FileSystem.makeFolders(folder)
      try FileManager.default.setAttributes([.posixPermissions: 0o700], ofItemAtPath: folder)
      while .now < deadline {
        if let lock = try FileSystem.lock(folder + "/writer.lock") { return lock }
        Poller.sleep(seconds: Self.lockWait.pause)
      }
    } catch {
      return nil
    }
    return nil
  }

  /// Writes a history; where it is too large, the events and then the oldest incidents go.
  private func write(_ whole: StoredHistory) -> Bool {
    var history = whole
    while let data = try? JSONEncoder().encode(history) {
      if data.count <= Self.maxBytes {
        return (try? StateFile(path(of: history.owner)).write(data)) != nil
      }
      if !history.events.isEmpty {
        history.events = history.events.filter { _, lines in lines.count > 1 }.mapValues { lines in
          lines.suffix(lines.count / 2)
        }
      } else if !history.incidents.isEmpty {
        history.incidents.removeFirst()
      } else {
        break
      }
    }
    return false
  }

  /// Under the lock, every draft is that of a killed writer.
  private func removeOldFiles() {
    let paths = StateFolder.paths(in: folder)
    let oldest = Date().timeIntervalSince1970 - Self.maxSeconds
    let files = paths.filter { path in path.hasSuffix(".json") }.map { path in
      (path: path, modified: (try? FileMetadata(path: path))?.modified ?? 0)
    }
    let recent = files.filter { file in file.modified >= oldest }.sorted {
      $0.modified > $1.modified
    }
    let kept = Set(recent.prefix(Self.maxProjects).map(\.path))
    for path in files.map(\.path) + paths.filter({ $0.hasSuffix(".new") })
    where !kept.contains(path) {
      try? FileManager.default.removeItem(atPath: path)
    }
  }

  /// The history of each project; a draft may be of any of them.
  static func items(in folder: String) -> [StateItem] {
    let paths = StateFolder.paths(in: folder)
    let drafts = paths.filter { path in path.hasSuffix(".new") }
    return paths.filter { path in path.hasSuffix(".json") }.compactMap { path in
      guard let history: StoredHistory = StateFile(path, maxBytes: maxBytes).value() else {
        return nil
      }
      let owner = history.owner
      var item = StateItem(
        "the history of \(owner.name)", paths: [path] + drafts,
        owners: [owner.name, owner.folder ?? owner.name])
      item.details = [
        "\(history.incidents.count.counting("incident")); the earlier runs of \(history.events.count.counting("container"))"
      ]
      return item
    }
  }
}
