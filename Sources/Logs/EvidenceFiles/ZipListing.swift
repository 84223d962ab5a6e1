import LogStream

/// The members of a zip archive, by its central directory (with ZIP64 sizes).
struct ZipListing {
  private(set) var members: [ZipMember] = []
  private(set) var skipped: [SkippedEntry] = []
  private(set) var damage: String?

  private static let maxDirectoryBytes = 64 << 20

  /// Reads the directory of an archive; at most `limit` members.
  init(_ archive: ArchiveBytes, limit: Int) throws(LogStreamError) {
    // The end record with the longest comment, and the two ZIP64 records before it.
    let (tail, size) = try archive.tail(65_557 + 76)
    guard let end = tail.withByteText(Self.endRecord),
      end.directory >= 0, end.length >= 0, end.length <= Self.maxDirectoryBytes,
      end.directory <= size - min(end.length, size), end.length <= size
    else {
      damage = "no central directory: damaged or cut off"
      return
    }
    try archive.bytes(at: end.directory, count: end.length).withByteText { directory in
      var at = 0
      while members.count < limit, let member = ZipMember(directory, at: at) {
        at += member.length
        add(member)
      }
    }
    if members.count >= limit { damage = "more than \(limit) members" }
    try locateMembers(in: archive, size: size)
  }

  private mutating func add(_ member: consuming ZipMember) {
    let (path, reason) = EvidencePath.normalise(member.path)
    guard let path else { return skip(member.path, reason ?? "bad name") }
    if member.path.hasSuffix("/") { return }
    if member.isEncrypted { return skip(path, "encrypted") }
    if member.isLink { return skip(path, "symbolic link, not followed") }
    guard member.method == 0 || member.isDeflated else {
      return skip(path, "packed with method \(member.method), which is not supported")
    }
    member.path = path
    members.append(member)
  }

  /// Keeps the members whose bytes are there and overlap no earlier ones, as in a zip bomb.
  private mutating func locateMembers(in archive: ArchiveBytes, size: Int) throws(LogStreamError) {
    var end = 0
    // Read in offset order, so that a compressed archive needs one pass.
    for (index, member) in members.enumerated().sorted(by: { $0.element.header < $1.element.header }
    ) {
      let local = member.header < size ? try archive.bytes(at: member.header, count: 30) : []
      guard let length = local.withByteText(Self.localHeaderLength) else {
        skip(member.path, member.header < size ? "cut off" : "outside the archive")
        continue
      }
      let start = member.header + length
      if member.header < end {
        skip(member.path, "lies over another member")
      } else if member.packedSize <= size - start {
        members[index].offset = start
      } else {
        skip(member.path, "cut off")
      }
      end = max(end, start &+ member.packedSize)
    }
    members.removeAll { $0.offset == 0 }
  }

  private static func localHeaderLength(_ text: ByteText) -> Int? {
    text.hasPrefix("PK\u{3}\u{4}")
      ? 30 + littleEndian(text, 26, 2) + littleEndian(text, 28, 2) : nil
  }

  private mutating func skip(_ path: String, _ reason: String) {
    skipped.append(SkippedEntry(path: path, reason: reason))
  }

  /// The offset and length of the central directory, from the last bytes of an archive.
  private static func endRecord(_ tail: ByteText) -> (directory: Int, length: Int)? {
    var at = tail.count - 22
    while at >= 0, !tail.hasPrefix("PK\u{5}\u{6}", at: at) { at -= 1 }
    guard at >= 0 else { return nil }
    let length = littleEndian(tail, at + 12, 4)
    let directory = littleEndian(tail, at + 16, 4)
    guard directory == 0xFFFF_FFFF || length == 0xFFFF_FFFF else { return (directory, length) }
    // ZIP64: its end record precedes the locator, which precedes this record.
    var zip64 = at - 20 - 56
    while zip64 >= 0, !tail.hasPrefix("PK\u{6}\u{6}", at: zip64) { zip64 -= 1 }
    guard zip64 >= 0 else { return nil }
    return (littleEndian(tail, zip64 + 48, 8), littleEndian(tail, zip64 + 40, 8))
  }

  /// A little-endian number of up to 8 bytes; those that do not fit become negative.
  fileprivate static func littleEndian(_ text: ByteText, _ start: Int, _ length: Int) -> Int {
    var value: UInt64 = 0
    for at in 0..<length { value |= UInt64(text.byte(start + at)) << (8 * UInt64(at)) }
    return Int(truncatingIfNeeded: value)
  }
}

/// One entry of the central directory.
struct ZipMember {
  var path: String
  var method: Int
  var check: UInt32
  var packedSize: Int
  var size: Int
  /// Where its local header starts, and its packed bytes; `offset` is 0 until they are found.
  var header: Int
  var offset = 0
  var isEncrypted: Bool
  var isLink: Bool
  /// The length of the entry itself.
  var length: Int

  var isDeflated: Bool { method == 8 }

  init?(_ text: ByteText, at start: Int) {
    func littleEndian(_ offset: Int, _ length: Int) -> Int {
      ZipListing.littleEndian(text, start + offset, length)
    }
    guard text.hasPrefix("PK\u{1}\u{2}", at: start), text.count - start >= 46 else { return nil }
    let nameLength = littleEndian(28, 2)
    let extraLength = littleEndian(30, 2)
    length = 46 + nameLength + extraLength + littleEndian(32, 2)
    guard text.count - start >= length else { return nil }
    path = text[(start + 46)..<(start + 46 + nameLength)].string
    isEncrypted = littleEndian(8, 2) & 1 != 0
    method = littleEndian(10, 2)
    check = UInt32(truncatingIfNeeded: littleEndian(16, 4))
    packedSize = littleEndian(20, 4)
    size = littleEndian(24, 4)
    header = littleEndian(42, 4)
    // Made on Unix, and the mode says link.
    isLink = littleEndian(5, 1) == 3 && (littleEndian(38, 4) >> 28) & 0xF == 0xA
    readZIP64Fields(text, from: start + 46 + nameLength, length: extraLength)
    guard packedSize >= 0, size >= 0, header >= 0 else { return nil }
  }

  /// Reads the ZIP64 extra field, which holds the sizes and the offset that overflow 32 bits.
  private mutating func readZIP64Fields(_ text: ByteText, from start: Int, length: Int) {
    var at = start
    while at + 4 <= start + length {
      let kind = ZipListing.littleEndian(text, at, 2)
      let size = ZipListing.littleEndian(text, at + 2, 2)
      if kind == 1 {
        var value = at + 4
        func next() -> Int {
          defer { value += 8 }
          return ZipListing.littleEndian(text, value, 8)
        }
        if self.size == 0xFFFF_FFFF { self.size = next() }
        if packedSize == 0xFFFF_FFFF { packedSize = next() }
        if header == 0xFFFF_FFFF { header = next() }
      }
      at += 4 + size
    }
  }
}
