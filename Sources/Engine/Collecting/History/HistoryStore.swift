import Basics
import Essentials
import Findings
import Health
import Intake
import Live
import Platform
import Redaction

/// The private folder of one project's history: an index, and one file for each container's log.
///
/// A writer holds a lock, and replaces each file as a whole.
struct HistoryStore {
  /// Version 1 had one file for each project, with finished incidents.
  struct FirstVersion: Decodable {
    let owner: HistoryIndex.Owner
    let incidents: [IncidentRecord]
    let events: [String: [String]]
  }

  private let owner: HistoryIndex.Owner
  private let root: String
  private let folder: String
  private let firstVersionPath: String

  static let indexName: String = "index.json"
  static let damagedSuffix: String = ".damaged"
  static let maxFileBytes: Int = 4 << 20
  private static let maxProjects = 64
  /// The longest wait for another writer, and the pause between two attempts.
  private static let lockWait: (limit: Duration, pause: Double) = (.seconds(5), 0.01)

  /// Nil if nothing is to be remembered.
  init?(of owner: HistoryIndex.Owner, _ environment: [String: String]) {
    guard MemoryStore.active(environment) != nil, let state = StateFolder.path(environment) else {
      return nil
    }
    // One folder may be deployed to several engines.
    let identity = [owner.name, owner.folder ?? "", EngineLocation.identity(environment)]
    let hash = String(FNV.hash(identity.joined(separator: "\n").utf8), radix: 16)
    self.owner = owner
    root = state + "/history"
    folder = "\(root)/\(hash)-\(SupportBundle.fileName(owner.name))"
    firstVersionPath = "\(root)/\(hash).json"
  }

  private var indexPath: String { "\(folder)/\(Self.indexName)" }

  private func path(ofLog id: String) -> String {
    "\(folder)/log-\(SupportBundle.fileName(id)).json"
  }

  // MARK: Reading

  /// The index, which is empty without a file; nil for one of a later version, which stays as it is.
  func index() -> HistoryIndex? {
    if let former: FirstVersion = read(firstVersionPath) { convert(former) }
    return storedIndex()
  }

  private func storedIndex() -> HistoryIndex? {
    struct Head: Decodable { let schema: String }
    let head: Head? = StateFile(indexPath, maxBytes: Self.maxFileBytes).value()
    guard head?.schema ?? StackHistory.schema == StackHistory.schema else { return nil }
    return read(indexPath) ?? HistoryIndex(owner: owner)
  }

  func log(_ id: String) -> KeptLog? {
    let log: KeptLog? = read(path(ofLog: id))
    return log?.isPlausible == true ? log : nil
  }

  /// The files that were set aside.
  var damagedPaths: [String] {
    StateFolder.paths(in: folder).filter { path in path.hasSuffix(Self.damagedSuffix) }
  }

  /// Reads a file, and sets a damaged one aside.
  private func read<Value: Decodable>(_ path: String) -> Value? {
    guard FileManager.default.isReadableFile(atPath: path) else { return nil }
    if let value: Value = StateFile(path, maxBytes: Self.maxFileBytes).value() { return value }
    let aside = "\(folder)/\(path.lastPathPart ?? "")\(Self.damagedSuffix)"
    try? FileSystem.makeFolders(folder)
    if FileSystem.kind(of: path) != nil { try? FileManager.default.removeItem(atPath: aside) }
    try? FileManager.default.moveItem(atPath: path, toPath: aside)
    return nil
  }

  private func convert(_ former: FirstVersion) {
    let history = StackHistory(former.incidents)
    let files = history.logs.compactMap { log in LogFile(log) { json in json } }
    let now = history.sightings.map(\.last).max() ?? .systemTime
    let isStored = update(adding: files, now: now) { index in
      index.sightings += history.sightings.filter { seen in !index.sightings.contains(seen) }
      index.endings += history.endings.filter { ending in !index.endings.contains(ending) }
      index.events.merge(former.events) { own, _ in own }
    }
    if isStored { try? FileManager.default.removeItem(atPath: firstVersionPath) }
  }

  // MARK: Writing

  /// A log as it is written.
  struct LogFile {
    let entry: HistoryIndex.Entry
    let bytes: [UInt8]

