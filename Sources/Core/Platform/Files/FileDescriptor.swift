import CLibrary

/// An open file, pipe, socket or terminal, closed with its last reference.
///
/// Child processes do not inherit it.
package final class FileDescriptor: Sendable, Equatable {
  package static let standardInput = FileDescriptor(number: STDIN_FILENO)
  package static let standardOutput = FileDescriptor(number: STDOUT_FILENO)
  package static let standardError = FileDescriptor(number: STDERR_FILENO)

  let number: Int32

  private init(number: Int32) { self.number = number }

  /// Owns the descriptor that a system call returns.
  convenience init(from call: () -> Int32) throws(SystemError) {
    self.init(number: try systemCall(call))
    _ = fcntl(number, F_SETFD, FD_CLOEXEC)
  }

  convenience init(path: String, flags: Int32, mode: UInt16 = 0) throws(SystemError) {
    self.init(number: try systemCall { open(path, flags | O_CLOEXEC, mode_t(mode)) })
    // Only an exclusive creation is surely no file of somebody else.
    if flags & O_EXCL != 0 { InvokingUser.current?.receive(self, at: path) }
  }

  /// Opens a file for reading; unless `isBlocking`, a named pipe does not wait for a writer.
  package convenience init(reading path: String, isBlocking: Bool = true) throws(SystemError) {
    try self.init(path: path, flags: O_RDONLY | (isBlocking ? 0 : O_NONBLOCK))
    WatchedFiles.noteOpening(of: self)
  }

  /// Creates a private file without a name, which is gone once it is closed.
  package convenience init(temporaryIn folder: String) throws(SystemError) {
    var name = Array("\(folder)/logtriage-XXXXXX".utf8CString)
    try self.init { mkstemp(&name) }
    unlink(name)
  }

  deinit { close(number) }

  package static func == (left: FileDescriptor, right: FileDescriptor) -> Bool { left === right }

  /// Whether any descriptor below a number is unused.
  package static func hasUnused(below limit: Int32) -> Bool {
    (0..<limit).contains { fcntl($0, F_GETFD) < 0 }
  }

  func makeNonBlocking() { _ = fcntl(number, F_SETFL, fcntl(number, F_GETFL) | O_NONBLOCK) }

  // MARK: Reading and writing

  /// Waits for bytes and returns their count; 0 at the end.
  package func read(into buffer: UnsafeMutableRawBufferPointer) throws(SystemError) -> Int {
    while true {
      if let count = try readAvailable(into: buffer) { return count }
      Poller.wait(reading: [self], timeout: .seconds(60))
    }
  }

  /// As `read(into:)`, but nil where a non-blocking descriptor has nothing yet.
  package func readAvailable(
    into buffer: UnsafeMutableRawBufferPointer
  ) throws(SystemError) -> Int? {
    try nonBlockingCall { systemRead(number, buffer) }
  }

  /// Reads at an offset and leaves the file's own offset, so that threads can share it.
  package func read(
    into buffer: UnsafeMutableRawBufferPointer, at offset: Int
  ) throws(SystemError) -> Int {
    try systemCall { pread(number, buffer.baseAddress, buffer.count, off_t(offset)) }
  }

  /// Reads what is available, up to the end; it stops once it has more than `limit` bytes.
  package func contents(limit: Int = .max) throws(SystemError) -> [UInt8] {
    let chunk = UnsafeMutableRawBufferPointer.allocate(byteCount: 1 << 16, alignment: 16)
    defer { chunk.deallocate() }
    var bytes: [UInt8] = []
    while bytes.count <= limit, let count = try readAvailable(into: chunk), count > 0 {
      bytes += UnsafeRawBufferPointer(rebasing: chunk[..<count])
    }
    return bytes
  }

  /// Writes all of the bytes.
  package func write(_ bytes: some Collection<UInt8>) throws(SystemError) {
    var rest = Array(bytes)[...]
    while !rest.isEmpty {
      rest = rest.dropFirst(try writeAvailable(rest))
      if !rest.isEmpty { Poller.wait(writing: [self], timeout: .seconds(1)) }
    }
  }

  /// Writes as much as a non-blocking descriptor takes, and returns the count.
  func writeAvailable(_ bytes: ArraySlice<UInt8>) throws(SystemError) -> Int {
    try nonBlockingCall { bytes.withUnsafeBytes { systemWrite(number, $0) } } ?? 0
  }

  /// Continues at an offset from the file's start.
  package func seek(to offset: Int) throws(SystemError) {
    try systemCall { lseek(number, off_t(offset), SEEK_SET) }
  }

  // MARK: Properties

  package var metadata: FileMetadata? { try? FileMetadata { fstat(number, &$0) } }

  package var isTerminal: Bool { isatty(number) == 1 }

  /// Makes the terminal standard input, for a question after a pipe has been read; false without one.
  package static func attachInputToTerminal() -> Bool {
    guard let terminal = try? FileDescriptor(reading: "/dev/tty") else { return false }
    return withExtendedLifetime(terminal) { dup2(terminal.number, STDIN_FILENO) >= 0 }
  }

  /// The size of a terminal's window; nil where it is unknown.
  package var windowSize: (columns: Int, rows: Int)? {
    var size = winsize()
    guard ioctl(number, UInt(TIOCGWINSZ), &size) == 0, size.ws_col > 0 else { return nil }
    return (Int(size.ws_col), Int(size.ws_row))
  }

  /// Whether a file or pipe ends without any byte; waits for the first one and leaves it unread.
  package func waitAndCheckEmpty() -> Bool {
    guard let metadata else { return false }
    if metadata.kind == .file { return metadata.size == 0 }
    while Poller.wait(reading: [self], timeout: .seconds(60)).isEmpty {}
    // macOS reports the end of a pipe as readable, so only the count tells them apart.
    #if canImport(Darwin)
    let request: UInt = 0x4004_667F  // FIONREAD, a macro that Swift does not import
    #else
    let request = UInt(FIONREAD)
    #endif
    var count: Int32 = 0
    return ioctl(number, request, &count) == 0 && count == 0
  }
}

/// `read(2)`, whose name a method hides.
private func systemRead(_ descriptor: Int32, _ buffer: UnsafeMutableRawBufferPointer) -> Int {
  read(descriptor, buffer.baseAddress, buffer.count)
}

/// `write(2)`, whose name a method hides.
func systemWrite(_ descriptor: Int32, _ bytes: UnsafeRawBufferPointer) -> Int {
  write(descriptor, bytes.baseAddress, bytes.count)
}
