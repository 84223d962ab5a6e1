import Basics
package import LogStream
import Platform

/// The entries of one input: a folder, a file, an archive, or standard input.
///
/// Packed bytes are read through the programs gzip, zstd, xz and bzip2 each time an entry is opened,
/// unless there is an ``ArchiveCopy``. Archives in archives are listed one level deep.
package struct EvidenceTree: Sendable {
  /// Bounds against hostile or careless input.
  package struct Limits: Sendable {
    var depth = 16
    package var entries = 20_000
    /// The maximum decompressed size of one file.
    package var unpackedBytes = 64 << 30
    /// The maximum compression ratio, which applies above `unpackedFloor`.
    package var ratio = 400
    package var unpackedFloor = 16 << 20
    /// Where a packed archive with many large members is unpacked.
    package var temporaryFolder = "/tmp"
    /// Whether a named pipe is read to its end and kept, so that it can be opened again.
    package var keepsPipes = false

    package init() {}

    /// How many bytes some packed ones may unpack to.
    package func unpackedLimit(of packed: Int) -> Int {
      let (scaled, over) = packed.multipliedReportingOverflow(by: ratio)
      return min(unpackedBytes, over ? .max : max(unpackedFloor, scaled))
    }
  }

  /// The files and archive members, sorted by path.
  package private(set) var entries: [EvidenceEntry] = []
  /// What was not listed, sorted by path.
  package private(set) var skipped: [SkippedEntry] = []
  private var limits = Limits()

  /// Lists what is at `path`; `-` is standard input, which can be opened once.
  package init(path: String, limits: Limits = Limits()) throws(LogStreamError) {
    self.limits = limits
    if path == "-" {
      entries = [EvidenceEntry(path: "-", pipe: PipeSource())]
      return
    }
    let status = try readingSource(FileMetadata(path: path))
    if status.kind == .folder {
      list(path, relative: "", depth: 0)
    } else {
      let name = path.lastPathPart ?? path
      add(path, status, relative: name, isNamed: true)
    }
    entries.sort { $0.path < $1.path }
    if skipped.contains(where: { $0.target != nil }) {
      let targets = LinkTargets(entries)
      for index in skipped.indices {
        guard let target = skipped[index].target else { continue }
        skipped[index].isLost = !targets.holds(target, of: skipped[index].path)
      }
    }
    skipped.sort { ($0.path, $0.reason) < ($1.path, $1.reason) }
  }

  /// Files in memory, listed as the members of an archive would be.
  package init(members: [(path: String, bytes: [UInt8])], limits: Limits = Limits()) {
    self.limits = limits
    for (name, bytes) in members.lastOfEach(\.path) {
      let (path, reason) = EvidencePath.normalise(name)
      if let path {
        addFile(.memory(bytes), size: bytes.count, path, isNamed: false, within: Nesting(level: 1))
      } else {
        skip(name, reason ?? "")
      }
    }
    entries.sort { $0.path < $1.path }
  }

  /// A tree of one entry, which is taken as it is.
  package init(_ entry: EvidenceEntry) { entries = [entry] }

  private mutating func skip(_ path: String, _ reason: String) {
    skipped.append(SkippedEntry(path: path, reason: reason))
  }

  private mutating func list(_ folder: String, relative: String, depth: Int) {
    guard depth < limits.depth else { return skip(relative, "folders nested too deep") }
    let names: [String]
    do {
      names = try FileSystem.names(in: folder)
    } catch {
      return skip(relative, error.reason)
    }
    for name in names.sorted() {
      guard entries.count < limits.entries else {
        return skip(relative, "more than \(limits.entries) files")
      }
      let path = folder + "/" + name
      let inner = relative.isEmpty ? name : relative + "/" + name
      do {
        let status = try FileMetadata(path: path, followsLinks: false)
        if status.kind == .folder {
          list(path, relative: inner, depth: depth + 1)
        } else {
          add(path, status, relative: inner, isNamed: false)
        }
      } catch {
        skip(inner, error.reason)
      }
    }
  }

  /// Adds a file; only one that the user named may be a pipe.
  private mutating func add(
    _ path: String, _ status: FileMetadata, relative: String, isNamed: Bool
  ) {
    if status.kind == .file {
      addFile(.file(path), size: status.size, relative, isNamed: isNamed)
    } else if isNamed, status.kind == .pipe || status.kind == .socket {
      do throws(LogStreamError) {
        // Opened once and left open: its writer would end if the last reader closed it.
        var entry =
          try limits.keepsPipes
          ? EvidenceEntry(rereading: path, folder: limits.temporaryFolder)
          : EvidenceEntry(
            path: path, pipe: PipeSource(readingSource(FileDescriptor(reading: path))))
        entry.path = relative
        entries.append(entry)
      } catch {
        skip(relative, error.reason)
      }
    } else if status.kind == .link {
      let target = FileSystem.target(ofLink: path)
      skipped.append(
        SkippedEntry(path: relative, reason: "symbolic link, not followed", target: target))
    } else {
      skipped.append(
        SkippedEntry(path: relative, reason: "neither a file nor a folder", isLost: false))
    }
  }

  /// Adds a file or a member by its first bytes: as it is, unpacked, or as an archive.
  private mutating func addFile(
    _ location: EvidenceEntry.Location, size: Int, _ path: String, isNamed: Bool,
    within outer: Nesting = Nesting(), head known: [UInt8]? = nil
  ) {
    var entry = EvidenceEntry(path: path, size: size, location: location)
    let nesting = Nesting(level: outer.level, size: outer.size ?? size)
    do throws(LogStreamError) {
      // The file on disk bounds it too, so that layers of packing do not multiply the ratio.
      let limit = limits.unpackedLimit(of: min(size, nesting.size ?? .max))
      let head = try entry.decode(unpackedLimit: limit, head: known).head
      let isTar = head.withUnsafeBytes { TarHeader.isOne(ByteText($0)) }
      let isZip = head.starts(with: [0x50, 0x4B, 3, 4])
      guard isTar || isZip else { return entries.append(entry) }
      guard nesting.level < 2 else { return skip(path, "archive nested too deep") }
      let inside = isNamed ? "" : path + "/"
      if isTar {
        try addTar(entry.location, path, inside: inside, nesting)
      } else {
        try addZip(entry.location, path, inside: inside, nesting)
      }
    } catch {
      skip(path, error.reason)
    }
  }

  /// The nesting level of an archive member.
  private struct Nesting {
    var level = 0
    /// The size of the outermost file on disk; nil for that file itself.
    var size: Int?
  }

  private mutating func addTar(
    _ location: EvidenceEntry.Location, _ path: String, inside: String, _ nesting: Nesting
  ) throws(LogStreamError) {
    let maxBytes: Int? = if case .unpacked(_, _, let limit) = location { limit } else { nil }
    let isPacked = maxBytes != nil
    let listing = TarListing(
      try location.open(), limit: limits.entries - entries.count, keepsHeads: isPacked,
      maxBytes: maxBytes ?? .max)
    if let damage = listing.damage { skip(path, damage) }
    for var entry in listing.skipped {
      entry.path = inside + entry.path
      skipped.append(entry)
    }
    let top = EvidencePath.commonTop(listing.members.map(\.path))?.count ?? 0
    let copy =
      isPacked
      ? ArchiveCopy.file(of: location, members: listing.members, in: limits.temporaryFolder) : nil
    for member in listing.members.lastOfEach(\.path) {
      var memberLocation = EvidenceEntry.Location.part(
        location, offset: member.offset, size: member.size)
      if isPacked, member.head.count == member.size {
        memberLocation = .memory(member.head)
      } else if let copy {
        memberLocation = .part(.copy(copy), offset: member.offset, size: member.size)
      } else if isPacked {
        let kept = member.head.count
        memberLocation = .headed(
          member.head,
          rest: .part(location, offset: member.offset + kept, size: member.size - kept))
      }
      addFile(
        memberLocation, size: member.size, inside + member.path.dropFirst(top), isNamed: false,
        within: Nesting(level: nesting.level + 1, size: nesting.size), head: member.head)
    }
  }

  private mutating func addZip(
    _ location: EvidenceEntry.Location, _ path: String, inside: String, _ nesting: Nesting
  ) throws(LogStreamError) {
    let listing = try ZipListing(
      ArchiveBytes(location), limit: limits.entries - entries.count)
    if let damage = listing.damage { skip(path, damage) }
    for entry in listing.skipped { skip(inside + entry.path, entry.reason) }
    let top = EvidencePath.commonTop(listing.members.map(\.path))?.count ?? 0
    for member in listing.members.lastOfEach(\.path) {
      let name = inside + member.path.dropFirst(top)
      let part = EvidenceEntry.Location.part(
        location, offset: member.offset, size: member.packedSize)
      guard member.size <= limits.unpackedLimit(of: min(member.packedSize, nesting.size ?? .max))
      else {
        skip(name, "unpacks to \(member.size) bytes, too many for a log")
        continue
      }
      addFile(
        member.isDeflated ? .deflated(part, check: member.check, size: member.size) : part,
        size: member.size, name, isNamed: false,
        within: Nesting(level: nesting.level + 1, size: nesting.size))
    }
  }
}

extension Array {
  /// The last member of each name, which is the one that unpacking would leave.
  fileprivate func lastOfEach(_ path: (Element) -> String) -> [Element] {
    reversed().distinct(by: path).reversed()
  }
}
