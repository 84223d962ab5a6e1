import Basics
import Docker
import Findings
import Platform

/// The kernel's table of a container's mounts, which every user may read.
///
/// A bind mount holds on to a file, not to its name. When an editor saves a new file under that name,
/// the container keeps the former one until its next start. `docker cp` cannot show this, since it
/// mounts the name anew.
struct MountTable {
  private let folder: String
  /// For each mount point, the present path of the mounted file within its file system.
  private var mounted: [String: String] = [:]

  /// Reads the table of the process with this folder in /proc.
  init(of folder: String) {
    self.folder = folder
    for line in (HostFiles.text(folder + "/mountinfo") ?? "").split(separator: "\n") {
      let columns = line.split(separator: " ").map { String($0).replacing("\\040", with: " ") }
      if columns.count > 4 { mounted[columns[4]] = columns[3] }
    }
  }

  /// When the file was saved that now has a mount's name; nil if the container has that file.
  func timeOfReplacement(of mount: ContainerMount) -> Timestamp? {
    guard mount.type == "bind", let path = mounted[mount.destination],
      let source = FileSystem.resolved(mount.source), let name = source.lastPathPart,
      let modified = try? FileMetadata(path: source).modified
    else { return nil }
    // Some editors keep the former file as a backup, such as `nginx.conf~`.
    let mountedName = path.lastPathPart ?? ""
    let isBackup = ["~", "."].contains { mountedName.hasPrefix(name + $0) }
    guard path.hasSuffix("//deleted") || isBackup, !hasSameText(as: source, at: mount.destination)
    else { return nil }
    return Int64(exactly: (modified * 1e9).rounded()).map { Timestamp(nanoseconds: $0) }
  }

  /// False also where the container's file cannot be read, which mostly needs root.
  private func hasSameText(as source: String, at destination: String) -> Bool {
    guard HostFiles.hasNoLinks(destination, below: folder + "/root"),
      FileSystem.kind(of: source) == .file, let text = HostFiles.text(source)
    else { return false }
    return HostFiles.text(folder + "/root" + destination) == text
  }
}
