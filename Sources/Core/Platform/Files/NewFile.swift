import CLibrary

/// A file that is created or replaced as a whole.
///
/// It is written as a draft beside its path and renamed in `finish`, so that a full disk or a signal
/// leaves the old file. Where that is impossible, the path itself is written: a device, a pipe, a
/// file that is mounted alone or whose folder belongs to somebody else.
package final class NewFile {
  private let path: String
  /// The name it has until it is finished; nil where the path itself is written.
  private var draft: String?
  private let file: FileDescriptor

  /// Begins a file; a private one is readable only by its owner, whatever its old permissions.
  package init(path: String, isPrivate: Bool) throws(SystemError) {
    let mode: UInt16 = isPrivate ? 0o600 : 0o666
    let target = Self.target(of: path)
    if let target, let (name, opened) = try Self.draft(beside: target, mode: mode) {
      (self.path, draft, file) = (target, name, opened)
      return
    }
    self.path = path
    file = try FileDescriptor(path: path, flags: O_WRONLY | O_CREAT | O_TRUNC, mode: mode)
    // A device such as /dev/stdout keeps its permissions.
    if isPrivate, target != nil { try systemCall { fchmod(file.number, 0o600) } }
  }

  deinit { removeDraft() }

  private func removeDraft() {
    guard let name = draft else { return }
    unlink(name)
    TemporaryFiles.forget(name)
    draft = nil
  }

  /// The file that a path leads to, over links; nil where it is no regular file.
  private static func target(of path: String) -> String? {
    guard let kind = FileSystem.kind(of: path) else {
      // A dangling link would be replaced, and not what it names.
      return FileSystem.kind(of: path, followsLinks: false) == nil ? path : nil
    }
    // On macOS /dev/stdout resolves to /dev/fd/1, which looks like the file behind it.
    guard kind == .file, let real = FileSystem.resolved(path) else { return nil }
    return real.hasPrefix("/dev/fd/") ? nil : real
  }

  /// Creates a new file in the folder of another; nil where that is not allowed.
  private static func draft(
    beside path: String, mode: UInt16
  ) throws(SystemError) -> (String, FileDescriptor)? {
    let start = path.lastIndex(of: "/").map { path.index(after: $0) } ?? path.startIndex
    let stem = "\(path[..<start]).\(path[start...].prefix(40)).\(getpid())"
    let flags = O_WRONLY | O_CREAT | O_EXCL | O_NOFOLLOW
    for number in 0..<100 {
      let name = "\(stem)-\(number).new"
      TemporaryFiles.add(name)
      do {
        return (name, try FileDescriptor(path: name, flags: flags, mode: mode))
      } catch {
        TemporaryFiles.forget(name)
        if [EACCES, EPERM, EROFS].contains(error.code) { return nil }
        if !error.isExisting { throw error }
      }
    }
    return nil
  }

  /// Writes a whole file and puts it in place.
  package static func write(_ bytes: some Collection<UInt8>, to path: String, isPrivate: Bool)
    throws(SystemError)
  {
    let file = try NewFile(path: path, isPrivate: isPrivate)
    try file.write(bytes)
    try file.finish()
  }

  /// Writes all of the bytes.
  package func write(_ bytes: some Collection<UInt8>) throws(SystemError) { try file.write(bytes) }

  /// Puts the file in place.
  package func finish() throws(SystemError) {
    defer { removeDraft() }
    // A network file system reports a failed write when any descriptor of the file is closed.
    guard close(try systemCall { fcntl(file.number, F_DUPFD_CLOEXEC, 0) }) == 0 else { throw .last }
    guard let draft, rename(draft, path) != 0 else { return }
    // A file that is mounted alone cannot be replaced.
    guard errno == EBUSY || errno == EXDEV else { throw .last }
    let source = try FileDescriptor(reading: draft)
    let target = try FileDescriptor(path: path, flags: O_WRONLY | O_TRUNC)
    while case let chunk = try source.contents(limit: 0), !chunk.isEmpty { try target.write(chunk) }
  }
}
