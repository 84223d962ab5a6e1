import Collecting
import Diagnosis
import Docker
import Findings
import Platform
import Remedies

/// The files on the tmpfs mounts of a container, which neither `docker diff` nor `docker cp` sees.
enum MemoryFiles {
  private static let maxEntries = 256

  /// The obstacle to a stop; `root` is the container's root folder, where this user can read it.
  static func obstacle(in container: ContainerInspection, root: String?) -> Remedy.Obstacle? {
    // A crash loop empties a tmpfs anyway.
    let uptime = container.state.started.map(Timestamp.systemTime.seconds) ?? 0
    guard container.restartCount == 0 || Int(uptime) >= FixDiagnosis.steadySeconds else {
      return nil
    }
    var waiting =
      container.tmpfsPaths + container.mounts.filter { $0.type == "tmpfs" }.map(\.destination)
    var seen = 0
    while let path = waiting.popLast() {
      guard !ContainerChanges.isDisposable(path), !ContainerChanges.isLog(path) else { continue }
      seen += 1
      if let root, seen < maxEntries,
        let file = try? FileMetadata(path: root + path, followsLinks: false)
      {
        if file.kind != .folder, file.kind != .file || file.size == 0 { continue }
        if let names = try? FileSystem.names(in: root + path, limit: maxEntries),
          names.count < maxEntries
        {
          waiting += names.sorted().map { "\(path)/\($0)" }
          continue
        }
      }
      let warning = "\(container.name) has \(path) on a tmpfs; a restart deletes any data there."
      return Remedy.Obstacle(.unsavedData, service: container.service, warning, isDestructive: true)
    }
    return nil
  }
}
