import LogStream

/// Random access to the bytes of an archive.
///
/// A plain file is read by seeking. A compressed one is read forward, and reopened for an earlier
/// offset, so ascending offsets cost one pass.
final class ArchiveBytes {
  private let location: EvidenceEntry.Location
  private var stream: (any ByteSource)?
  private var position = 0

  init(_ location: EvidenceEntry.Location) {
    self.location = location
  }

  /// Up to `count` bytes from an offset; fewer only at the end.
  func bytes(at offset: Int, count: Int) throws(LogStreamError) -> [UInt8] {
    let offset = max(0, offset)
    if let extent = location.fileExtent {
      let file = try DescriptorSource(path: extent.name)
      try file.seek(to: extent.start + offset)
      return try file.bytes(limit: max(0, min(count, extent.size - offset)))
    }
    if stream == nil || offset < position { (stream, position) = (try location.open(), 0) }
    guard let source = stream else { return [] }
    position += try source.skip(offset - position)
    guard position == offset else { return [] }
    let found = try source.bytes(limit: max(0, count))
    position += found.count
    return found
  }

  /// The last bytes, at most `count` of them, and how many bytes there are in all.
  func tail(_ count: Int) throws(LogStreamError) -> (bytes: [UInt8], size: Int) {
    if let extent = location.fileExtent {
      let length = min(count, extent.size)
      return (try bytes(at: extent.size - length, count: length), extent.size)
    }
    let source = try location.open()
    var kept: [UInt8] = []
    var size = 0
    while true {
      let chunk = try source.bytes(limit: 1 << 16)
      guard !chunk.isEmpty else { return (kept, size) }
      size += chunk.count
      kept += chunk
      if kept.count > count { kept.removeFirst(kept.count - count) }
    }
  }
}

extension EvidenceEntry.Location {
  /// The file and range that hold the bytes; nil if they are compressed.
  var fileExtent: (name: String, start: Int, size: Int)? {
    switch self {
    case .file(let name):
      guard let file = try? DescriptorSource(path: name), let size = file.size else { return nil }
      return (name, 0, size)
    case .part(let base, let offset, let size):
      guard let outer = base.fileExtent, offset <= outer.size, size <= outer.size - offset else {
        return nil
      }
      return (outer.name, outer.start + offset, size)
    default: return nil
    }
  }
}
