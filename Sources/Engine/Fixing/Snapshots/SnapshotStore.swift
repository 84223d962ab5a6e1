import Basics
import Collecting
import Diagnosis
import Essentials
import Findings
import Live
import Platform
import StackModel

/// The folder `snapshots` of the state folder, with one folder for each snapshot.
package struct SnapshotStore {
  /// What came of a snapshot; with both values, it is whole, but a container has not come back.
  package struct Result: Sendable {
    /// The command that restores it; nil if there is no snapshot.
    package var restoreCommand: String?
    package var failure: String?
    /// The path of the script in that command.
    package var script: String?

    package init(restoreCommand: String? = nil, failure: String? = nil) {
      (self.restoreCommand, self.failure) = (restoreCommand, failure)
    }
  }

  private let root: String?
  private let environment: [String: String]

  private static let scriptName = "restore.sh"
  /// The script writes these when a snapshot is whole, and while a restore is under way.
  private static let (manifest, restoreMark) = ("manifest", "restoring")

  package init(_ environment: [String: String]) {
    root = StateFolder.path(environment).map { path in path + "/snapshots" }
    self.environment = environment
  }

  /// Takes a snapshot, and passes on the lines of its progress; signals have to be held meanwhile.
  package func take(_ snapshot: Snapshot, progress: (String) -> Void) -> Result {
    let identity = UUID().uuidString.prefix(8).lowercased()
    let name = [snapshot.project, snapshot.title, Phrase.day(.systemTime), identity]
      .map { word in word.filter { $0.isAlphanumeric(or: "._-") }.prefix(60) }
    guard let folder = root.map({ root in "\(root)/\(name.joined(separator: "-"))" }) else {
      return Result(failure: "HOME is not set")
    }
    let failure: String?
    do {
      try write(snapshot, identity: identity, to: folder)
      failure = try runScript(in: folder, progress: progress)
    } catch {
      failure = "\(folder) cannot be written: \(error.reason)"
    }
    guard let command = Self.restoreCommand(in: folder) else {
      try? FileManager.default.removeItem(atPath: folder)
      return Result(failure: failure ?? "the path of the state folder cannot be printed")
    }
    var result = Result(restoreCommand: command, failure: failure)
    result.script = "\(folder)/\(Self.scriptName)"
    return result
  }

  private func write(_ snapshot: Snapshot, identity: String, to folder: String) throws(SystemError)
  {
    try FileSystem.makeFolders(folder, isPrivate: true)
    try StateFile("\(folder)/\(FixJournal.ownerFile)").write(
      json: [snapshot.project, snapshot.invocation?.folder].compactMap(\.self))
    if let settings = snapshot.settings {
      try NewFile.write(settings.utf8, to: "\(folder)/settings.yaml", isPrivate: true)
    }
    for (index, path) in snapshot.files.enumerated() {
      guard let text = snapshot.earlierTexts[path] else { continue }
      try NewFile.write(text.utf8, to: "\(folder)/file-\(index + 1)", isPrivate: true)
    }
    let engine = DockerProgram(environment: environment).name
    try NewFile.write(
      snapshot.script(engine: engine, identity: identity).utf8, to: "\(folder)/\(Self.scriptName)",
      isPrivate: true)
  }

  /// Returns the message of its failure.
  private func runScript(in folder: String, progress: (String) -> Void) throws(SystemError)
    -> String?
  {
    let child = try ChildProcess(
      ["sh", "\(folder)/\(Self.scriptName)", "take"], environment: environment, errors: .kept)
    var chunk = [UInt8](repeating: 0, count: 4096)
    while case let result = chunk.withUnsafeMutableBytes(child.read), result != .end {
      guard case .bytes(let count) = result else {
        ChildProcess.awaitOutput(of: [child])
        continue
      }
      progress(String(decoding: chunk[..<count], as: UTF8.self))
    }
    child.wait(timeout: .seconds(600))
    guard child.status != 0 else { return nil }
    let lines = String(decoding: child.errors, as: UTF8.self).split(separator: "\n").suffix(3)
    return lines.isEmpty ? "the copy was interrupted" : lines.joined(separator: " ")
  }

  private static func restoreCommand(in folder: String) -> String? {
    guard FileSystem.kind(of: "\(folder)/\(manifest)") != nil else { return nil }
    return ShellWord.line(["sh", "\(folder)/\(scriptName)"])
  }

  /// The snapshots, for `logtriage memory`.
  var items: [StateItem] {
    (root.map(StateFolder.paths) ?? []).filter(StateFolder.isFolder).map { folder in
      let copies = [folder] + StateFolder.paths(in: folder).filter(StateFolder.isFolder)
      let bytes = copies.flatMap(StateFolder.paths).compactMap { path in
        try? FileMetadata(path: path, followsLinks: false).size
      }
      let commands = copies.compactMap(Self.restoreCommand)
      let owners: [String] = StateFile("\(folder)/\(FixJournal.ownerFile)").value() ?? []
      let kind = commands.isEmpty ? "an unfinished snapshot" : "the snapshot"
      var item = StateItem(
        "\(kind) \(folder.lastPathPart ?? "") (\(Self.size(bytes.reduce(0, +) >> 10)))",
        paths: [folder], owners: Set(owners))
      item.details = commands
      let isRestoring = copies.contains { copy in
        FileSystem.kind(of: "\(copy)/\(Self.restoreMark)") != nil
      }
      item.retention = isRestoring ? .kept(until: "its interrupted restore is finished") : .onlyCopy
      return item
    }
  }

  static func size(_ kilobytes: Int) -> String { Phrase.number((kilobytes + 1023) >> 10) + " MB" }
}
