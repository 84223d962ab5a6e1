import CLibrary

/// The user for whom root runs the program, by `sudo` or with that user's home folder.
///
/// A file of root's in that user's folders would make the next run without `sudo` fail. So whatever
/// is created in a folder of this user is handed over. Folders of other users get nothing, since
/// the files may hold secrets.
struct InvokingUser: Sendable {
  let id: UInt32

  /// Nil unless root runs the program for somebody else.
  static let current: InvokingUser? =
    geteuid() == 0 ? InvokingUser { getenv($0).map { String(cString: $0) } } : nil

  init?(variable: (String) -> String?) {
    let ofSudo = variable("SUDO_UID").flatMap { UInt32($0) }
    let ofHome = variable("HOME").flatMap { try? FileMetadata(path: $0).owner }
    guard let id = ofSudo ?? ofHome, id != 0 else { return nil }
    self.id = id
  }

  /// Hands over the file or folder that root has just opened at a path, if the user owns its folder.
  func receive(_ file: FileDescriptor, at path: String) {
    let folder = path.lastIndex(of: "/").map { String(path[...$0]) } ?? "."
    guard let parent = try? FileMetadata(path: folder), parent.owner == id else { return }
    _ = fchown(file.number, id, parent.group)
  }
}
