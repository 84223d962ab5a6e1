package import EvidenceFiles
package import LogStream
import Platform

/// A text that can be read twice, also from standard input, in little memory.
package enum ReplayedText {
  case file(String)
  case held([UInt8])
  case spooled(UnnamedFile)

  /// The bytes of standard input kept in memory; longer input goes to a file in TMPDIR.
  private static let maxHeld = 32 << 20  // bytes

  /// Opens a file, or `-`; long standard input is kept in `folder`.
  package init(path: String, folder: String, input: PipeSource = PipeSource())
    throws(LogStreamError)
  {
    if path != "-", FileSystem.kind(of: path) == .file {
      self = .file(path)
      return
    }
    let source: any ByteSource = path == "-" ? input : try DescriptorSource(path: path)
    var start = try source.bytes(limit: Self.maxHeld)
    guard start.count >= Self.maxHeld else {
      self = .held(start)
      return
    }
    let file = try UnnamedFile(in: folder) { () throws(LogStreamError) -> [UInt8] in
      guard !start.isEmpty else { return try source.bytes(limit: 1 << 20) }
      defer { start = [] }
      return start
    }
    self = .spooled(file)
  }

  package func open() throws(LogStreamError) -> any ByteSource {
    switch self {
    case .file(let path): try DescriptorSource(path: path)
    case .held(let bytes): MemorySource(bytes)
    case .spooled(let file): file.source()
    }
  }

  /// The length in bytes; 0 if unknown.
  package var size: Int {
    switch self {
    case .file(let path): (try? FileMetadata(path: path).size) ?? 0
    case .held(let bytes): bytes.count
    case .spooled(let file): file.size
    }
  }

  /// The text as an evidence tree; nil for a file.
  package var tree: EvidenceTree? {
    switch self {
    case .file: nil
    case .held(let bytes): EvidenceTree(standardInput: bytes)
    case .spooled(let file): EvidenceTree(standardInput: file)
    }
  }
}
