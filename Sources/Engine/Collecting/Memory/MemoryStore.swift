import Essentials
import Basics
import Findings
import Live
import LogStream
import Platform
import Redaction

/// The folder of good states: one private file for each project, replaced as a whole.
package struct MemoryStore: Sendable {
  enum Reading {
    case missing, damaged, laterVersion
    case memory(ProjectMemory)
  }

  /// With any value but 0, no analysis reads or writes the store.
  package static let offVariable: String = "LOGTRIAGE_NO_REMEMBER"
  private static let maxProjects = 64
  private static let maxBytes = 16 << 20
  /// The age in seconds at which a draft is taken for that of a killed run.
  private static let draftSeconds = 60.0
  /// How a file that needs no conversion begins, since its keys are sorted.
  private static let start = Array(#"{"coversPersonalData":"#.utf8)

  package let folder: String
  let keyFile: KeyFile
  /// One folder may be deployed to several engines.
  private let engine: String

  /// Nil without a home folder.
  package init?(_ environment: [String: String]) {
    guard let state = StateFolder.path(environment) else { return nil }
    folder = state + "/good"
    keyFile = KeyFile(path: state + "/hash-key")
    engine = EngineLocation.identity(environment)
  }

  /// The store for an analysis; nil if it is switched off.
  package static func active(_ environment: [String: String]) -> MemoryStore? {
    ["", "0"].contains(environment[offVariable] ?? "") ? MemoryStore(environment) : nil
  }

  /// The file of ``OwnEdits``.
  var ownEdits: StateFile { StateFile(folder + "/own-edits") }

  func path(of memory: ProjectMemory) -> String {
    let hash = FNV.hash("\(memory.project)\n\(memory.folder)\n\(engine)".utf8)
    return "\(folder)/\(String(hash, radix: 16)).json"
  }

  /// Reads a file; one with plain secrets or personal data is converted.
  func read(_ path: String) -> Reading {
    struct Head: Decodable { var schema: String }
    guard FileSystem.kind(of: path) == .file else { return .missing }
    let data = Data((try? DescriptorSource(path: path).bytes(limit: Self.maxBytes)) ?? [])
    let memory = try? JSONDecoder().decode(ProjectMemory.self, from: data)
    let schema = memory?.schema ?? (try? JSONDecoder().decode(Head.self, from: data))?.schema ?? ""
    guard schema == ProjectMemory.schema || ProjectMemory.plainSchemas.contains(schema) else {
      return schema.hasPrefix(ProjectMemory.schemaPrefix) ? .laterVersion : .damaged
    }
    guard let memory else { return .damaged }
    return .memory(
      memory.coversPersonalData == true ? memory : memory.converted(with: keyFile.key()))
  }

  /// Returns whether the file was written; of two runs at once, the later one stays.
  func write(_ memory: ProjectMemory) -> Bool {
    guard write(memory, to: path(of: memory)) else { return false }
    for file in files(ending: ".json").dropFirst(Self.maxProjects) { remove(file.path) }
    return true
  }

  private func write(_ memory: ProjectMemory, to path: String) -> Bool {
    // Nothing could be compared with hashes whose key is not stored.
    guard memory.fingerprint == keyFile.stored?.fingerprint else { return false }
    let encoder = JSONEncoder()
    encoder.outputFormatting = .sortedKeys
    do {
      let data = try encoder.encode(memory)
      guard data.count <= Self.maxBytes else { return false }
      try StateFile(path).write(data)
      try FileManager.default.setAttributes([.posixPermissions: 0o700], ofItemAtPath: folder)
    } catch {
      return false
    }
    return true
  }

  /// Sets the time from which a file's expiry is counted.
  func noteUse(of path: String, secondsAgo: Double = 0) {
    try? FileManager.default.setAttributes(
      [.modificationDate: Date(timeIntervalSinceNow: -secondsAgo)], ofItemAtPath: path)
  }

  /// Deletes the expired states of all projects, and removes the plain secrets of the others.
  package func tidy() {
    for draft in files(ending: ".new") where draft.age > Self.draftSeconds { remove(draft.path) }
    for (path, age) in files(ending: ".json") {
      let head = try? FileDescriptor(reading: path, isBlocking: false).contents(limit: 0)
      if age > ProjectMemory.maxSeconds {
        remove(path)
      } else if let head, !head.isEmpty, !head.starts(with: Self.start) {
        rewrite(path, age: age)
      }
    }
  }

  /// Converts a file of an earlier release, and empties a damaged one, which may have secrets too.
  private func rewrite(_ path: String, age: Double) {
    switch read(path) {
    case .memory(let memory): guard write(memory, to: path) else { return }
    case .damaged: try? StateFile(path).write([])
    case .laterVersion, .missing: return
    }
    noteUse(of: path, secondsAgo: age)
  }

  /// The projects, the last seen first; the key is deleted with the last of them.
  var items: [StateItem] {
    var items = projects
    guard FileSystem.kind(of: keyFile.path) != nil else { return items }
    guard items.count == 1 else {
      return items + [StateItem("the key for the hashes of secrets", paths: [keyFile.path])]
    }
    items[0].paths.append(keyFile.path)
    return items
  }

  /// A draft may be of any of them.
  private var projects: [StateItem] {
    let drafts = files(ending: ".new").map(\.path)
    return files(ending: ".json").map { path, _ in
      guard case .memory(let memory) = read(path) else {
        return StateItem("\(path) (unreadable)", paths: [path])
      }
      var item = StateItem(
        "\(memory.project) in \(memory.folder)", paths: [path] + drafts,
        owners: [memory.project, memory.folder])
      item.details = memory.services.sorted { $0.key < $1.key }.compactMap { name, states in
        guard let last = states.last else { return nil }
        let seen = last.isProven ? "at work" : "without a fault"
        return
          "\(name): \(states.count.counting("state")); \(seen) at \(Phrase.zonedClock(last.lastSeen))"
      }
      return item
    }
  }

  private func remove(_ path: String) { try? FileManager.default.removeItem(atPath: path) }

  private func files(ending: String) -> [(path: String, age: Double)] {
    let names = (try? FileSystem.names(in: folder, limit: 4096)) ?? []
    let now = Date().timeIntervalSince1970
    let files = names.filter { $0.hasSuffix(ending) }.map { name -> (path: String, age: Double) in
      let path = "\(folder)/\(name)"
      return (path, now - ((try? FileMetadata(path: path))?.modified ?? now))
    }
    return files.sorted { $0.age < $1.age }
  }
}
