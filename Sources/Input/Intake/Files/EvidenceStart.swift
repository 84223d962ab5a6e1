package import EvidenceFiles
import LogImport
package import LogStream

/// The first bytes of an input, read so that it can still be opened at its start, even a pipe.
package struct EvidenceStart {
  /// The first bytes as UTF-8 with line feeds.
  package let text: [UInt8]
  /// Whether the input ends within them.
  let isComplete: Bool
  /// Why the input ends early, if it is damaged within them.
  let failure: LogStreamError?
  /// The original line numbers of `text`; nil if no line was joined or left out.
  let rewritten: (any RewrittenText)?
  private let stored: EvidenceEntry
  private let encoding: SavedForm?

  /// Reads up to `limit` bytes.
  ///
  /// - Throws: Why not a single byte can be read.
  package init(
    _ entry: EvidenceEntry, limit: Int = EvidenceKind.headBytes
  ) throws(LogStreamError) {
    let (bytes, failure) = try entry.open().readableBytes(limit: limit)
    if let failure, bytes.isEmpty { throw failure }
    self.failure = failure
    isComplete = bytes.count < limit
    stored =
      entry.isPipe && isComplete && failure == nil
      ? EvidenceEntry(path: entry.path, bytes: bytes) : entry.continuing(bytes)
    encoding = SavedForm(
      encodingOf: Array(bytes.prefix(EvidenceKind.headBytes)), wasUTF16: entry.isUTF16)
    let decoded = encoding?.lines(of: MemorySource(bytes))
    text = decoded?.readableBytes(limit: .max).bytes ?? bytes
    rewritten = decoded?.rewritten
  }

  /// Opens the whole input as UTF-8 with line feeds.
  package var entry: EvidenceEntry { encoding.map(stored.saved(as:)) ?? stored }

  /// The bytes by which it is classified: those behind the hole that truncating a log leaves.
  var head: [UInt8] {
    let first = Array(text.prefix(EvidenceKind.headBytes))
    guard first.withByteText({ $0[0..<64].nulRun()?.lowerBound }) == 0 else { return first }
    var rest = Array(first.drop { $0 == 0 })
    // Other files with a hole, such as those of a database, are not worth reading through.
    let isLog = [".log", ".txt", ".out", ".err"].contains { stored.path.contains($0) }
    if !isComplete, isLog, stored.isRereadable, let source = try? entry.open() {
      var block: [UInt8]
      repeat {
        block = source.readableBytes(limit: EvidenceKind.headBytes).bytes
        rest = block.withByteText { $0.dropping($0.end(from: 0) { byte in byte == 0 }).array }
      } while rest.isEmpty && !block.isEmpty
      rest += source.readableBytes(limit: EvidenceKind.headBytes - rest.count).bytes
    }
    return rest.isEmpty ? first : rest
  }

  /// The same input, read up to a higher limit.
  func extended(to limit: Int) throws(LogStreamError) -> EvidenceStart {
    isComplete ? self : try EvidenceStart(stored, limit: limit)
  }
}
