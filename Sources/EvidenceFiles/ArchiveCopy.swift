#if canImport(Glibc)
import Glibc
#elseif canImport(Musl)
import Musl
#else
import Darwin
#endif
import LogStream

/// A packed tar archive, unpacked once into a file without a name.
///
/// Without it, opening a member unpacks the archive from its start, so that reading all members
/// takes quadratic time. The file is gone with the last reference, and after any signal.
final class ArchiveCopy: Sendable, Equatable {
  private let descriptor: Int32

  /// Up to this many members are cheaper to unpack again than to copy.
  private static let maxMembersWithoutCopy = 4
  /// Descriptors from here on are left to the logs, in a folder of very many archives.
  private static let maxDescriptor: Int32 = 128
  /// The copy leaves at least this much, and half of the free space: the disk may be the fault.
  private static let minFreeBytes = 256 << 20

  /// Unpacks an archive as far as it goes; nil where that is not worth it or there is no room.
  init?(_ archive: EvidenceEntry.Location, members: [TarListing.Member], in folder: String) {
    guard members.count(where: { $0.head.count < $0.size }) > Self.maxMembersWithoutCopy,
      let size = members.last.map({ $0.offset + $0.size }), size <= Self.room(in: folder),
      let source = try? archive.open(path: folder)
    else { return nil }
    var name = Array("\(folder)/logtriage-XXXXXX".utf8CString)
    let file = mkstemp(&name)
    guard file >= 0 else { return nil }
    unlink(name)
    _ = fcntl(file, F_SETFD, FD_CLOEXEC)
    guard file < Self.maxDescriptor, Self.copy(source, size: size, to: file) else {
      close(file)
      return nil
    }
    descriptor = file
  }

  deinit { close(descriptor) }

  static func == (left: ArchiveCopy, right: ArchiveCopy) -> Bool { left === right }

  /// The bytes from an offset on; several threads may each read a source at once.
  func source(from offset: Int) -> any ByteSource { Source(self, offset: offset) }

  private static func room(in folder: String) -> Int {
    var status = statvfs()
    guard statvfs(folder, &status) == 0 else { return 0 }
    let (free, overflow) = Int(clamping: status.f_bavail)
      .multipliedReportingOverflow(by: Int(clamping: status.f_frsize))
    return overflow ? .max : min(free / 2, free - minFreeBytes)
  }

  /// Copies up to `size` bytes; false if they cannot be written.
  private static func copy(_ source: any ByteSource, size: Int, to file: Int32) -> Bool {
    var missing = size
    while missing > 0 {
      // The listing has reported the damage already.
      let (chunk, failure) = source.readableBytes(limit: min(missing, 1 << 20))
      var rest = chunk[...]
      while !rest.isEmpty {
        let count = rest.withUnsafeBytes { write(file, $0.baseAddress, $0.count) }
        if count < 0, errno == EINTR { continue }
        guard count > 0 else { return false }
        rest = rest.dropFirst(count)
      }
      if chunk.isEmpty || failure != nil { break }
      missing -= chunk.count
    }
    return true
  }

  private final class Source: ByteSource {
    private let copy: ArchiveCopy
    private var offset: Int

    init(_ copy: ArchiveCopy, offset: Int) {
      self.copy = copy
      self.offset = offset
    }

    func read(into buffer: UnsafeMutableRawBufferPointer) throws(LogStreamError) -> Int {
      while true {
        let count = pread(copy.descriptor, buffer.baseAddress, buffer.count, off_t(offset))
        if count >= 0 {
          offset += count
          return count
        }
        if errno != EINTR {
          throw .unreadable(path: "temporary file", reason: String(cString: strerror(errno)))
        }
      }
    }
  }
}
