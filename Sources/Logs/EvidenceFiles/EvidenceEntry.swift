package import LogStream
package import LogImport

/// One file of the evidence, or a member of an archive.
package struct EvidenceEntry: Sendable {
  /// The path below the input, without `..`; the file's own name where the input is one file.
  package var path: String
  /// The size in bytes as stored, which for a compressed file is before unpacking.
  package var size: Int
  var location: Location
}

extension EvidenceEntry {
  /// Its bytes, if they are in memory already.
  package var heldBytes: [UInt8]? {
    if case .memory(let bytes) = location { bytes } else { nil }
  }

  /// The path of the file, if it is stored unencoded and so allows seeking.
  package var plainFile: String? {
    if case .file(let path) = location { path } else { nil }
  }

  /// Whether the log is unwrapped from the format in which it was saved.
  package var isRewritten: Bool {
    switch location {
    case .saved, .piece: true
    default: false
    }
  }

  /// Whether it is stored as UTF-16.
  package var isUTF16: Bool {
    if case .wide = location { true } else { false }
  }

  /// Whether the bytes come from a pipe, which gives each of them once.
  package var isPipe: Bool { location.isPipe }

  /// Whether each opening starts a program.
  package var isStream: Bool { if case .stream = location { true } else { false } }

  /// Whether it can be opened again; a pipe may also lie behind a decoder.
  package var isRereadable: Bool { location.isRereadable }

  /// A piece of a paste; it has the path of the paste.
  package init(path: String, piece: PastePiece) {
    self.init(path: path, size: piece.bytes.count, location: .piece(piece))
  }

  /// A text that is in memory.
  package init(path: String, bytes: [UInt8]) {
    self.init(path: path, size: bytes.count, location: .memory(bytes))
  }

  /// A text that a program prints while it is read.
  package init(path: String, stream: @escaping RepeatableStream) {
    self.init(path: path, size: 0, location: .stream(stream))
  }

  package init(path: String, pipe: PipeSource) {
    self.init(path: path, size: 0, location: .pipe(pipe))
  }

  /// Opens the bytes at their start, unpacked and as UTF-8.
  package func open() throws(LogStreamError) -> any ByteSource { try location.open() }

  /// Returns the entry with the bytes already read from a pipe put back in front.
  package func continuing(_ head: [UInt8]) -> EvidenceEntry {
    var entry = self
    switch location {
    case .pipe: entry.location = .headed(head, rest: location)
    case .headed(let earlier, let rest) where isPipe && head.count > earlier.count:
      entry.location = .headed(head, rest: rest)
    default: break
    }
    return entry
  }

  /// Returns the entry that reads the log unwrapped from a saved format.
  package func saved(as form: SavedForm) -> EvidenceEntry {
    EvidenceEntry(path: path, size: size, location: .saved(location, form))
  }

  /// Whether reading turns messages of another language into English.
  package var isTranslated: Bool {
    if case .saved(_, let form) = location { form.isTranslated } else { false }
  }

  /// The entry that reads the messages in the language in which they were written.
  package var untranslated: EvidenceEntry {
    guard case .saved(let base, var form) = location else { return self }
    form.keepLanguage()
    return EvidenceEntry(path: path, size: size, location: .saved(base, form))
  }

  /// Whether reading gives exactly `size` bytes, if it comes to the end.
  package var hasKnownSize: Bool {
    switch location {
    case .file(let name): (try? DescriptorSource(path: name))?.size != nil
    case .pipe, .stream, .wide, .saved, .unpacked, .headed(_, rest: .pipe): false
    case .memory, .headed, .part, .deflated, .copy, .piece: true
    }
  }

