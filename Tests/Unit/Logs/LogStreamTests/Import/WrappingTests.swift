import Testing

/// Lines that a terminal or a mail program broke are whole again, and no others are joined.
struct WrappingTests {
  /// Broken at the very edge.
  private static func broken(_ line: String, at width: Int) -> String {
    var rest = Substring(line)
    var text = ""
    while !rest.isEmpty {
      text += rest.prefix(width) + "\n"
      rest = rest.dropFirst(width)
    }
    return text
  }

  @Test(arguments: [SavedFormTests.text, SavedFormTests.json])
  func linesOfATerminalAreJoined(_ lines: [String]) throws {
    let found = try SavedFormTests.read(lines.map { Self.broken($0, at: 80) }.joined())
    #expect(found.lines == lines)
    #expect(found.numbers.first == 1)
    #expect(found.numbers.last != lines.count)
  }

  @Test func linesThatWereBrokenBetweenWordsAreJoined() throws {
    let line = SavedFormTests.text[1]
    let found = try SavedFormTests.read(line.replacing(" \"orders", with: "\n\"orders") + "\n")
    #expect(found.lines == [line])
  }

  @Test func aTraceBehindALongLineStays() {
    let line = "2026-11-23 00:21:28.668 ERROR the worker failed and will be started again now"
    #expect(SavedFormTests.isPlain(line + "\nTraceback (most recent call last):\n  File \"a\"\n"))
  }

  @Test func linesThatComeAgainAndAgainStay() {
    let pair = "2026-11-23 00:21:28.668 ERROR no answer of the server on port 5432\nretrying now\n"
    #expect(SavedFormTests.isPlain(String(repeating: pair, count: 5)))
  }
}
