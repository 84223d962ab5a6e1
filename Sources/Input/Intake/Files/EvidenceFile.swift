package import FileMismatches
package import Docker
package import EvidenceFiles
package import LogStream

/// One input with the tree that can open it.
package struct EvidenceFile {
  package var entry: EvidenceEntry
  package var kind: EvidenceKind
  /// The container that the log's path in a bundle names.
  package var container: String?
  /// The position of a log among the pieces of a paste, which share one path.
  var piece: Int?
  /// The parsed output of `docker inspect`; nil for other files, and if it cannot be read whole.
  var inspected: Result<InspectOutput, EngineInputError>?
  /// The checks of a running stack, which need not be parsed.
  package var checks: [ContainerCheck]?
  /// The build with whose failure an output of Compose ends.
  package var failedBuild: FailedBuild?
  /// What the compose project uses it for; nil unless it configures the project.
  package var projectFile: ProjectFile?
  /// The path relative to the user's argument, as shown in evidence and diffs.
  package var path: String { entry.path }

  /// Reads the file whole, up to a bound.
  ///
  /// - Returns: The bytes and whether the file was longer.
  package func contents(limit: Int) throws(LogStreamError) -> (bytes: [UInt8], isCut: Bool) {
    let bytes = try entry.open().bytes(limit: limit + 1)
    return (Array(bytes.prefix(limit)), bytes.count > limit)
  }

  /// The last bytes of the file; nil if more than `limit` bytes have to be read to reach them.
  package func tail(_ count: Int, within limit: Int) throws(LogStreamError) -> [UInt8]? {
    if let bytes = entry.heldBytes { return bytes.count > count ? bytes.suffix(count) : bytes }
    if let path = entry.plainFile {
      let file = try DescriptorSource(path: path)
      try file.seek(to: max(0, entry.size - count))
      return try file.bytes(limit: count)
    }
    let source = try entry.open()
    var last: [UInt8] = []
    for _ in 0...(limit / count) {
      let block = try source.bytes(limit: count)
      guard block.count == count else { return last.isEmpty ? block : last[block.count...] + block }
      last = block
    }
    return nil
  }
}