    /// Its lines are cited under `history/`, since the same number is another line in a later log.
    init?(_ log: KeptLog, redactedBy redact: ([UInt8]) -> [UInt8]) {
      let encoder = JSONEncoder()
      encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
      guard let data = try? encoder.encode(log) else { return nil }
      let json = redact(Array(data))
      let present: StaticString = #""source":"logs/"#
      let kept = #""source":"history/\#(SupportBundle.fileName(String(log.id.prefix(12))))/"#
      let starts = json.indices.filter { index in
        json[index] == UInt8(ascii: "\"") && json.has(present, at: index)
      }
      bytes = json.replacing(
        ranges: starts.map { start in (start..<start + present.utf8CodeUnitCount, kept) })
      entry = HistoryIndex.Entry(
        id: log.id, service: log.service, start: log.start, seen: log.seen, bytes: bytes.count,
        hasTrouble: log.activity.lastTrouble != nil || log.container?.phase != .running)
    }
  }

  /// Stores some logs and changes the index; returns whether the files have the result.
  ///
  /// `change` may be called twice.
  func update(adding files: [LogFile] = [], now: Timestamp, _ change: (inout HistoryIndex) -> Void)
    -> Bool
  {
    guard let seen = storedIndex() else { return false }
    var trial = seen
    change(&trial)
    trial.makeRoom(at: now)
    guard trial != seen || !files.isEmpty else { return true }
    // Another writer may have changed the files before this one has the lock.
    guard let lock = lock(), var index = storedIndex() else { return false }
    defer { withExtendedLifetime(lock) {} }
    for file in files {
      let known = index.logs.first { entry in entry.id == file.entry.id }
      guard known?.seen ?? file.entry.seen <= file.entry.seen else { continue }
      guard (try? StateFile(path(ofLog: file.entry.id)).write(file.bytes)) != nil else {
        return false
      }
      index.logs = index.logs.filter { entry in entry != known } + [file.entry]
    }
    change(&index)
    index.makeRoom(at: now)
    guard write(index) else { return false }
    removeFiles(besides: index)
    removeOldProjects()
    return true
  }

  private func lock() -> FileDescriptor? {
    let deadline = ContinuousClock.now + Self.lockWait.limit
    do {
      try FileSystem.makeFolders(root)
      try FileManager.default.setAttributes([.posixPermissions: 0o700], ofItemAtPath: root)
      while .now < deadline {
        if let lock = try FileSystem.lock(root + "/writer.lock") { return lock }
        Poller.sleep(seconds: Self.lockWait.pause)
      }
    } catch {
      return nil
    }
    return nil
  }

  /// Writes an index; where it is too large, the older half of the events and then of the sightings goes.
  private func write(_ whole: HistoryIndex) -> Bool {
    var index = whole
    while let data = try? JSONEncoder().encode(index) {
      if data.count <= Self.maxFileBytes { return (try? StateFile(indexPath).write(data)) != nil }
      if !index.events.isEmpty {
        index.events = index.events.filter { _, lines in lines.count > 1 }.mapValues { lines in
          lines.suffix(lines.count / 2)
        }
      } else if !index.sightings.isEmpty {
        index.sightings = index.sightings.suffix(index.sightings.count / 2)
      } else {
        break
      }
    }
    return false
  }

  /// Under the lock, every draft is that of a killed writer.
  private func removeFiles(besides index: HistoryIndex) {
    let logs = index.logs.map { entry in path(ofLog: entry.id) }
    let kept = Set(logs + [indexPath] + damagedPaths.filter(Self.isRecent))
    for path in StateFolder.paths(in: folder) where !kept.contains(path) {
      try? FileManager.default.removeItem(atPath: path)
    }
  }

  private func removeOldProjects() {
    let projects = StateFolder.paths(in: root).filter { path in !path.hasSuffix(".lock") }
    let newestFirst = projects.filter(Self.isRecent).sorted { left, right in
      Self.modified(left) > Self.modified(right)
    }
    for path in Set(projects).subtracting(newestFirst.prefix(Self.maxProjects)) {
      try? FileManager.default.removeItem(atPath: path)
    }
  }

  private static func modified(_ path: String) -> Double {
    (try? FileMetadata(path: path))?.modified ?? 0
  }

  private static func isRecent(_ path: String) -> Bool {
    Date().timeIntervalSince1970 - modified(path) <= HistoryIndex.maxSeconds
  }
}
