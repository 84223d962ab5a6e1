package import LogStream

#if canImport(Glibc)
import Glibc
#elseif canImport(Musl)
import Musl
#else
import Darwin
#endif

/// A private temporary file without a name, written once and then read any number of times.
///
/// It is gone with the last reference, and after any signal.
package final class UnnamedFile: Sendable, Equatable {
  private let descriptor: Int32
  /// The length in bytes.
  package let size: Int

  /// Makes the file and fills it.
  ///
  /// - Parameters:
  ///   - folder: Where the file takes up space.
  ///   - next: Returns the next bytes of the content, and none at its end.
  /// - Throws: Why the file cannot be written, or the error of `next`.
  package init(
    in folder: String, content next: () throws(LogStreamError) -> [UInt8]
  ) throws(LogStreamError) {
    var name = Array("\(folder)/logtriage-XXXXXX".utf8CString)
    let file = mkstemp(&name)
    guard file >= 0 else { throw Self.failure(folder) }
    unlink(name)
    _ = fcntl(file, F_SETFD, FD_CLOEXEC)
    var written = 0
    do throws(LogStreamError) {
      var chunk = try next()
      while !chunk.isEmpty {
        guard Self.append(chunk, to: file) else { throw Self.failure(folder) }
        written += chunk.count
        chunk = try next()
      }
    } catch {
      close(file)
      throw error
    }
    descriptor = file
    size = written
  }

  deinit { close(descriptor) }

  package static func == (left: UnnamedFile, right: UnnamedFile) -> Bool { left === right }

  /// The bytes from an offset on; several threads may each read a source at once.
  package func source(from offset: Int = 0) -> any ByteSource { Source(self, offset: offset) }

  private static func append(_ bytes: [UInt8], to file: Int32) -> Bool {
    var rest = bytes[...]
    while !rest.isEmpty {
      let count = rest.withUnsafeBytes { write(file, $0.baseAddress, $0.count) }
      if count < 0, errno == EINTR { continue }
      guard count > 0 else { return false }
      rest = rest.dropFirst(count)
    }
    return true
  }

  private static func failure(_ path: String) -> LogStreamError {
    .unreadable(path: path, reason: String(cString: strerror(errno)))
  }

  private final class Source: ByteSource {
    private let file: UnnamedFile
    private var offset: Int

    init(_ file: UnnamedFile, offset: Int) {
      self.file = file
      self.offset = offset
    }

    func read(into buffer: UnsafeMutableRawBufferPointer) throws(LogStreamError) -> Int {
      while true {
        let count = pread(file.descriptor, buffer.baseAddress, buffer.count, off_t(offset))
        if count >= 0 {
          offset += count
          return count
        }
        if errno != EINTR { throw UnnamedFile.failure("temporary file") }
      }
    }
  }
}
