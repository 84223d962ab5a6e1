#if canImport(Glibc)
import Glibc
#elseif canImport(Musl)
import Musl
#else
import Darwin
#endif

/// Where bytes come from: a file, a pipe, memory, the output of a program.
///
/// A source is read once, from front to end, in pieces of any size.
package protocol ByteSource: AnyObject {
  /// Reads at most `buffer.count` bytes; 0 means the end.
  func read(into buffer: UnsafeMutableRawBufferPointer) throws(LogStreamError) -> Int

  /// Knows which lines of the user's file the source's lines came from; nil where they are the same.
  var rewritten: (any RewrittenText)? { get }

  /// How many bytes of the user's file were read; nil where the source gives just these.
  var fileBytes: Int? { get }
}

extension ByteSource {
  package var rewritten: (any RewrittenText)? { nil }
  package var fileBytes: Int? { nil }
}

/// A text that was made of a file, with other lines than that has.
package protocol RewrittenText: AnyObject {
  /// The 1-based line of the file that a 1-based line of the text came from.
  func fileLine(of line: Int) -> Int
}

/// What can go wrong below the records.
package enum LogStreamError: Error, Equatable {
  /// The system's own words for a failed open or read.
  case unreadable(path: String, reason: String)
  /// Refused on purpose: a bomb, a path outside the root, a device.
  case refused(path: String, reason: String)
}

/// Bytes that are in memory already.
package final class MemorySource: ByteSource {
  private let bytes: [UInt8]
  private var position = 0

  package init(_ bytes: [UInt8]) {
    self.bytes = bytes
  }

  package convenience init(_ text: String) {
    self.init(Array(text.utf8))
  }

  package func read(
    into buffer: UnsafeMutableRawBufferPointer
  ) throws(LogStreamError) -> Int {
    let length = min(buffer.count, bytes.count - position)
    guard length > 0 else { return 0 }
    bytes.withUnsafeBytes { all in
      buffer.copyMemory(from: UnsafeRawBufferPointer(rebasing: all[position..<(position + length)]))
    }
    position += length
    return length
  }
}

/// A file descriptor; closed with the source when `owned`.
package final class DescriptorSource: ByteSource {
  private let descriptor: Int32
  private let owned: Bool
  private let path: String

  package init(descriptor: Int32, path: String, owned: Bool) {
    self.descriptor = descriptor
    self.path = path
    self.owned = owned
  }

  deinit {
    if owned { close(descriptor) }
  }

  /// Opens a file for reading.
  package convenience init(path: String) throws(LogStreamError) {
    let descriptor = open(path, O_RDONLY | O_CLOEXEC)
    guard descriptor >= 0 else {
      throw .unreadable(path: path, reason: String(cString: strerror(errno)))
    }
    self.init(descriptor: descriptor, path: path, owned: true)
  }

  /// The size of a regular file; nil for pipes and the like.
  package var size: Int? {
    var status = stat()
    guard fstat(descriptor, &status) == 0, status.st_mode & S_IFMT == S_IFREG else { return nil }
    return Int(status.st_size)
  }

  /// Goes on at an offset from the file's start.
  package func seek(to offset: Int) throws(LogStreamError) {
    guard lseek(descriptor, off_t(offset), SEEK_SET) >= 0 else {
      throw .unreadable(path: path, reason: String(cString: strerror(errno)))
    }
  }

  package func read(
    into buffer: UnsafeMutableRawBufferPointer
  ) throws(LogStreamError) -> Int {
    while true {
      let count = posixRead(descriptor, buffer)
      if count >= 0 { return count }
      if errno != EINTR {
        throw .unreadable(path: path, reason: String(cString: strerror(errno)))
      }
    }
  }
}

/// `read(2)`, whose name is taken within a source.
package func posixRead(_ descriptor: Int32, _ buffer: UnsafeMutableRawBufferPointer) -> Int {
  read(descriptor, buffer.baseAddress, buffer.count)
}

extension ByteSource {
  /// Reads up to `limit` bytes; fewer only at the end.
  package func bytes(limit: Int) throws(LogStreamError) -> [UInt8] {
    let (bytes, failure) = readableBytes(limit: limit)
    if let failure { throw failure }
    return bytes
  }

  /// Reads up to `limit` bytes, or as far as a damaged source goes, and says why it ended early.
  package func readableBytes(limit: Int) -> (bytes: [UInt8], failure: LogStreamError?) {
    var result: [UInt8] = []
    let chunk = UnsafeMutableRawBufferPointer.allocate(
      byteCount: min(max(1, limit), 1 << 16), alignment: 16)
    defer { chunk.deallocate() }
    while result.count < limit {
      let room = UnsafeMutableRawBufferPointer(rebasing: chunk.prefix(limit - result.count))
      do {
        let count = try read(into: room)
        guard count > 0 else { break }
        result.append(contentsOf: UnsafeRawBufferPointer(rebasing: chunk[0..<count]))
      } catch {
        return (result, error)
      }
    }
    return (result, nil)
  }
}
