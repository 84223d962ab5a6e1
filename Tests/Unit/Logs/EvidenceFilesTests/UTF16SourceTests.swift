@testable import EvidenceFiles
import LogStream
import Testing

struct UTF16SourceTests {
  /// Converts big-endian units that arrive in two reads.
  private func text(of units: [UInt16], cutAt cut: Int) throws -> [UInt8] {
    let bytes = units.flatMap { [UInt8($0 >> 8), UInt8($0 & 0xFF)] }
    let source = JoinedSource(MemorySource(Array(bytes[..<cut]))) {
      MemorySource(Array(bytes[cut...]))
    }
    return try UTF16Source(source, isBigEndian: true).bytes(limit: .max)
  }

  @Test(arguments: 0...10)
  func onlyTheFirstMarkIsLeftOutWhereverAReadEnds(cut: Int) throws {
    #expect(try text(of: Array("\u{FEFF}😀\u{FEFF}a".utf16), cutAt: cut) == Array("😀\u{FEFF}a".utf8))
  }

  @Test(arguments: 0...8)
  func halfACharacterIsReplaced(cut: Int) throws {
    let units: [UInt16] = [0xDC00, 0xD800, 0x61, 0xD800]
    #expect(try text(of: units, cutAt: cut) == Array("\u{FFFD}\u{FFFD}a\u{FFFD}".utf8))
  }
}
