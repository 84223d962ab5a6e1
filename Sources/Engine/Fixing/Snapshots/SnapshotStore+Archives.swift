import Collecting
import Essentials
import Platform

/// Snapshots of one folder that the user keeps as a plain archive in the current folder.
extension SnapshotStore {
  /// The commands of the script for such an archive.
  package enum Transfer: String {
    case save, load
  }

  /// Writes or unpacks an archive, and returns the message of a failure; signals have to be held.
  package func transfer(
    _ direction: Transfer, _ archive: String, of snapshot: Snapshot, progress: (String) -> Void
  ) -> String? {
    // A later run has the same name, and so finds the lock and the containers of a killed one.
    let identity: String = snapshot.title
    let current: String = FolderProject.resolved(".")
    let folder = "\(current)/.logtriage-\(identity)"
    defer {
      let isLocked = (try? FileMetadata(path: "\(folder)/lock", followsLinks: false)) != nil
      if !isLocked { try? FileManager.default.removeItem(atPath: folder) }
    }
    do {
      try write(snapshot, identity: identity, to: folder)
      return try runScript(
        [direction.rawValue, "\(current)/\(archive)"], in: folder, progress: progress)
    } catch {
      return "\(folder) cannot be written: \(error.reason)"
    }
  }
}

extension Snapshot {
  /// The snapshot of one folder of a container; `name` is plain, and the same in each run.
  ///
  /// The script removes all containers with the label `logtriage.snapshot=NAME` when it ends.
  package init(ofFolder path: String, _ kind: Part.Kind, in container: String, name: String) {
    self.init(
      project: "", title: name, members: [Member(container: container, service: nil)],
      parts: [Part(kind: kind, source: "", container: container, destination: path)])
  }
}
