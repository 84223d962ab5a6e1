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
package struct LogStreamError: Error, Equatable, CustomStringConvertible {
  /// What went wrong, without the path: the caller knows the name that the user gave.
  package let reason: String

  package init(_ reason: String) { self.reason = reason }

  package var description: String { reason }
}

/// Makes a system call on behalf of a source.
package func readingSource<Value>(
  _ call: @autoclosure () throws(SystemError) -> Value
) throws(LogStreamError) -> Value {
  do {
    return try call()
  } catch {
    throw LogStreamError(error.reason)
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

  /// Takes an open file, and its path for error messages.
  package init(_ file: FileDescriptor) {
    self.file = file
  }

  /// Opens a file for reading.
  package convenience init(path: String) throws(LogStreamError) {
    self.init(try readingSource(FileDescriptor(reading: path)))
  }

  /// The size of a regular file; nil for pipes and the like.
  package var size: Int? { file.metadata.flatMap { $0.kind == .file ? $0.size : nil } }

  /// Seeks to an offset from the start of the file.
  package func seek(to offset: Int) throws(LogStreamError) {
    try readingSource(file.seek(to: offset))
  }

  package func read(into buffer: UnsafeMutableRawBufferPointer) throws(LogStreamError) -> Int {
    try readingSource(file.read(into: buffer))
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
