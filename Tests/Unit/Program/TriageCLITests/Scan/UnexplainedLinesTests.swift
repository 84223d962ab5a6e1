import Findings
import Intake
import LogStream
import Rules
import Testing

/// Warnings and errors that no signature matches.
struct UnexplainedLinesTests {
  private static func templates(_ lines: [String]) throws -> [String] {
    let log = lines.map { "2026-01-02 03:04:05 \($0)\n" }.joined()
    let index = RuleLibrary.empty.index
    let part = try LogPart(streaming: MemorySource(Array(log.utf8)), path: "a.log", index)
    return LogPass([part], index).unexplained.map { "\($0.count) \($0.shape)" }
  }

  @Test func theMostSevereAndFrequentComeFirst() throws {
    let lines = [
      "WARN disk is 1", "WARN late by 1", "WARN late by 2", "ERROR no peer 3", "INFO failed",
    ]
    #expect(try Self.templates(lines) == ["1 no peer <*>", "2 late by <*>", "1 disk is <*>"])
  }

  @Test func theKindsThatMadeRoomStillCount() throws {
    let names = (0..<900).map { String(decoding: String($0).utf8.map { $0 + 49 }, as: UTF8.self) }
    #expect(
      try Self.templates(names.map { "ERROR no file /srv/\($0)/a.txt" }) == ["900 no file <*>"])
  }
}
