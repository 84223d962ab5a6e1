#if canImport(Glibc)
import Glibc
#elseif canImport(Musl)
import Musl
#else
import Darwin
#endif
import EvidenceFiles
import LogStream

/// A text that can be read twice, also from standard input, in little memory.
enum ReplayedText {
  case file(String)
  case held([UInt8])
  /// A file without a name, which is gone with the process.
  case spooled(Int32)

  /// So much of standard input is held; what is longer goes to a file in TMPDIR.
  private static let mostHeld = 32 << 20  // bytes

  /// - Parameters:
  ///   - path: A file, or `-` for standard input.
  ///   - folder: Where a long standard input may be kept.
  /// - Throws: Why it cannot be read or kept.
  init(path: String, folder: String) throws(LogStreamError) {
    var status = stat()
    if path != "-", stat(path, &status) == 0, status.st_mode & S_IFMT == S_IFREG {
      self = .file(path)
      return
    }
    let source =
      path == "-"
      ? DescriptorSource(descriptor: STDIN_FILENO, path: "-", owned: false)
      : try DescriptorSource(path: path)
    let start = try EvidenceFile.start(of: source, Self.mostHeld)
    guard start.count >= Self.mostHeld else {
      self = .held(start)
      return
    }
    self = .spooled(try Self.spool(start, source, folder))
  }

  func open() throws(LogStreamError) -> any ByteSource {
    switch self {
    case .file(let path): return try DescriptorSource(path: path)
    case .held(let bytes): return HeldSource(bytes)
    case .spooled(let file):
      guard lseek(file, 0, SEEK_SET) == 0 else { throw Self.failure("-") }
      return DescriptorSource(descriptor: file, path: "-", owned: false)
    }
  }

  /// The length in bytes; 0 where it cannot be told.
  var size: Int {
    var status = stat()
    switch self {
    case .file(let path): return stat(path, &status) == 0 ? Int(status.st_size) : 0
    case .held(let bytes): return bytes.count
    case .spooled(let file): return fstat(file, &status) == 0 ? Int(status.st_size) : 0
    }
  }

  /// The same as evidence; nil for a file.
  var tree: EvidenceTree? {
    switch self {
    case .file: nil
    case .held(let bytes): EvidenceTree(standardInput: bytes)
    case .spooled(let file): EvidenceTree(standardInput: file)
    }
  }

  private static func spool(
    _ start: [UInt8], _ source: any ByteSource, _ folder: String
  ) throws(LogStreamError) -> Int32 {
    var name = Array("\(folder)/logtriage-XXXXXX".utf8CString)
    // 0600, and without a name from here on.
    let file = mkstemp(&name)
    guard file >= 0 else { throw failure(folder) }
    unlink(name)
    var chunk = start
    while !chunk.isEmpty {
      var rest = chunk[...]
      while !rest.isEmpty {
        let count = rest.withUnsafeBytes { write(file, $0.baseAddress, $0.count) }
        if count < 0, errno == EINTR { continue }
        guard count > 0 else { throw failure(folder) }
        rest = rest.dropFirst(count)
      }
      chunk = try EvidenceFile.start(of: source, 1)
    }
    return file
  }

  private static func failure(_ path: String) -> LogStreamError {
    .unreadable(path: path, reason: String(cString: strerror(errno)))
  }
}
