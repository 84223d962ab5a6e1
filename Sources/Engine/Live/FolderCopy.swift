import Platform

/// The ends of some files in a container's folder, as `docker cp` hands them out.
///
/// The engine cannot list a folder or seek in a file, so all of the folder passes by as one archive.
/// A limit on time and bytes ends that, and only the wanted ends are kept.
package struct FolderCopy: Sendable {
  package struct File: Sendable {
    /// Its path below the folder, such as `/log/app.log`; empty if the folder is this file.
    package let path: String
    /// When it was last written, in whole seconds since 1970.
    package let modified: Int
    package let size: Int
    package let end: [UInt8]
  }

  package private(set) var files: [File] = []
  /// Whether all of the folder was seen, or it does not exist.
  package private(set) var isWhole = false

  private static let maxFiles = 16
  private static let maxArchiveBytes = 256 << 20

  /// Copies the last `maxBytes` of each file whose path and time `isWanted` accepts.
  package init(
    of folder: String, in container: String, _ program: DockerProgram, maxBytes: Int,
    until deadline: ContinuousClock.Instant, isWanted: (_ path: String, _ modified: Int) -> Bool
  ) {
    guard .now < deadline, let child = program.start(.archive(container, path: folder)) else {
      return
    }
    defer { child.end() }
    var archive = Output(child: child, deadline: deadline)
    var longPath: String?
    while let block = archive.read(ArchiveHeader.blockSize) {
      guard let header = ArchiveHeader(block) else {
        isWhole = ArchiveHeader.isEnd(block)
        return
      }
      // The archive's paths begin with the folder's own name.
      let path = String((longPath.take() ?? header.path).drop { $0 != "/" })
      let modified = header.modified ?? 0
      let isKept = header.kind == .file && files.count < Self.maxFiles && isWanted(path, modified)
      let kept = isKept || header.kind == .extended ? min(header.size, maxBytes) : 0
      guard archive.skip(header.size - kept), let end = archive.read(kept),
        archive.skip(header.padding)
      else { return }
      if isKept { files.append(File(path: path, modified: modified, size: header.size, end: end)) }
      if header.kind == .extended { longPath = Self.path(inExtendedHeader: end) }
    }
    isWhole = BatchResponse(failure: String(decoding: child.errors, as: UTF8.self)).isPathMissing
  }

  /// The value of the field `LENGTH path=VALUE`.
  private static func path(inExtendedHeader bytes: [UInt8]) -> String? {
    let text = String(decoding: bytes, as: UTF8.self)
    return text.firstRange(of: " path=").map {
      String(text[$0.upperBound...].prefix { $0 != "\n" })
    }
  }

  /// The program's output, which ends at the limits.
  private struct Output {
    let child: ChildProcess
    let deadline: ContinuousClock.Instant
    var allowedBytes = FolderCopy.maxArchiveBytes
    var chunk = [UInt8](repeating: 0, count: 1 << 16)

    mutating func read(_ count: Int) -> [UInt8]? {
      var bytes: [UInt8] = []
      return receive(count) { bytes += $0 } ? bytes : nil
    }

    mutating func skip(_ count: Int) -> Bool { receive(count) { _ in } }

    /// Passes on exactly so many bytes; false if they do not come.
    private mutating func receive(_ count: Int, _ take: (ArraySlice<UInt8>) -> Void) -> Bool {
      guard count <= allowedBytes else { return false }
      allowedBytes -= count
      var missing = count
      while missing > 0, .now < deadline {
        let received = chunk.withUnsafeMutableBytes { [child, missing] buffer in
          child.read(into: UnsafeMutableRawBufferPointer(rebasing: buffer.prefix(missing)))
        }
        switch received {
        case .bytes(let length):
          take(chunk[..<length])
          missing -= length
        case .nothing: ChildProcess.awaitOutput(of: [child])
        case .end:
          child.wait()
          return false
        }
      }
      return missing == 0
    }
  }
}
