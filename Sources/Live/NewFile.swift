#if canImport(Glibc)
import Glibc
#elseif canImport(Musl)
import Musl
#else
import Darwin
#endif

/// A file that is made or replaced as a whole.
///
/// It is written beside its place and takes it in `finish`, so that a full disk or a signal leaves
/// what was there. Where that cannot be, the place itself is written: a device, a pipe, a file that
/// is mounted alone or whose folder belongs to somebody else.
package final class NewFile {
  /// Why it cannot be written, in the system's words.
  package struct Failure: Error {
    package var reason: String
  }

  private let path: String
  /// The name it has until it is finished; nil where the place itself is written.
  private let draft: String?
  private let descriptor: Int32
  private var isOpen = true

  /// Begins a file.
  ///
  /// - Parameters:
  ///   - path: Its place.
  ///   - isPrivate: Whether only its owner may read it, also if it was there with other rights.
  /// - Throws: Why it cannot be written.
  package init(path: String, isPrivate: Bool) throws(Failure) {
    let rights: mode_t = isPrivate ? 0o600 : 0o666
    let target = Self.target(of: path)
    if let target, let (name, file) = try Self.draft(beside: target, rights) {
      (self.path, draft, descriptor) = (target, name, file)
      return
    }
    self.path = path
    draft = nil
    descriptor = open(path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, rights)
    guard descriptor >= 0 else { throw Failure(reason: Self.systemReason) }
    // A device such as /dev/stdout is nobody's to change.
    guard !isPrivate || target == nil || fchmod(descriptor, 0o600) == 0 else {
      throw Failure(reason: Self.systemReason)
    }
  }

  deinit {
    if isOpen { close(descriptor) }
    guard let draft else { return }
    if isOpen { unlink(draft) }
    TemporaryFiles.forget(draft)
  }

  /// The file that a path leads to, over links; nil where it is no plain file.
  private static func target(of path: String) -> String? {
    var status = stat()
    guard stat(path, &status) == 0 else {
      // A link to nothing would be replaced, and not what it names.
      return lstat(path, &status) == 0 ? nil : path
    }
    guard status.st_mode & S_IFMT == S_IFREG, let real = realpath(path, nil) else { return nil }
    defer { free(real) }
    return String(cString: real)
  }

  /// Makes a new file in the folder of another; nil where that is not allowed.
  private static func draft(
    beside path: String, _ rights: mode_t
  ) throws(Failure) -> (String, Int32)? {
    let start = path.lastIndex(of: "/").map { path.index(after: $0) } ?? path.startIndex
    let stem = "\(path[..<start]).\(path[start...].prefix(40)).\(getpid())"
    for number in 0..<100 {
      let name = "\(stem)-\(number).new"
      TemporaryFiles.add(name)
      let file = open(name, O_WRONLY | O_CREAT | O_EXCL | O_NOFOLLOW | O_CLOEXEC, rights)
      if file >= 0 { return (name, file) }
      let (code, why) = (errno, systemReason)
      TemporaryFiles.forget(name)
      if [EACCES, EPERM, EROFS].contains(code) { return nil }
      if code != EEXIST { throw Failure(reason: why) }
    }
    return nil
  }

  /// Writes all of some bytes.
  package func write(_ bytes: some Collection<UInt8>) throws(Failure) {
    try Self.write(Array(bytes), to: descriptor)
  }

  private static func write(_ bytes: [UInt8], to file: Int32) throws(Failure) {
    var rest = bytes[...]
    while !rest.isEmpty {
      let count = rest.withUnsafeBytes { posixWrite(file, $0) }
      if count < 0, errno == EINTR { continue }
      guard count > 0 else { throw Failure(reason: systemReason) }
      rest = rest.dropFirst(count)
    }
  }

  /// Closes the file, which may be when the system says that a write failed, and puts it in place.
  package func finish() throws(Failure) {
    isOpen = false
    guard close(descriptor) == 0 else {
      let why = Self.systemReason
      if let draft { unlink(draft) }
      throw Failure(reason: why)
    }
    guard let draft, rename(draft, path) != 0 else { return }
    let (code, why) = (errno, Self.systemReason)
    defer { unlink(draft) }
    // A file that is mounted alone cannot be replaced.
    guard code == EBUSY || code == EXDEV else { throw Failure(reason: why) }
    try copy(draft)
  }

  private func copy(_ draft: String) throws(Failure) {
    let (source, target) = (
      open(draft, O_RDONLY | O_CLOEXEC), open(path, O_WRONLY | O_TRUNC | O_CLOEXEC)
    )
    defer { for file in [source, target] where file >= 0 { close(file) } }
    guard source >= 0, target >= 0 else { throw Failure(reason: Self.systemReason) }
    var chunk = [UInt8](repeating: 0, count: 1 << 16)
    while true {
      let count = chunk.withUnsafeMutableBytes { read(source, $0.baseAddress, $0.count) }
      guard count > 0 else { break }
      try Self.write(Array(chunk[..<count]), to: target)
    }
  }

  /// Makes a folder and those around it.
  package static func makeFolders(_ path: String) throws(Failure) {
    var prefix = path.hasPrefix("/") ? "/" : ""
    for part in path.split(separator: "/") {
      prefix += (prefix.isEmpty || prefix.hasSuffix("/") ? "" : "/") + part
      guard mkdir(prefix, 0o777) == 0 || errno == EEXIST else {
        throw Failure(reason: systemReason)
      }
    }
  }

  private static var systemReason: String { String(cString: strerror(errno)) }
}

/// `write(2)`, whose name is taken within the class.
private func posixWrite(_ descriptor: Int32, _ bytes: UnsafeRawBufferPointer) -> Int {
  write(descriptor, bytes.baseAddress, bytes.count)
}
