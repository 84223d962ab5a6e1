import CLibrary

/// The kind, size and owner of a file.
package struct FileMetadata: Sendable {
  package enum Kind: Sendable {
    case file, folder, link, pipe, socket, device
  }

  package let kind: Kind
  package let size: Int
  package let owner: UInt32
  package let group: UInt32
  /// The bits for kind and permissions.
  package let mode: UInt32
  /// When its content last changed, in seconds since 1970.
  package let modified: Double
  /// When its content, name or mode last changed, in seconds since 1970.
  package let changed: Double
  /// The device and the inode; equal for all names of one file.
  package let identity: [UInt64]

  /// Looks at a path, or at what it leads to if it is a symbolic link.
  package init(path: String, followsLinks: Bool = true) throws(SystemError) {
    try self.init { followsLinks ? stat(path, &$0) : lstat(path, &$0) }
  }

  init(_ fill: (inout stat) -> Int32) throws(SystemError) {
    var status = stat()
    try systemCall { fill(&status) }
    kind =
      switch status.st_mode & S_IFMT {
      case S_IFREG: .file
      case S_IFDIR: .folder
      case S_IFLNK: .link
      case S_IFIFO: .pipe
      case S_IFSOCK: .socket
      default: .device
      }
    size = Int(status.st_size)
    (owner, group, mode) = (status.st_uid, status.st_gid, UInt32(status.st_mode))
    #if canImport(Darwin)
    let (time, change) = (status.st_mtimespec, status.st_ctimespec)
    #else
    let (time, change) = (status.st_mtim, status.st_ctim)
    #endif
    modified = Double(time.tv_sec) + Double(time.tv_nsec) / 1e9
    changed = Double(change.tv_sec) + Double(change.tv_nsec) / 1e9
    // The device is signed on macOS.
    identity = [UInt64(truncatingIfNeeded: status.st_dev), UInt64(status.st_ino)]
  }
}
