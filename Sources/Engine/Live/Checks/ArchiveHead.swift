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

  /// Returns nil for bytes that are no archive, and for links and devices.
  package init?(_ bytes: [UInt8]) {
    var rest = bytes[...]
    while let header = ArchiveHeader(Array(rest.prefix(ArchiveHeader.blockSize))) {
      rest = rest.dropFirst(ArchiveHeader.blockSize)
      let body = rest.prefix(header.size)
      switch header.kind {
      case .file, .folder:
        (status, content, modified) = (header.status, body, header.modified)
        let next = rest.prefix(ArchiveHeader.blockSize)
        isEmptyFolder = status.isFolder && ArchiveHeader.isEnd(next)
        return
      case .extended:
        // Ids too large for the header are in the extended header, and 0 here.
        guard !String(decoding: body, as: UTF8.self).contains("id=") else { return nil }
        rest = rest.dropFirst(header.size + header.padding)
      case .other: return nil
      }
    }
    return nil
  }
}

/// The block that precedes each entry of a tar archive.
struct ArchiveHeader {
  enum Kind {
    case file, folder, other
    /// Its body has what does not fit into the next header, such as a long path.
    case extended
  }

  let kind: Kind
  let path: String
  let size: Int
  let status: FileStatus
  let modified: Int?

  static let blockSize = 512

  init?(_ block: [UInt8]) {
    guard block.count == Self.blockSize, block[257...].starts(with: "ustar".utf8),
      let size = Self.number(block[124..<136]), let mode = Self.id(block[100..<108]),
      let uid = Self.id(block[108..<116]), let gid = Self.id(block[116..<124])
    else { return nil }
    kind =
      switch UnicodeScalar(block[156]) {
      case "0": .file
      case "5": .folder
      case "x", "L": .extended
      default: .other
      }
    let parts = [block[345..<500], block[0..<100]].map { $0.prefix { $0 != 0 } }
    path = parts.filter { !$0.isEmpty }.map { String(decoding: $0, as: UTF8.self) }
      .joined(separator: "/")
    self.size = size
    status = FileStatus(isFolder: kind == .folder, uid: uid, gid: gid, mode: mode)
    modified = Self.number(block[136..<148])
  }

  /// The bytes that fill the last block of its body.
  var padding: Int { (Self.blockSize - size % Self.blockSize) % Self.blockSize }

  /// Whether a block is the empty one with which an archive ends.
  static func isEnd(_ block: some Collection<UInt8>) -> Bool {
    block.count == blockSize && block.allSatisfy { $0 == 0 }
  }

  private static func number(_ field: ArraySlice<UInt8>) -> Int? {
    let digits = field.filter { $0 != 0 && $0 != UInt8(ascii: " ") }
    return Int(String(decoding: digits, as: UTF8.self), radix: 8).flatMap { $0 >= 0 ? $0 : nil }
  }

  private static func id(_ field: ArraySlice<UInt8>) -> UInt32? {
    number(field).flatMap { UInt32(exactly: $0) }
  }
}
