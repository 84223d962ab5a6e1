import EvidenceFiles
package import LogStream

/// One input with the tree that can open it.
package struct EvidenceFile {
  let tree: EvidenceTree
  let entry: EvidenceEntry
  var kind: EvidenceKind
  /// The container that the log's path in a bundle names.
  var container: String?
  /// The position of a log among the pieces of a paste, which share one path.
  var piece: Int?
  /// The path relative to the user's argument, as shown in evidence and diffs.
  package var path: String { entry.path }

  /// Reads the file whole, up to a bound.
  ///
  /// - Returns: The bytes and whether the file was longer.
  package func contents(limit: Int) throws(LogStreamError) -> (bytes: [UInt8], isCut: Bool) {
    try Self.contents(of: tree.open(entry), limit: limit)
  }

  static func contents(
    of source: any ByteSource, limit: Int
  ) throws(LogStreamError) -> (bytes: [UInt8], isCut: Bool) {
    let bytes = try start(of: source, limit + 1)
    return (Array(bytes.prefix(limit)), bytes.count > limit)
  }

  /// Reads a source until it has at least `wanted` bytes or ends.
  static func start(of source: any ByteSource, _ wanted: Int) throws(LogStreamError) -> [UInt8] {
    var bytes: [UInt8] = []
    var chunk = [UInt8](repeating: 0, count: min(wanted, 1 << 16))
    while bytes.count < wanted {
      var failure: LogStreamError?
      let count = chunk.withUnsafeMutableBytes { buffer -> Int in
        do throws(LogStreamError) {
          return try source.read(into: buffer)
        } catch {
          failure = error
          return 0
        }
      }
      if let failure { throw failure }
      guard count > 0 else { break }
      bytes += chunk[..<count]
    }
    return bytes
  }
}
