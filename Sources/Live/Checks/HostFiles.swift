import Docker

#if canImport(Glibc)
import Glibc
#elseif canImport(Musl)
import Musl
#else
import Darwin
#endif

/// The system calls behind `HostCheck`.
///
/// Each returns nil where it is refused.
enum HostFiles {
  /// The longest text that is read; a busy server's socket table takes 150 bytes a connection.
  private static let maxBytes = 16 << 20

  /// The whole text of a file, or nil.
  static func text(_ path: String) -> String? {
    let descriptor = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK)
    guard descriptor >= 0 else { return nil }
    defer { close(descriptor) }
    var bytes: [UInt8] = []
    var chunk = [UInt8](repeating: 0, count: 1 << 16)
    while bytes.count <= maxBytes {
      let count = chunk.withUnsafeMutableBytes { read(descriptor, $0.baseAddress, $0.count) }
      guard count > 0 else { return count == 0 ? String(decoding: bytes, as: UTF8.self) : nil }
      bytes += chunk[..<count]
    }
    return nil
  }

  static func status(_ path: String) -> FileStatus? {
    var info = stat()
    guard stat(path, &info) == 0 else { return nil }
    return FileStatus(
      isFolder: info.st_mode & S_IFMT == S_IFDIR, uid: info.st_uid, gid: info.st_gid,
      mode: UInt32(info.st_mode))
  }

  static func space(_ path: String) -> DiskSpace? {
    var info = statvfs()
    guard statvfs(path, &info) == 0, info.f_blocks > 0 else { return nil }
    let block = UInt64(info.f_frsize)
    return DiskSpace(
      totalBytes: UInt64(info.f_blocks) &* block, freeBytes: UInt64(info.f_bavail) &* block,
      freeInodes: info.f_files > 0 ? UInt64(info.f_favail) : nil)
  }

  /// Whether a folder has no entries.
  static func isEmptyFolder(_ path: String) -> Bool? {
    guard let folder = opendir(path) else { return nil }
    defer { closedir(folder) }
    // The first two entries are `.` and `..`.
    return (0..<3).contains { _ in readdir(folder) == nil }
  }

  /// True where a path is known not to exist, otherwise nil.
  static func absence(_ path: String) -> Bool? {
    var info = stat()
    return lstat(path, &info) != 0 && errno == ENOENT ? true : nil
  }

  /// Whether a container's path has no symbolic link, which would resolve against the host's root.
  static func hasNoLinks(_ path: String, below root: String) -> Bool {
    var current = root
    for name in path.split(separator: "/") {
      current += "/" + name
      var info = stat()
      if name == ".." || lstat(current, &info) == 0 && info.st_mode & S_IFMT == S_IFLNK {
        return false
      }
    }
    return true
  }
}
