import Basics
package import Diagnosis
import Findings
import Intake
import Platform

/// Hashes of the lines that repairs have written or removed, which are no changes of the user.
package struct OwnEdits: Sendable {
  private struct Entry: Codable {
    let line: UInt64
    let time: Timestamp
  }

  private let folder: String
  private let file: StateFile?
  private let entries: [Entry]

  private static let maxEntries = 2000

  /// Reads the edits in a project's folder; a missing or damaged list is empty.
  init(in folder: String, environment: [String: String]) {
    self.folder = FolderProject.resolved(folder)
    file = MemoryStore.active(environment)?.ownEdits
    entries = file?.value() ?? []
  }

  /// Notes the edits of a repair, but not those of a rollback, which writes the user's text.
  ///
  /// A repair does not depend on the list, so a failure to write it is not reported.
  package static func record(
    _ files: [Remedy.EditedFile], areReloaded: Bool = false, in folder: String,
    environment: [String: String]
  ) {
    let known = OwnEdits(in: folder, environment: environment)
    guard let list = known.file else { return }
    let hashes = files.flatMap { file in
      LineChange.all(from: file.before, to: file.after).flatMap { change in
        known.hashes(of: change.lines.joined(separator: [0x0A]), in: file.path, isAdded: true)
      }
        + LineChange.all(from: file.after, to: file.before).flatMap { change in
          known.hashes(of: change.lines.joined(separator: [0x0A]), in: file.path, isAdded: false)
        }
    }
    let versions = areReloaded ? files.map(\.path).compactMap(known.version) : []
    let entries = known.entries + (hashes + versions).map { Entry(line: $0, time: .systemTime) }
    try? list.write(json: Array(entries.suffix(maxEntries)))
  }

  /// Whether repairs after a time have made the whole of a change.
  func contains(_ undo: Difference.Undo, in path: String, since start: Timestamp?) -> Bool {
    let own = Set(entries.filter { $0.time >= start ?? $0.time }.map(\.line))
    // A line with a former secret is not known any more.
    let former = Difference.lines(of: undo.former).filter { !SealedText($0).hasSeals }.joined()
    let edited =
      hashes(of: undo.present.utf8, in: path, isAdded: true)
      + hashes(of: former.utf8, in: path, isAdded: false)
    return own.isSuperset(of: edited) && (!edited.isEmpty || former == undo.former)
  }

  /// Whether a repair has reloaded a file, and nobody has saved that since.
  func hasReloaded(_ path: String) -> Bool {
    !entries.isEmpty && version(of: path).map(entries.map(\.line).contains) == true
  }

  private func version(of path: String) -> UInt64? {
    let place = path.hasPrefix("/") ? path : "\(folder)/\(path)"
    return (try? FileMetadata(path: place)).map { FNV.hash("\(place)\n\($0.modified)".utf8) }
  }

  private func hashes(of text: some Sequence<UInt8>, in path: String, isAdded: Bool) -> [UInt64] {
    let place = path.hasPrefix("/") ? path : "\(folder)/\(path)"
    return Array(text).split(separator: 0x0A).map {
      FNV.hash(Array("\(place)\n\(isAdded)\n".utf8) + $0)
    }
  }
}
