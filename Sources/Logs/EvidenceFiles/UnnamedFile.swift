package import LogStream
import Platform

/// A private temporary file without a name, written once and then read any number of times.
///
/// It is gone with the last reference, and after any signal.
package final class UnnamedFile: Sendable {
  private let descriptor: FileDescriptor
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
    let file = try readingSource(FileDescriptor(temporaryIn: folder))
    var written = 0
    while case let chunk = try next(), !chunk.isEmpty {
      try readingSource(file.write(chunk))
      written += chunk.count
    }
    descriptor = file
    size = written
  }

  /// The bytes from an offset on; several threads may each read a source at once.
  package func source(from offset: Int = 0) -> any ByteSource { Source(self, offset: offset) }

  private final class Source: ByteSource {
    private let file: UnnamedFile
    private var offset: Int

    init(_ file: UnnamedFile, offset: Int) {
      self.file = file
      self.offset = offset
    }

    func read(into buffer: UnsafeMutableRawBufferPointer) throws(LogStreamError) -> Int {
      let count = try readingSource(file.descriptor.read(into: buffer, at: offset))
      offset += count
      return count
    }
  }
}
