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
  private static let maxScriptBytes = 16 << 20
  /// The name of a folder that only exists during a check.
  private static let checkPrefix = ".check-"
  /// The script writes these when a snapshot is whole, and while a restore is under way.
  private static let (manifest, restoreMark) = ("manifest", "restoring")

  package init(_ environment: [String: String]) {
    root = StateFolder.path(environment).map { path in path + "/snapshots" }
    self.environment = environment
  }

  private static func newIdentity() -> String { UUID().uuidString.prefix(8).lowercased() }

  /// Measures the parts of a snapshot, and finds out whether a restore could replace them.
  package func check(_ snapshot: Snapshot) -> SnapshotCheck {
    let identity = Self.newIdentity()
    guard let folder = root.map({ root in "\(root)/\(Self.checkPrefix)\(identity)" }) else {
      return SnapshotCheck("", failure: "HOME is not set")
    }
    defer { try? FileManager.default.removeItem(atPath: folder) }
    do {
      var output = ""
      try write(snapshot, identity: identity, to: folder)
      let failure = try runScript(["check"], in: folder) { text in output += text }
      return SnapshotCheck(output, failure: failure)
    } catch {
      return SnapshotCheck("", failure: "\(folder) cannot be written: \(error.reason)")
    }
  }

  /// Takes a snapshot, and passes on the lines of its progress; signals have to be held meanwhile.
  package func take(_ snapshot: Snapshot, progress: (String) -> Void) -> Result {
    let identity = Self.newIdentity()
    let name = [snapshot.project, snapshot.title, Phrase.day(.systemTime), identity]
      .map { word in word.filter { $0.isAlphanumeric(or: "._-") }.prefix(60) }
    guard let folder = root.map({ root in "\(root)/\(name.joined(separator: "-"))" }) else {
      return Result(failure: "HOME is not set")
    }
    let failure: String?
    do {
      try write(snapshot, identity: identity, to: folder)
      failure = try runScript(["take"], in: folder, progress: progress)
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

  func write(_ snapshot: Snapshot, identity: String, to folder: String) throws(SystemError) {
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
    for (name, text) in snapshot.notes {
      try NewFile.write(text.utf8, to: "\(folder)/\(name)", isPrivate: true)
    }
    let engine = DockerProgram(environment: environment).name
    try NewFile.write(
      snapshot.script(engine: engine, identity: identity).utf8, to: "\(folder)/\(Self.scriptName)",
      isPrivate: true)
  }

  /// Returns the message of its failure.
  func runScript(_ words: [String], in folder: String, progress: (String) -> Void)
    throws(SystemError)
    -> String?
  {
    let child = try ChildProcess(
      ["sh", "\(folder)/\(Self.scriptName)"] + words, environment: environment, errors: .kept)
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
    let isWhole = [manifest, scriptName].allSatisfy {
      FileSystem.kind(of: "\(folder)/\($0)") != nil
    }
    return isWhole ? ShellWord.line(["sh", "\(folder)/\(scriptName)"]) : nil
  }

  /// Gives the scripts of earlier releases today's restore, unless one is under way.
  package func updateScripts() {
    for copies in folders.map(Self.copies) where !copies.contains(where: Self.isRestoring) {
      for path in copies.map({ folder in "\(folder)/\(Self.scriptName)" }) {
        guard let file = try? FileDescriptor(reading: path, isBlocking: false),
          let bytes = try? file.contents(limit: Self.maxScriptBytes),
          let script = SnapshotScript.updated(String(decoding: bytes, as: UTF8.self))
        else { continue }
        try? NewFile.write(script.utf8, to: path, isPrivate: true)
      }
    }
  }

  /// The script of a restore that has left a project with half of its files.
  package func interruptedScript(in project: String) -> String? {
    let own = folders.filter { folder in Self.owners(of: folder).first == project }
    let folder = own.flatMap(Self.copies).first { folder in
      Self.isRestoring(folder) && Self.restoreCommand(in: folder) != nil
    }
    return folder.map { folder in "\(folder)/\(Self.scriptName)" }
  }

  /// Says how to finish a restore that has left a project with half of its files.
  func unfinishedRestore(in project: String) -> String? {
    interruptedScript(in: project).flatMap { script in ShellWord.line(["sh", script]) }
      .map { command in
        "The restore of a snapshot is unfinished. Start no container before you have run: \(command)"
      }
  }

  /// The snapshots, for `logtriage memory`.
  var items: [StateItem] {
    folders.map { folder in
      let copies = Self.copies(in: folder)
      let bytes = copies.flatMap(StateFolder.paths).compactMap { path in
        try? FileMetadata(path: path, followsLinks: false).size
      }
      let commands = copies.compactMap(Self.restoreCommand)
      let kind = commands.isEmpty ? "an unfinished snapshot" : "the snapshot"
      var item = StateItem(
        "\(kind) \(folder.lastPathPart ?? "") (\(Self.size(bytes.reduce(0, +) >> 10)))",
        paths: [folder], owners: Set(Self.owners(of: folder)))
      item.details = commands
      item.retention =
        copies.contains(where: Self.isRestoring)
        ? .kept(until: "its interrupted restore is finished") : .onlyCopy
      return item
    }
  }

  private var folders: [String] {
    (root.map(StateFolder.paths) ?? []).filter { path in
      StateFolder.isFolder(path) && path.lastPathPart?.hasPrefix(Self.checkPrefix) == false
    }
  }

  /// A snapshot's folder, and those of the data that its restores have replaced.
  private static func copies(in folder: String) -> [String] {
    [folder] + StateFolder.paths(in: folder).filter(StateFolder.isFolder).flatMap(copies)
  }

  /// The name of its project, and then the folder.
  private static func owners(of folder: String) -> [String] {
    StateFile("\(folder)/\(FixJournal.ownerFile)").value() ?? []
  }

  private static func isRestoring(_ folder: String) -> Bool {
    FileSystem.kind(of: "\(folder)/\(restoreMark)") != nil
  }

  static func size(_ kilobytes: Int) -> String { Phrase.number((kilobytes + 1023) >> 10) + " MB" }
}
