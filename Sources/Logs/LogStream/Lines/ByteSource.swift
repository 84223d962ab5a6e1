package import Platform

/// A stream of bytes: a file, a pipe, memory or the output of a program.
///
/// A source is read once, from front to end, in pieces of any size.
package protocol ByteSource: AnyObject {
  /// Reads at most `buffer.count` bytes; 0 means the end.
  func read(into buffer: UnsafeMutableRawBufferPointer) throws(LogStreamError) -> Int

  /// The mapping of lines back to the user's file; nil if they are the same.
  var rewritten: (any RewrittenText)? { get }

  /// The bytes read of the user's file; nil if the source returns them unchanged.
  var fileBytes: Int? { get }
}

extension ByteSource {
  package var rewritten: (any RewrittenText)? { nil }
  package var fileBytes: Int? { nil }
}

/// A text derived from a file, with different line numbers.
package protocol RewrittenText: AnyObject {
  /// The 1-based line of the file that a 1-based line of the text came from.
  func fileLine(of line: Int) -> Int
}

/// An error in opening or reading a source.
package enum LogStreamError: Error, Equatable {
  /// A failed open or read, with the system's error message.
  case unreadable(path: String, reason: String)
  /// Input that is rejected on purpose: a decompression bomb, a path outside the root, a device.
  case refused(path: String, reason: String)

  /// The message of the error, without its path.
  package var reason: String {
    switch self {
    case .unreadable(_, let reason), .refused(_, let reason): reason
    }
  }

  /// Runs a system call on a path, and turns its error into `unreadable`.
  package static func reading<Value>(
    _ path: String, _ call: () throws(SystemError) -> Value
  ) throws(LogStreamError) -> Value {
    do {
      return try call()
    } catch {
      throw .unreadable(path: path, reason: error.reason)
    }
  }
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

/// An open file or pipe.
package final class DescriptorSource: ByteSource {
  private let file: FileDescriptor
  private let path: String

  /// Takes an open file, and its path for error messages.
  package init(_ file: FileDescriptor, path: String) {
    self.file = file
    self.path = path
  }

  /// Opens a file for reading.
  package convenience init(path: String) throws(LogStreamError) {
    let file = try LogStreamError.reading(path) { () throws(SystemError) in
      try FileDescriptor(reading: path)
    }
    self.init(file, path: path)
  }

  /// The size of a regular file; nil for pipes and the like.
  package var size: Int? { file.metadata.flatMap { $0.kind == .file ? $0.size : nil } }

  /// Seeks to an offset from the start of the file.
  package func seek(to offset: Int) throws(LogStreamError) {
    try LogStreamError.reading(path) { () throws(SystemError) in try file.seek(to: offset) }
  }

  package func read(into buffer: UnsafeMutableRawBufferPointer) throws(LogStreamError) -> Int {
    try LogStreamError.reading(path) { () throws(SystemError) in try file.read(into: buffer) }
  }
}

extension ByteSource {
  /// Reads up to `limit` bytes; fewer only at the end.
  package func bytes(limit: Int) throws(LogStreamError) -> [UInt8] {
    let (bytes, failure) = readableBytes(limit: limit)
    if let failure { throw failure }
    return bytes
  }

  /// Reads up to `limit` bytes or the first error, and returns that error too.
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
