import LogStream

/// The members of a zip archive, by its central directory (with ZIP64 sizes).
struct ZipListing {
  /// A file in the archive.
  struct Member: Equatable {
    var path: String
    /// Where its packed bytes start, and how many there are.
    var offset: Int
    var packedSize: Int
    var size: Int
    var isDeflated: Bool
    var check: UInt32
  }

  private(set) var members: [Member] = []
  private(set) var skipped: [SkippedEntry] = []
  private(set) var damage: String?

  private static let maxDirectoryBytes = 64 << 20

  /// Reads the directory of an archive; at most `limit` members.
  static func read(_ archive: ArchiveBytes, limit: Int) throws(LogStreamError) -> ZipListing {
    var listing = ZipListing()
    // The end record with the longest comment, and the two ZIP64 records before it.
    let (tail, size) = try archive.tail(65_557 + 76)
    guard let end = tail.withUnsafeBytes({ endRecord(ByteText($0)) }),
      end.directory >= 0, end.length >= 0, end.length <= maxDirectoryBytes,
      end.directory <= size - min(end.length, size), end.length <= size
    else {
      listing.damage = "no central directory: damaged or cut off"
      return listing
    }
    let directory = try archive.bytes(at: end.directory, count: end.length)
    var located: [(member: Member, header: Int)] = []
    directory.withUnsafeBytes { raw in
      let text = ByteText(raw)
      var at = 0
      while located.count < limit, let entry = DirectoryEntry(text, at: at) {
        at += entry.length
        if let member = listing.member(entry) { located.append((member, entry.headerOffset)) }
      }
      if located.count >= limit { listing.damage = "more than \(limit) members" }
    }
    try listing.add(located, of: archive, size: size)
    return listing
  }

  /// Adds the members whose bytes are there, in the directory's order.
  private mutating func add(
    _ located: [(member: Member, header: Int)], of archive: ArchiveBytes, size: Int
  ) throws(LogStreamError) {
    var starts = [Int?](repeating: nil, count: located.count)
    // Read in offset order, so that a compressed archive needs one pass.
    for at in located.indices.sorted(by: { located[$0].header < located[$1].header }) {
      let header = located[at].header
      guard header >= 0, header < size else { continue }
      let local = try archive.bytes(at: header, count: 30)
      starts[at] = local.withUnsafeBytes { raw -> Int? in
        let text = ByteText(raw)
        guard text.hasPrefix("PK\u{3}\u{4}") else { return nil }
        return header + 30 + Self.littleEndian(text, 26, 2) + Self.littleEndian(text, 28, 2)
      }
    }
    let overlapping = Self.overlapping(located, starts)
    for (at, ((member, header), start)) in zip(located, starts).enumerated() {
      if overlapping.contains(at) {
        skip(member.path, "lies over another member")
      } else if header < 0 || header >= size {
        skip(member.path, "outside the archive")
      } else if let start, start <= size, member.packedSize <= size - start {
        var member = member
        member.offset = start
        members.append(member)
      } else {
        skip(member.path, "cut off")
      }
    }
  }

  private mutating func skip(_ path: String, _ reason: String) {
    skipped.append(SkippedEntry(path: path, reason: reason))
  }

  /// The members that overlap an earlier one, as in a zip bomb.
  private static func overlapping(
    _ located: [(member: Member, header: Int)], _ starts: [Int?]
  ) -> Set<Int> {
    var found: Set<Int> = []
    var end = 0
    for at in located.indices.sorted(by: { located[$0].header < located[$1].header }) {
      guard let start = starts[at] else { continue }
      if located[at].header < end { found.insert(at) }
      end = max(end, start.addingReportingOverflow(located[at].member.packedSize).partialValue)
    }
    return found
  }

  private mutating func member(_ entry: DirectoryEntry) -> Member? {
    let (path, reason) = EvidencePath.normalise(entry.name)
    if entry.name.hasSuffix("/"), reason == nil { return nil }
    guard let path else {
      skip(entry.name, reason ?? "bad name")
      return nil
    }
    let problem: String? =
      if entry.isEncrypted {
        "encrypted"
      } else if entry.isLink {
        "symbolic link, not followed"
      } else if entry.method != 0, entry.method != 8 {
        "packed with method \(entry.method), which is not supported"
      } else {
        nil
      }
    if let problem {
      skip(path, problem)
      return nil
    }
    return Member(
      path: path, offset: 0, packedSize: entry.packedSize, size: entry.size,
      isDeflated: entry.method == 8, check: entry.check)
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
private struct DirectoryEntry {
  var name: String
  var method: Int
  var check: UInt32
  var packedSize: Int
  var size: Int
  var headerOffset: Int
  var isEncrypted: Bool
  var isLink: Bool
  /// The length of the entry itself.
  var length: Int

  init?(_ text: ByteText, at start: Int) {
    func littleEndian(_ offset: Int, _ length: Int) -> Int {
      ZipListing.littleEndian(text, start + offset, length)
    }
    guard text.hasPrefix("PK\u{1}\u{2}", at: start), text.count - start >= 46 else { return nil }
    let nameLength = littleEndian(28, 2)
    let extraLength = littleEndian(30, 2)
    length = 46 + nameLength + extraLength + littleEndian(32, 2)
    guard text.count - start >= length else { return nil }
    name = text[(start + 46)..<(start + 46 + nameLength)].string
    isEncrypted = littleEndian(8, 2) & 1 != 0
    method = littleEndian(10, 2)
    check = UInt32(truncatingIfNeeded: littleEndian(16, 4))
    packedSize = littleEndian(20, 4)
    size = littleEndian(24, 4)
    headerOffset = littleEndian(42, 4)
    // Made on Unix, and the mode says link.
    isLink = littleEndian(5, 1) == 3 && (littleEndian(38, 4) >> 28) & 0xF == 0xA
    readZIP64Fields(text, from: start + 46 + nameLength, length: extraLength)
    guard packedSize >= 0, size >= 0, headerOffset >= 0 else { return nil }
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
        if headerOffset == 0xFFFF_FFFF { headerOffset = next() }
      }
      at += 4 + size
    }
  }
}
