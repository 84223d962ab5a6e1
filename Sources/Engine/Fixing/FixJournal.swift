import Collecting
import Basics
import Live
import Platform

#if canImport(FoundationEssentials)
package import FoundationEssentials
#else
package import Foundation
#endif

/// The backups that `fix --apply` keeps of the files that it edits.
///
/// They lie outside of the project, where no commit and no mount picks up their secrets.
package struct FixJournal {
  /// One application of `fix`.
  package struct Entry: Codable {
    package struct File: Codable {
      /// Absolute.
      package var path: String
      package var before: Data
      package var after: Data

      package init(path: String, before: Data, after: Data) {
        self.path = path
        self.before = before
        self.after = after
      }
    }

    package var project: String
    package var folder: String
    package var files: [File]
    /// The commands that brought the edits into effect.
    var commands: [String]
    /// The same for all repairs of one command; older entries have none.
    package var session: String?

    /// Whether an edit may name another image, whose program may have converted the data.
    package var changesImage: Bool?

    package init(project: String, folder: String, files: [File], commands: [String]) {
      self.project = project
      self.folder = folder
      self.files = files
      self.commands = commands
    }
  }

  private let folder: String?

  package static let imageDanger: String =
    "DANGER: The earlier image may refuse or damage data that the present one wrote.\n"
    + "Back up the volumes before you go back to it."

  package init(_ environment: [String: String]) {
    folder = StateFolder.path(environment).map { $0 + "/undo" }
  }

  /// Saves the copies, then edits the files; where one cannot be written, all are restored.
  ///
  /// - Returns: The path of the copies.
  package func write(_ entry: Entry) throws(FixFailure) -> String {
    guard let folder else { throw FixFailure(reason: "HOME is not set, so no copy can be kept") }
    let path = "\(folder)/\(Int64(Date().timeIntervalSince1970 * 1e6)).json"
    do {
      try FileSystem.makeFolders(folder)
      try NewFile.write(JSONEncoder().encode(entry), to: path, isPrivate: true)
    } catch {
      throw FixFailure(reason: "no copy can be kept in \(folder); nothing was changed")
    }
    for file in entry.files where !Self.overwrite(file.path, with: file.after) {
      let state = restore(entry, at: path) ? "nothing was changed" : "the copies are in \(path)"
      throw FixFailure(reason: "\(file.path) cannot be written; \(state)")
    }
    return path
  }

  /// Makes a private folder for the files that one command saves from containers.
  package func savedFolder(of session: String) -> String? {
    guard let path = folder.map({ "\($0)/\(session.prefix(8).lowercased())" }) else { return nil }
    let made: Void? = try? FileManager.default.createDirectory(
      atPath: path, withIntermediateDirectories: true, attributes: [.posixPermissions: 0o700])
    return made.map { path }
  }

  /// Writes the old texts back, and deletes the copies if that worked.
  package func restore(_ entry: Entry, at path: String) -> Bool {
    let failed = entry.files.filter {
      Self.contents($0.path) != $0.before && !Self.overwrite($0.path, with: $0.before)
    }
    if failed.isEmpty { try? FileManager.default.removeItem(atPath: path) }
    return failed.isEmpty
  }

  /// Restores the files of the last application to a folder or project, and returns what to print.
  package func undo(_ target: String) throws(FixFailure) -> [String] {
    let resolvedTarget = FolderProject.resolved(target)
    let names = folder.flatMap { try? FileManager.default.contentsOfDirectory(atPath: $0) } ?? []
    let all = names.sorted(by: >).compactMap { name -> (entry: Entry, path: String)? in
      let path = "\(folder ?? "")/\(name)"
      return Self.contents(path).flatMap { try? JSONDecoder().decode(Entry.self, from: $0) }.map {
        ($0, path)
      }
    }.filter { $0.entry.folder == resolvedTarget || $0.entry.project == target }
    guard let last = all.first else {
      throw FixFailure(
        reason: "no edit of \(target == "." ? "this folder" : target) is left to undo")
    }
    let undone = last.entry.session.map { id in all.filter { $0.entry.session == id } } ?? [last]
    // All files are compared before the first is written.
    var texts: [String: Data] = [:]
    for (entry, path) in undone {
      for file in entry.files {
        guard [file.after, file.before].contains(texts[file.path] ?? Self.contents(file.path))
        else {
          throw FixFailure(
            reason: "\(file.path) has changed since the fix; its old text is in \(path), as base64")
        }
        texts[file.path] = file.before
      }
    }
    guard undone.allSatisfy({ restore($0.entry, at: $0.path) }) else {
      throw FixFailure(reason: "the files cannot be written")
    }
    let danger = undone.contains { $0.entry.changesImage == true } ? [Self.imageDanger] : []
    let commands = undone.flatMap(\.entry.commands).distinct().map { "  " + $0 }
    let heading = "The containers still run with the edit. To take it back there too:"
    return texts.keys.sorted().map { "restored \($0)" } + danger
      + (commands.isEmpty ? [] : [heading] + commands)
  }

  package static func contents(_ path: String) -> Data? {
    FileManager.default.contents(atPath: path)
  }

  /// Writes in place: a file that is mounted alone keeps its inode, owner and mode.
  private static func overwrite(_ path: String, with data: Data) -> Bool {
    (try? data.write(to: URL(filePath: path))) != nil
  }
}
