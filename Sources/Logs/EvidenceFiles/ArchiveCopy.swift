import LogStream
import Platform

/// Decompresses a tar archive once into a temporary file.
///
/// Without it, opening a member unpacks the archive from its start, so that reading all members
/// takes quadratic time.
enum ArchiveCopy {
  /// Up to this many members are cheaper to unpack again than to copy.
  private static let maxMembersWithoutCopy = 4
  /// Descriptors from here on are left to the logs, in a folder of very many archives.
  private static let maxDescriptor: Int32 = 128
  /// The copy leaves at least this much, and half of the free space: the disk may be the fault.
  private static let minFreeBytes = 256 << 20

  /// Unpacks an archive as far as it goes; nil where that is not worth it or there is no room.
  static func file(
    of archive: EvidenceEntry.Location, members: [TarListing.Member], in folder: String
  ) -> UnnamedFile? {
    guard members.count(where: { $0.head.count < $0.size }) > maxMembersWithoutCopy,
      let size = members.last.map({ $0.offset + $0.size }), size <= room(in: folder),
      FileDescriptor.hasUnused(below: maxDescriptor), let source = try? archive.open()
    else { return nil }
    var missing = size
    return try? UnnamedFile(in: folder) {
      // The listing has reported any damage already.
      let (chunk, failure) = source.readableBytes(limit: min(missing, 1 << 20))
      missing = failure == nil ? missing - chunk.count : 0
      return chunk
    }
  }

  private static func room(in folder: String) -> Int {
    let free = Int(clamping: FileSystem.space(at: folder)?.freeBytes ?? 0)
    return min(free / 2, free - minFreeBytes)
  }
}
