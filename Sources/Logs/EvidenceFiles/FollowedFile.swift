package import LogStream
import Platform

/// A log file that is still written; it is read anew after a truncation or a rotation.
///
/// Reading returns 0 while there is nothing new.
package final class FollowedFile: ByteSource {
  private let path: String
  private let followsLinks: Bool
  private var file: FileDescriptor
  private var offset = 0
  /// The bytes before `offset`; other ones there show a truncation, also if the file has grown since.
  private var lastBytes: [UInt8] = []

  private static let comparedBytes = 256
  private static let blockBytes = 1 << 16

  /// Opens a file before its last `tail` lines, or else at its start.
  ///
  /// In a folder that a container writes, a link could lead to any file of this user.
  package init(path: String, tail: Int?, followsLinks: Bool = true) throws(LogStreamError) {
    self.path = path
    self.followsLinks = followsLinks
    file = try Self.open(path, followsLinks: followsLinks)
    offset = tail.map(start(ofLast:)) ?? 0
    lastBytes = bytes(before: offset, count: Self.comparedBytes)
  }

  package func read(into buffer: UnsafeMutableRawBufferPointer) throws(LogStreamError) -> Int {
    if bytes(before: offset, count: lastBytes.count) != lastBytes { (offset, lastBytes) = (0, []) }
    let count = try readingSource(file.read(into: buffer, at: offset))
    offset += count
    lastBytes += buffer[..<count].suffix(Self.comparedBytes)
    lastBytes = lastBytes.suffix(Self.comparedBytes)
    // A program writes to the renamed file until it opens the new one.
    if count == 0, let next = try? Self.open(path, followsLinks: followsLinks),
      let metadata = next.metadata, metadata.identity != file.metadata?.identity, metadata.size > 0
    {
      (file, offset, lastBytes) = (next, 0, [])
    }
    return count
  }

  private static func open(_ path: String, followsLinks: Bool) throws(LogStreamError)
    -> FileDescriptor
  {
    let file: FileDescriptor
    do {
      file = try FileDescriptor(reading: path, isBlocking: false)
    } catch {
      throw LogStreamError("\(path): \(error.reason)")
    }
    if followsLinks { return file }
    guard FileSystem.resolved(path) == path,
      (try? FileMetadata(path: path, followsLinks: false))?.identity == file.metadata?.identity
    else { throw LogStreamError("\(path): a link has replaced it") }
    return file
  }

  private func start(ofLast lines: Int) -> Int {
    var end = file.metadata?.size ?? 0
    var missing = lines
    while case let block = bytes(before: end, count: Self.blockBytes), !block.isEmpty {
      end -= block.count
      for index in block.indices.reversed() where block[index] == UInt8(ascii: "\n") {
        if missing == 0 { return end + index + 1 }
        missing -= 1
      }
    }
    return 0
  }

  private func bytes(before end: Int, count: Int) -> [UInt8] {
    var bytes = [UInt8](repeating: 0, count: min(end, count))
    let length = bytes.withUnsafeMutableBytes { try? file.read(into: $0, at: end - $0.count) }
    return Array(bytes.prefix(length ?? 0))
  }
}
