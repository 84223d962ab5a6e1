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

    package init(project: String, folder: String, files: [File], commands: [String]) {
      self.project = project
      self.folder = folder
      self.files = files
      self.commands = commands
    }
  }

  private let folder: String?

  package init(_ environment: [String: String]) {
    let state = environment["XDG_STATE_HOME"].flatMap { $0.hasPrefix("/") ? $0 : nil }
    folder = (state ?? environment["HOME"].map { $0 + "/.local/state" }).map {
      $0 + "/logtriage/undo"
    }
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
    for path in names.sorted(by: >).map({ "\(folder ?? "")/\($0)" }) {
      guard let json = Self.contents(path),
        let entry = try? JSONDecoder().decode(Entry.self, from: json),
        entry.folder == resolvedTarget || entry.project == target
      else { continue }
      if let file = entry.files.first(where: {
        ![$0.after, $0.before].contains(Self.contents($0.path))
      }) {
        throw FixFailure(
          reason:
            "\(file.path) has changed since the fix; its old text is in \(path), as base64")
      }
      guard restore(entry, at: path) else {
        throw FixFailure(reason: "the files cannot be written")
      }
      return entry.files.map { "restored \($0.path)" }
        + ["The containers still run with the edit. To take it back there too:"]
        + entry.commands.map { "  " + $0 }
    }
    throw FixFailure(reason: "no edit of \(target == "." ? "this folder" : target) is left to undo")
  }

  package static func contents(_ path: String) -> Data? {
    FileManager.default.contents(atPath: path)
  }

  /// Writes in place: a file that is mounted alone keeps its inode, owner and mode.
  private static func overwrite(_ path: String, with data: Data) -> Bool {
    (try? data.write(to: URL(filePath: path))) != nil
  }
}
