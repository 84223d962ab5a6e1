import BuiltInPatterns
import Docker

/// A path whose owner and mode keep a service's user from reading or writing it.
///
/// Only mode bits count: files further down, access control lists and SELinux are not seen.
struct StorageMismatch: Sendable {
  enum Kind: Sendable {
    /// Most programs never write to their mounted code, so these need a log line about the mount.
    case unwritableMount, unreadableMount
    /// The product cannot work unless its workers write there, whether or not a log says so.
    case unwritableData
  }

  let kind: Kind
  let path: String
  let container: ContainerInspection
  let user: ProcessUser
  let status: FileStatus

  var service: String { container.service }

  static func all(in stack: Stack) -> [StorageMismatch] {
    stack.engine.checked.flatMap { mounts(of: $0, $1) + dataFolders(of: $0, $1) }
  }

  private static func mounts(of container: ContainerInspection, _ check: ContainerCheck) -> [Self] {
    guard let user = check.user else { return [] }
    return container.mounts.compactMap { mount in
      guard let status = check.paths[mount.destination]?.status else { return nil }
      let isReadable = status.isReadable(by: user)
      let isForWriting = mount.isWritable && (status.isFolder || isReadable)
      guard isForWriting ? !status.isWritable(by: user) : !isReadable else { return nil }
      return StorageMismatch(
        kind: isForWriting ? .unwritableMount : .unreadableMount, path: mount.destination,
        container: container, user: user, status: status)
    }
  }

  private static func dataFolders(of container: ContainerInspection, _ check: ContainerCheck)
    -> [Self]
  {
    ImageCatalog.builtIn.folders(ofImage: container.ownImage).filter(\.isWritten).compactMap {
      folder in
      guard let user = check.writer(of: folder, in: container),
        container.mount(holding: folder.path)?.isWritable == true,
        let observed = check.paths[folder.path], let status = observed.status,
        observed.isProvenClosed(to: user)
      else { return nil }
      return StorageMismatch(
        kind: .unwritableData, path: folder.path, container: container, user: user, status: status)
    }
  }
}

extension ContainerCheck {
  /// The user of all workers, or of those among them that the product is known to switch to.
  fileprivate func writer(of folder: DataFolder, in container: ContainerInspection) -> ProcessUser?
  {
    guard let workers else { return nil }
    // A supervisor has helpers that run as root.
    let expected: String? = container.variable("PUID") ?? folder.owner
    return workers.count == 1 ? workers[0] : workers.first { "\($0.uid)" == expected }
  }
}

extension PathCheck {
  /// Whether a user can write neither to the folder nor to any entry of it.
  ///
  /// An access control list shows as the group's bits, so a folder that its group may write to is
  /// never proven closed.
  fileprivate func isProvenClosed(to user: ProcessUser) -> Bool {
    guard let status, status.isFolder, let entries else { return false }
    return ([status] + entries).allSatisfy { !$0.isWritable(by: user) && $0.mode & 0o020 == 0 }
  }
}
