import Testing

@testable import Live

struct LogTailLimitTests {
  @Test(arguments: [("", 10), ("a\nbb\nccc\n", 4), ("a\nbb\nccc\n", 100), ("abcdef", 3)])
  func theNewestLinesAreKept(text: String, limit: Int) {
    var bytes = Array(text.utf8)
    LogTail.keepNewest(&bytes, limit)
    #expect(bytes.count <= limit)
    #expect(Array(text.utf8).suffix(bytes.count) == bytes[...])
  }
}
