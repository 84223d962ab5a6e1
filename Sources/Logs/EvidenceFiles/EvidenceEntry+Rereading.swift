package import LogStream
import Platform

extension EvidenceEntry {
  /// The bytes of a pipe kept in memory; longer input goes to a file.
  private static let maxHeldBytes = 32 << 20

  /// Opens a file, a pipe or `-` so that it can be read twice; a long pipe is kept in `folder`.
  package init(rereading path: String, folder: String?, input: PipeSource = PipeSource())
    throws(LogStreamError)
  {
    if path != "-", let file = try? FileMetadata(path: path), file.kind == .file {
      self.init(path: path, size: file.size, location: .file(path))
      return
    }
    let source: any ByteSource = path == "-" ? input : try DescriptorSource(path: path)
    let start = try source.bytes(limit: Self.maxHeldBytes)
    if start.count < Self.maxHeldBytes {
      self.init(path: path, bytes: start)
    } else {
      let whole = JoinedSource(MemorySource(start)) { source }
      let file = try UnnamedFile(in: folder ?? "/tmp") { () throws(LogStreamError) in
        try whole.bytes(limit: 1 << 20)
      }
      self.init(path: path, size: file.size, location: .copy(file))
    }
  }

  /// Makes the entry open as UTF-8, if its first bytes show compression or UTF-16.
  ///
  /// `head` of the result has the first bytes after unpacking, which tell an archive.
  package mutating func decode(unpackedLimit: Int, head known: [UInt8]? = nil)
    throws(LogStreamError) -> (compression: Compression?, head: [UInt8])
  {
    var head = if let known { known } else { try firstBytes() }
    let compression = head.withByteText(Compression.init)
    if let compression {
      location = .unpacked(location, compression, limit: unpackedLimit)
      head = try firstBytes()
    }
    if UTF16Source.hasMark(head) { location = .wide(location, isBigEndian: head[0] == 0xFE) }
    return (compression, head)
  }

  /// The first bytes, up to any damage, which the entry's reader reports later.
  private func firstBytes() throws(LogStreamError) -> [UInt8] {
    let (bytes, failure) = try open().readableBytes(limit: TarHeader.size)
    if let failure, bytes.isEmpty { throw failure }
    return bytes
  }
}
