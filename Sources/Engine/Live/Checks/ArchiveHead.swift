import Docker

/// The first entry of the tar archive that `docker cp` writes, read from its first bytes.
package struct ArchiveHead {
  let status: FileStatus
  /// As much of a file's content as the bytes hold.
  package let content: ArraySlice<UInt8>
  /// When it was last written, in seconds since 1970.
  package let modified: Int?
  /// Whether it is a folder with which the archive ends.
  let isEmptyFolder: Bool

  private static let blockSize = 512

  /// Returns nil for bytes that are no archive, and for links and devices.
  package init?(_ bytes: [UInt8]) {
    var start = 0
    while start + Self.blockSize <= bytes.count {
      let block = Array(bytes[start..<start + Self.blockSize])
      guard block[257...].starts(with: "ustar".utf8), let size = Self.number(block[124..<136]),
        let mode = Self.id(block[100..<108]), let uid = Self.id(block[108..<116]),
        let gid = Self.id(block[116..<124])
      else { return nil }
      let body = bytes[(start + Self.blockSize)...].prefix(size)
      switch block[156] {
      case UInt8(ascii: "0"), UInt8(ascii: "5"):
        status = FileStatus(
          isFolder: block[156] == UInt8(ascii: "5"), uid: uid, gid: gid, mode: mode)
        content = body
        modified = Self.number(block[136..<148])
        let next = bytes[(start + Self.blockSize)...].prefix(Self.blockSize)
        isEmptyFolder =
          status.isFolder && next.count == Self.blockSize && next.allSatisfy { $0 == 0 }
        return
      case UInt8(ascii: "x"), UInt8(ascii: "L"):
        // Ids too large for the header are in the extended header, and 0 here.
        guard !String(decoding: body, as: UTF8.self).contains("id=") else { return nil }
        start += Self.blockSize + (size + Self.blockSize - 1) / Self.blockSize * Self.blockSize
      default: return nil
      }
    }
    return nil
  }

  private static func number(_ field: ArraySlice<UInt8>) -> Int? {
    let digits = field.filter { $0 != 0 && $0 != UInt8(ascii: " ") }
    return Int(String(decoding: digits, as: UTF8.self), radix: 8).flatMap { $0 >= 0 ? $0 : nil }
  }

  private static func id(_ field: ArraySlice<UInt8>) -> UInt32? {
    number(field).flatMap { UInt32(exactly: $0) }
  }
}
