import CLibrary

/// Operations on paths.
package enum FileSystem {
  /// The capacity of a file system, and what is left of it for ordinary users.
  package struct Space: Sendable {
    package let totalBytes: UInt64
    package let freeBytes: UInt64
    /// Nil where inodes are not limited.
    package let freeInodes: UInt64?
  }

  /// The kind of what a path leads to; nil where there is nothing, or no access.
  package static func kind(of path: String, followsLinks: Bool = true) -> FileMetadata.Kind? {
    try? FileMetadata(path: path, followsLinks: followsLinks).kind
  }

  package static func isExecutable(_ path: String) -> Bool { access(path, X_OK) == 0 }

  /// At most `limit` names in a folder, unsorted and without `.` and `..`.
  package static func names(in path: String, limit: Int = .max) throws(SystemError) -> [String] {
    guard let folder = opendir(path) else { throw .last }
    defer { closedir(folder) }
    var names: [String] = []
    while names.count < limit, let entry = readdir(folder) {
      let name = withUnsafeBytes(of: &entry.pointee.d_name) { String(terminated: $0) }
      if name != ".", name != ".." { names.append(name) }
    }
    return names
  }

  /// The text of a symbolic link.
  package static func target(ofLink path: String) -> String? {
    var bytes = [CChar](repeating: 0, count: 4096)
    guard readlink(path, &bytes, bytes.count) > 0 else { return nil }
    return bytes.withUnsafeBytes { String(terminated: $0) }
  }

  /// The absolute path without symbolic links.
  package static func resolved(_ path: String) -> String? {
    guard let real = realpath(path, nil) else { return nil }
    defer { free(real) }
    return String(cString: real)
  }

  /// As `resolved`, for an absolute path whose last parts may not exist yet.
  ///
  /// Nil for a link that leads nowhere, and for `..` below a missing folder.
  package static func resolved(allowingMissing path: String) -> String? {
    var existing = path.split(separator: "/")
    var missing: [Substring] = []
    func joined(_ parts: [Substring]) -> String { "/" + parts.joined(separator: "/") }
    while kind(of: joined(existing), followsLinks: false) == nil, let last = existing.popLast() {
      missing.insert(last, at: 0)
    }
    guard !missing.contains(".."), let real = resolved(joined(existing)) else { return nil }
    return joined(real.split(separator: "/") + missing.filter { part in part != "." })
  }

  /// Removes a file, a link or an empty folder.
  package static func removeEntry(_ path: String) throws(SystemError) {
    try systemCall { remove(path) }
  }

  /// The space on the file system that holds a path.
  package static func space(at path: String) -> Space? {
    var status = statvfs()
    guard statvfs(path, &status) == 0 else { return nil }
    let block = UInt64(status.f_frsize)
    return Space(
      totalBytes: UInt64(status.f_blocks) &* block, freeBytes: UInt64(status.f_bavail) &* block,
      freeInodes: status.f_files > 0 ? UInt64(status.f_favail) : nil)
  }

  /// Creates a folder and its missing parents; only their owner can enter private ones.
  package static func makeFolders(_ path: String, isPrivate: Bool = false) throws(SystemError) {
    var prefix = path.hasPrefix("/") ? "/" : ""
    for part in path.split(separator: "/") {
      prefix += (prefix.isEmpty || prefix.hasSuffix("/") ? "" : "/") + part
      guard mkdir(prefix, isPrivate ? 0o700 : 0o777) == 0 else {
        if errno == EEXIST { continue }
        throw .last
      }
      guard let user = InvokingUser.current else { continue }
      let folder = try FileDescriptor(path: prefix, flags: O_RDONLY | O_DIRECTORY | O_NOFOLLOW)
      user.receive(folder, at: prefix)
    }
  }

  /// Writes a file that must not exist yet and that only its owner can read.
  ///
  /// A symbolic link is never followed. A file that cannot be written whole is removed.
  package static func createPrivateFile(_ path: String, _ bytes: [UInt8]) throws(SystemError) {
    try createFile(path, bytes, mode: 0o600)
  }

  /// As `createPrivateFile`, with these permissions less the user's umask.
  package static func createFile(_ path: String, _ bytes: [UInt8], mode: UInt16) throws(SystemError)
  {
    let flags = O_WRONLY | O_CREAT | O_EXCL | O_NOFOLLOW
    let file = try FileDescriptor(path: path, flags: flags, mode: mode)
    do {
      try file.write(bytes)
    } catch {
      unlink(path)
      throw error
    }
  }
}
