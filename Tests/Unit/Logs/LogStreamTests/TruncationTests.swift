import LogImport
import LogStream
import TestSupport
import Testing

/// Every sample, cut at every byte, is read without a trap and with all its bytes accounted for.
struct TruncationTests {
  /// Four lines hold every part of a format, and keep the number of cuts low.
  private static func sample(_ reader: FuzzedReader) -> [UInt8] {
    var generator = SeededGenerator(seed: FuzzTests.seed)
    let bytes = reader.seed(&generator)
    if reader == .frames || reader == .journal { return bytes }
    let lines = bytes.split(separator: UInt8(ascii: "\n"))
    return (lines.prefix(2) + lines.suffix(2)).flatMap { $0.prefix(300) + [UInt8(ascii: "\n")] }
  }

  private static func isAccountedFor(_ bytes: [UInt8]) -> Bool {
    let sum = records(bytes, chunk: 512).statistics
    return sum.readBytes + sum.damagedBytes + sum.cutBytes + sum.skippedBytes == bytes.count
  }

  @Test(arguments: FuzzedReader.allCases.filter { $0 != .tar && $0 != .zip })
  func formats(_ reader: FuzzedReader) {
    let bytes = Self.sample(reader)
    #expect((0...bytes.count).filter { !Self.isAccountedFor(Array(bytes[..<$0])) } == [])
  }

  @Test(arguments: LineCorpus.application)
  func headers(_ line: String) {
    let bytes = Array(line.utf8.prefix(160))
    // One input of all cuts spares a reader for each.
    #expect(Self.isAccountedFor((0...bytes.count).flatMap { bytes[..<$0] + [UInt8(ascii: "\n")] }))
  }

  private static let saved: [[UInt8]] =
    [
      "> ```\n> 2026-01-02 03:04:05 ERROR no\n> ```\n",
      "  1\tERROR a\n  2\tERROR b\n  3\tERROR c\n",
      "logs/db.log:12:2026-01-02 03:04:05 ERROR \u{201C}no\u{201D}\n",
      "^[[36mdb-1  | ^[[0mERROR no\n",
      #"{"events":[{"logStreamName":"db","timestamp":1795393288668,"message":"ERROR \u00e9"}]}"#,
      "timestamp;message;container\n1795393288668;\"ERROR \"\"no\"\"\";db\n", "ERROR a\rERROR b\r",
    ].map { Array($0.utf8) } + [
      Array("plain\n".utf8) + EncodingTests.wide("ERROR no route\r\nend\r\n")
    ]

  @Test(arguments: saved)
  func savedForms(_ bytes: [UInt8]) {
    var forms = 0
    for length in 0...bytes.count {
      let cut = Array(bytes[..<length])
      guard let form = SavedForm(encodingOf: cut) ?? SavedForm(head: cut, size: length) else {
        continue
      }
      forms += 1
      #expect(
        Self.isAccountedFor(form.lines(of: MemorySource(cut)).readableBytes(limit: .max).bytes))
    }
    #expect(forms > 0)
  }

  @Test(arguments: [
    PasteSamples.session, PasteSamples.issue, PasteSamples.actions, PasteSamples.gitLab,
    PasteSamples.journal, "PS C:\\> docker ps\n" + PasteSamples.listing,
  ])
  func pastes(_ text: String) throws {
    let bytes = Array(text.utf8)
    let whole = try #require(PasteStyle(head: bytes))
    for length in 0...bytes.count {
      let cut = Array(bytes[..<length])
      let pieces = Paste(cut, style: PasteStyle(head: cut) ?? whole).pieces
      let lines = cut.count { $0 == UInt8(ascii: "\n") } + 1
      #expect(pieces.allSatisfy { $0.padded.count { $0 == UInt8(ascii: "\n") } <= lines })
    }
  }
}
