package import Essentials
import Basics
import Collecting
import Platform

/// The record of all repairs, and the only writer of the user's files.
///
/// The records lie outside of the project, where no commit and no mount picks up their secrets.
package struct FixJournal {
  /// One attempt at a repair.
  package struct Entry: Codable {
    package struct File: Codable {
      /// Absolute.
      package var path: String
      /// Nil for a file that the edit creates.
      package var before: Data?
      /// Nil for a file that is removed again.
      package var after: Data?
      /// The folders that a new file needs, the innermost first.
      var newFolders: [String]?
      /// The permissions of a file that is renamed.
      var mode: UInt16?

      package init(path: String, before: [UInt8]?, after: [UInt8]?) {
        self.path = path
        self.before = before.map { bytes in Data(bytes) }
        self.after = after.map { bytes in Data(bytes) }
        if before == nil { newFolders = Self.missingFolders(above: path) }
      }
    }

    /// A service that the commands restart or recreate, with what a review has to know of it.
    struct Target: Codable {
      var service: String
      var isRecreated: Bool
      var providers: [String]
      var dataFolder: String?
    }

    var project: String
    var folder: String
    var files: [File]
    /// The commands that bring the files into effect.
    var commands: [String] = []
    /// What the attempt does, without secrets.
    var title: String?
    /// The same for all entries that `--undo` restores together.
    var session: String?
    /// Whether an edit may name another image, whose program may have converted the data.
    var changesImage: Bool?
    /// Whether the old settings would split a cluster again, or lose data that was moved.
    var isFinal: Bool?
    var targets: [Target]?
    /// The images that ran before a build, and the commands that do with them in place of one.
    var images: [KeptImage]?
    var commandsWithoutBuild: [String]?
    /// When each file was saved before an edit that is built, in seconds since 1970.
    var savedTimes: [String: Double]?
  }

  /// A stored entry; its name has its time, and says whether the attempt has ended.
  struct Record {
    var entry: Entry
    var path: String

    var isOpen: Bool { path.hasSuffix(FixJournal.openSuffix) }
  }

  let folder: String?
  let environment: [String: String]
  var images: any ImageKeeping
  var overwrite: (String, [UInt8]) throws -> Void = FileSystem.overwrite

  static let openSuffix: String = ".open.json"
  static let ownerFile: String = ".project"
  static let imageDanger: String =
    "DANGER: The earlier image may refuse or damage data that the present one wrote. "
    + "Back up the volumes before you go back to it."

  package init(_ environment: [String: String]) {
    folder = StateFolder.path(environment).map { $0 + "/undo" }
    self.environment = environment
    images = ImageTags(environment)
  }

  /// Records and makes edits that no further step follows; it changes all files or none.
  package func edit(_ files: [Entry.File], in folder: String, isFinal: Bool = false)
    throws(FixFailure)
  {
    let record = try begin(
      Entry(project: folder, folder: folder, files: files, isFinal: isFinal))
    do {
      try write(files)
    } catch {
      if files.allSatisfy({ Self.contents($0.path) == $0.before }) { discard(record) }
      throw error
    }
    finish(record)
  }

  // MARK: Records

  /// Stores an entry as unfinished; a repair without edits goes on even if the disk is full.
  func begin(_ entry: Entry) throws(FixFailure) -> Record {
    if let folder {
      let path = "\(folder)/\(Int64(Date().timeIntervalSince1970 * 1e6))\(Self.openSuffix)"
      try? FileSystem.makeFolders(folder)
      if (try? NewFile.write(JSONEncoder().encode(entry), to: path, isPrivate: true)) != nil {
        return Record(entry: entry, path: path)
      }
    }
    guard !entry.files.isEmpty else { return Record(entry: entry, path: "") }
    let problem =
      folder.map { "the backup for --undo cannot be written to \($0)" } ?? "HOME is not set"
    throw FixFailure(reason: "\(problem); set XDG_STATE_HOME to a folder with free space")
  }

  /// Changes a record; if it cannot be stored, this run still has the change.
  func update(_ record: inout Record, _ change: (inout Entry) -> Void) {
    change(&record.entry)
    guard !record.path.isEmpty else { return }
    try? NewFile.write(JSONEncoder().encode(record.entry), to: record.path, isPrivate: true)
  }

  /// Deletes a record, and the tags of its images.
  func remove(_ record: Record) {
    for image in record.entry.images ?? [] { images.release(image) }
    try? FileManager.default.removeItem(atPath: record.path)
  }

  /// Marks an attempt as ended, by a rename, which needs no free space.
  func finish(_ record: Record) {
    guard record.isOpen else { return }
    try? FileManager.default.moveItem(
      atPath: record.path, toPath: record.path.dropLast(Self.openSuffix.count) + ".json")
  }

  /// Ends an attempt that left no edit; its entry keeps `--undo` from taking an earlier repair.
  func discard(_ record: Record) {
    var entry = record.entry
    (entry.files, entry.commands, entry.changesImage) = ([], [], nil)
    entry.images = nil
    if let empty = try? begin(entry) { finish(empty) }
    remove(record)
  }

  /// The records of a folder or project, or of all, the newest first.
  func records(of target: String?, suffix: String = ".json") -> [Record] {
    guard let folder, let names = try? FileSystem.names(in: folder) else { return [] }
    let resolved = target.map(FolderProject.resolved)
    return names.filter { $0.hasSuffix(suffix) }.sorted(by: >).compactMap { name in
      let path = "\(folder)/\(name)"
      let entry = Self.contents(path).flatMap(Entry.init(stored:))
      guard let entry, target == nil || entry.folder == resolved || entry.project == target else {
        return nil
      }
      return Record(entry: entry, path: path)
    }
  }

  private static let lockAttempts = (count: 20, pause: 0.05)

  /// Keeps other repairs out of a project's folder while the result is retained.
  func lock(_ project: String) throws(FixFailure) -> FileDescriptor? {
    guard let folder else { return nil }
    do {
      try FileSystem.makeFolders(folder)
      let name = String(FNV.hash(project.utf8), radix: 16)
      // A child that is just being started still shares the lock of a repair that has ended.
      for _ in 0..<Self.lockAttempts.count {
        if let lock = try FileSystem.lock("\(folder)/\(name).lock") { return lock }
        Poller.sleep(seconds: Self.lockAttempts.pause)
      }
    } catch {
      // `begin` reports a folder that cannot be written.
      return nil
    }
    throw FixFailure(
      reason: "another repair is running in \(project); wait until it finishes", kind: .notApplied)
  }

  /// Makes a private folder for the files that one command saves.
  func savedFolder(of session: String, project: String) -> String? {
    guard let path = savedPath(of: session) else { return nil }
    let made: Void? = try? FileSystem.makeFolders(path, isPrivate: true)
    // The folder outlasts the records, so it names its project itself.
    try? StateFile("\(path)/\(Self.ownerFile)").write(json: project)
    return made.map { path }
  }

  func savedPath(of session: String) -> String? {
    folder.map { "\($0)/\(session.prefix(8).lowercased())" }
  }

  // MARK: The user's files

  /// Fails unless each file has the text for which its edit was made.
  static func requireUnchanged(_ files: [Entry.File]) throws(FixFailure) {
    guard let file = files.first(where: { contents($0.path) != $0.before }) else { return }
    throw FixFailure(
      reason:
        "\(file.path) has changed since the analysis; it was not edited, so run this command again",
      kind: .notApplied)
  }

  /// Edits the files; where one cannot be written, the others are restored.
  func write(_ files: [Entry.File]) throws(FixFailure) {
    try Self.requireUnchanged(files)
    for (index, file) in files.enumerated() where file.before != file.after {
      do {
        try change(file, from: file.before, to: file.after)
      } catch {
        for earlier in files[..<index] {
          try? change(earlier, from: earlier.after, to: earlier.before)
        }
        let reason = (error as? SystemError)?.reason ?? "\(error)"
        throw FixFailure(reason: "\(file.path) cannot be written: \(reason)")
      }
    }
  }

  private func change(_ file: Entry.File, from old: Data?, to new: Data?) throws {
    guard let new else { return try file.remove() }
    guard old != nil else { return try file.create(Array(new)) }
    try overwrite(file.path, Array(new))
  }

  static func contents(_ path: String) -> Data? { FileManager.default.contents(atPath: path) }
}
