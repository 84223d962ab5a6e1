import LogStream

/// The members of a tar archive: ustar, GNU (long names) and pax, read in one pass.
struct TarListing {
  /// A regular file in the archive.
  struct Member: Equatable {
    var path: String
    /// Where its bytes start in the archive, and how many there are.
    var offset: Int
    var size: Int
    /// Its first bytes; more of them in a compressed archive, where seeking back is expensive.
    var head: [UInt8] = []
  }

  /// The bytes cached per member, while the total stays within its limit.
  private static let maxHeadBytes = 1 << 16
  private static let maxTotalHeadBytes = 16 << 20

  private(set) var members: [Member] = []
  private(set) var skipped: [SkippedEntry] = []
  /// Why the listing ends before the archive does.
  private(set) var damage: String?

  /// The most bytes that the archive may unpack to.
  private let maxBytes: Int

  /// The size limit of an extended header.
  private static let maxHeaderBytes = 1 << 20

  /// Lists what `source` gives; at most `limit` members.
  ///
  /// The first bytes of members are kept where `keepsHeads`. What was listed before a fault stays.
  init(_ source: any ByteSource, limit: Int, keepsHeads: Bool, maxBytes: Int = .max) {
    self.maxBytes = maxBytes
    do {
      damage = try readMembers(source, limit: limit, keepsHeads: keepsHeads)
    } catch {
      damage = error.reason
    }
  }

  /// Reads member after member; returns what is wrong with the archive.
  private mutating func readMembers(
    _ source: any ByteSource, limit: Int, keepsHeads: Bool
  ) throws(LogStreamError) -> String? {
    var kept = 0
    var position = 0
    var longName: String?
    var longSize: Int?
    while true {
      let header = try source.bytes(limit: TarHeader.size)
      position += header.count
      // An archive ends with empty blocks: without them, whole members may be missing.
      guard header.count == TarHeader.size else { return "the archive is cut off" }
      if header.allSatisfy({ $0 == 0 }) { return nil }
      guard let entry = header.withByteText(Header.init) else {
        return "no tar header at offset \(position - TarHeader.size)"
      }
      let size = longSize ?? entry.size
      guard size >= 0, size < Int.max / 2 - position else {
        return "impossible size at offset \(position - TarHeader.size)"
      }
      guard position + size <= maxBytes else { return LogStreamError(exceeding: maxBytes).reason }
      let padded = (size + TarHeader.size - 1) / TarHeader.size * TarHeader.size
      var done = 0
      if entry.kind == UInt8(ascii: "L") || entry.kind == UInt8(ascii: "x") {
        guard size <= Self.maxHeaderBytes else { return "extended header too large" }
        let bytes = Array(try source.bytes(limit: padded).prefix(size))
        done = padded
        if entry.kind == UInt8(ascii: "L") {
          longName = String(decoding: bytes.prefix { $0 != 0 }, as: UTF8.self)
        } else {
          let pax = bytes.withUnsafeBytes { Self.paxFields(ByteText($0)) }
          longName = pax.path ?? longName
          longSize = pax.size
        }
      } else {
        if add(entry, name: longName ?? entry.name, offset: position, size: size) {
          let keeps = keepsHeads && kept < Self.maxTotalHeadBytes
          let (head, failure) = source.readableBytes(
            limit: min(size, keeps ? Self.maxHeadBytes : TarHeader.size))
          if keeps { kept += head.count }
          members[members.count - 1].head = head
          if let failure { throw failure }
          done = head.count
        }
        longName = nil
        longSize = nil
      }
      guard members.count < limit else { return "more than \(limit) members" }
      guard try source.skip(padded - done) >= padded - done else { return "the archive is cut off" }
      position += padded
    }
  }

  /// Adds a member or a skipped entry; true if there is a new member.
  private mutating func add(_ entry: Header, name: String, offset: Int, size: Int) -> Bool {
    let count = members.count
    let reason: String?
    switch entry.kind {
    case UInt8(ascii: "0"), 0, UInt8(ascii: "7"):
      let (path, rejection) = EvidencePath.normalise(name)
      // Old archives mark a folder only by the slash at its name's end.
      if let path, !name.hasSuffix("/") {
        members.append(Member(path: path, offset: offset, size: size))
      }
      reason = rejection
    case UInt8(ascii: "1"): reason = "hard link, not followed"
    case UInt8(ascii: "2"): reason = "symbolic link, not followed"
    case UInt8(ascii: "3"), UInt8(ascii: "4"), UInt8(ascii: "6"): reason = "device or pipe"
    case UInt8(ascii: "5"):
      reason = name == "./" || name == "." ? nil : EvidencePath.normalise(name).reason
    case UInt8(ascii: "S"): reason = "sparse file"
    case UInt8(ascii: "g"), UInt8(ascii: "K"): reason = nil
    default: reason = "unknown kind of member"
    }
    if let reason {
      let isFile = !(UInt8(ascii: "3")...UInt8(ascii: "6")).contains(entry.kind)
      // A hard link's target counts from the archive's root.
      let isHardLink = entry.kind == UInt8(ascii: "1")
      skipped.append(
        SkippedEntry(
          path: name, reason: reason, target: entry.link.map { isHardLink ? "/" + $0 : $0 },
          isLost: isFile))
    }
    return members.count > count
  }

  /// The path and size in a pax header, whose fields are `LENGTH KEY=VALUE\n`.
  private static func paxFields(_ text: ByteText) -> (path: String?, size: Int?) {
    var path: String?
    var size: Int?
    var at = 0
    while at < text.count, let blank = text.firstIndex(of: UInt8(ascii: " "), from: at),
      blank - at <= 7, let length = Int(text[at..<blank].string),
      length > blank - at + 1, at + length <= text.count
    {
      let field = text[(blank + 1)..<(at + length - 1)]
      if field.hasPrefix("path=") { path = field.dropping(5).string }
      if field.hasPrefix("size=") { size = Int(field.dropping(5).string) }
      at += length
    }
    return (path, size)
  }
}

/// One header block.
private struct Header {
  var name: String
  var size: Int
  var kind: UInt8
  /// Where a link leads to.
  var link: String?

  init?(_ block: ByteText) {
    guard TarHeader.isOne(block), let size = TarHeader.number(block, 124, 12) else {
      return nil
    }
    self.size = size
    kind = block.byte(156)
    let target = Self.text(block[157..<257])
    if !target.isEmpty { link = target }
    let name = Self.text(block[0..<100])
    let prefix = block.hasPrefix("ustar\u{0}", at: 257) ? Self.text(block[345..<500]) : ""
    self.name = prefix.isEmpty ? name : prefix + "/" + name
  }

  private static func text(_ field: ByteText) -> String {
    field[0..<(field.firstIndex(of: 0) ?? field.count)].string
  }
}
