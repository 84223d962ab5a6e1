import CLibrary

extension FileSystem {
  /// Replaces the text of a file in place, so that it keeps its inode, owner, mode and links.
  ///
  /// A container that mounts the file alone would not see a renamed one. The space is taken first
  /// and the file is truncated last, so a full disk leaves the old text. A kill leaves either text
  /// whole, at worst with blank lines after it.
  package static func overwrite(_ path: String, with text: [UInt8]) throws(SystemError) {
    let file = try FileDescriptor(path: path, flags: O_RDWR)
    let old = try file.contents()
    func blankLines(_ count: Int) -> [UInt8] { Array(repeating: 10, count: max(0, count)) }
    // A limit on the size of files must fail the write, not end the process.
    let handler = signal(SIGXFSZ, SIG_IGN)
    defer { signal(SIGXFSZ, handler) }
    do {
      try file.write(blankLines(text.count - old.count))
      // A network file system reports a full disk only now.
      try systemCall { fsync(file.number) }
      try file.seek(to: 0)
      try file.write(text + blankLines(old.count - text.count))
      try systemCall { fsync(file.number) }
      try systemCall { ftruncate(file.number, off_t(text.count)) }
    } catch {
      _ = ftruncate(file.number, off_t(old.count))
      _ = pwrite(file.number, old, old.count, 0)
      throw error
    }
  }

  /// Locks a file until the descriptor is closed or the process ends; nil if another holds it.
  ///
  /// The file is created if need be. On a file system without locks, every caller gets it.
  package static func lock(_ path: String) throws(SystemError) -> FileDescriptor? {
    let flags = O_RDWR | O_NOFOLLOW
    let created = try? FileDescriptor(path: path, flags: flags | O_CREAT | O_EXCL, mode: 0o600)
    let file =
      if let created { created } else {
        try FileDescriptor(path: path, flags: flags | O_CREAT, mode: 0o600)
      }
    return flock(file.number, LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK ? nil : file
  }
}
