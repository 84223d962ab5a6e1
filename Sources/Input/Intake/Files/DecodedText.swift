import EvidenceFiles
package import LogStream

/// The input of `redact` as UTF-8: decompressed and converted from UTF-16 where necessary.
package struct DecodedText {
  private let input: ReplayedText
  package private(set) var compression: Compression?
  /// The byte order of UTF-16 text with a byte order mark; nil for any other input.
  private var isBigEndian: Bool?

  /// Detects compression and encoding from the first bytes.
  package init(_ input: ReplayedText) throws(LogStreamError) {
    self.input = input
    var head = try open().bytes(limit: 8)
    compression = head.withUnsafeBytes { Compression(ByteText($0)) }
    if compression != nil { head = try open().bytes(limit: 8) }
    if head.starts(with: [0xFF, 0xFE]) { isBigEndian = false }
    if head.starts(with: [0xFE, 0xFF]) { isBigEndian = true }
  }

  /// How the output differs from the input besides its secrets, one sentence each.
  package var conversions: [String] {
    (compression.map { ["the input is compressed with \($0.rawValue); the output is not"] } ?? [])
      + (isBigEndian == nil ? [] : ["the input is UTF-16; the output is UTF-8"])
  }

  /// Opens the text at its start.
  package func open() throws(LogStreamError) -> any ByteSource {
    var source = try input.open()
    if let compression {
      let limits = EvidenceTree.Limits()
      let scaled = min(input.size, limits.unpackedBytes / limits.ratio) * limits.ratio
      source = try ProgramSource(
        program: compression.rawValue, arguments: ["-dc"], source: source,
        limit: max(limits.unpackedFloor, scaled))
    }
    return isBigEndian.map { UTF16Source(source, isBigEndian: $0) } ?? source
  }
}