  /// The nested containers and encodings of an entry's bytes.
  indirect enum Location: Sendable {
    case file(String)
    /// Standard input, or a pipe that the user named.
    case pipe(PipeSource)
    /// A small member of a packed archive, or a file that was never written.
    case memory([UInt8])
    /// A large member of a compressed archive: its cached first bytes, and the location of the
    /// rest.
    case headed([UInt8], rest: Location)
    /// An unpacked archive or a long standard input, in a temporary file.
    case copy(UnnamedFile)
    case piece(PastePiece)
    case stream(RepeatableStream)
    /// UTF-16 text, read as UTF-8.
    case wide(Location, isBigEndian: Bool)
    /// A log that was quoted, wrapped or exported.
    case saved(Location, SavedForm)
    /// `size` bytes from `offset` on, in what is inside.
    case part(Location, offset: Int, size: Int)
    /// The output of a decompressor, up to `limit` bytes.
    case unpacked(Location, Compression, limit: Int)
    /// A deflated member of a zip archive, with its checksum and uncompressed size.
    case deflated(Location, check: UInt32, size: Int)
  }
}

/// A skipped entry, with the reason.
package struct SkippedEntry: Sendable, Equatable {
  package var path: String
  package var reason: String
  /// The target of a link, unresolved.
  var target: String?
  /// Whether evidence may be missing; false for special files and for links to listed entries.
  package var isLost = true
}

extension EvidenceEntry.Location {
  fileprivate var isPipe: Bool {
    switch self {
    case .pipe: true
    case .headed(_, let rest): rest.isPipe
    default: false
    }
  }

  fileprivate var isRereadable: Bool {
    switch self {
    case .wide(let base, _), .saved(let base, _), .unpacked(let base, _, _): base.isRereadable
    default: !isPipe
    }
  }

  /// Opens the bytes at their start.
  func open() throws(LogStreamError) -> any ByteSource {
    switch self {
    case .file(let name): return try DescriptorSource(path: name)
    case .pipe(let pipe): return pipe
    case .copy(let copy): return copy.source()
    case .stream(let stream): return stream()
    case .piece(let piece): return piece.source()
    case .memory(let bytes): return MemorySource(bytes)
    case .headed(let head, let rest):
      return JoinedSource(MemorySource(head), rest: rest.open)
    case .wide(let base, let isBigEndian):
      return UTF16Source(try base.open(), isBigEndian: isBigEndian)
    case .saved(let base, let form): return form.lines(of: try base.open())
    case .part(.file(let name), let offset, let size):
      let file = try DescriptorSource(path: name)
      try file.seek(to: offset)
      return PartSource(file, skip: 0, length: size)
    case .part(.copy(let copy), let offset, let size):
      return PartSource(copy.source(from: offset), skip: 0, length: size)
    case .part(let base, let offset, let size):
      return PartSource(try base.open(), skip: offset, length: size)
    case .unpacked(.file(let name), let compression, let limit):
      return try ProgramSource(
        program: compression.rawValue, arguments: ["-dc"], inputPath: name, limit: limit)
    case .unpacked(let base, let compression, let limit):
      return try ProgramSource(
        program: compression.rawValue, arguments: ["-dc"], source: try base.open(),
        limit: limit)
    case .deflated(let base, let check, let size):
      // gzip is deflate with a header and a trailer, and its program checks what it unpacks.
      let header: [UInt8] = [0x1F, 0x8B, 8, 0, 0, 0, 0, 0, 0, 255]
      let trailer = Self.littleEndian(check) + Self.littleEndian(UInt32(truncatingIfNeeded: size))
      let body = JoinedSource(try base.open()) { MemorySource(trailer) }
      let wrapped = JoinedSource(MemorySource(header)) { body }
      return try ProgramSource(
        program: "gzip", arguments: ["-dc"], source: wrapped, limit: size)
    }
  }

  private static func littleEndian(_ value: UInt32) -> [UInt8] {
    (0..<4).map { UInt8(truncatingIfNeeded: value >> (8 * UInt32($0))) }
  }
}

/// A text of any size that is stored nowhere, and is requested anew for each reader.
package typealias RepeatableStream = @Sendable () -> any ByteSource
