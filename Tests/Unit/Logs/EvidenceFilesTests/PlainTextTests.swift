import Testing

@testable import EvidenceFiles

struct PlainTextTests {
  private static func wide(_ text: String, isBigEndian: Bool) -> [UInt8] {
    ("\u{FEFF}" + text).utf16.flatMap { unit in
      let (high, low) = (UInt8(unit >> 8), UInt8(unit & 0xFF))
      return isBigEndian ? [high, low] : [low, high]
    }
  }

  @Test(arguments: [true, false])
  func wideTextBecomesUTF8(isBigEndian: Bool) {
    let text = "GRÜSSE=1\r\n😀"
    #expect(PlainText.utf8(Self.wide(text, isBigEndian: isBigEndian)) == Array(text.utf8))
  }

  @Test func anythingElseStays() {
    for bytes: [UInt8] in [[], [0xFF], [0xEF, 0xBB, 0xBF, 65], Array("a: 1".utf8)] {
      #expect(PlainText.utf8(bytes) == bytes)
    }
  }
}
