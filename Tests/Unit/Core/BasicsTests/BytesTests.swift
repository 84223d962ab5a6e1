import Basics
import Testing

struct BytesTests {
  @Test(arguments: ["", "aab", "ab", "é"])
  func aPartOfATextIsFound(_ part: String) { #expect("aaabé".containsBytes(of: part)) }

  @Test(arguments: ["ba", "AB", "éa", "e\u{301}"])
  func otherBytesAreNotFound(_ part: String) { #expect(!"aaabé".containsBytes(of: part)) }

  @Test func emptyLinesKeepTheirNumbers() {
    #expect(Array("a\n\nb\n".utf8).splitAtLineFeeds() == [[0x61], [], [0x62], []])
  }

  @Test(
    arguments: [([0xc3, 0xa9], true), ([0xe9], false), ([0x61, 0], false)] as [([UInt8], Bool)])
  func onlyValidUTF8WithoutAZeroIsText(_ bytes: [UInt8], _ isText: Bool) {
    #expect(bytes.isUTF8Text == isText)
  }
}
