@testable import Collecting
import Findings
import Testing

struct MountedLogTests {
  /// Seconds after 2026-01-01T10:00:00Z.
  private static func time(_ second: Int64) -> Timestamp {
    Timestamp(nanoseconds: (1_767_261_600 + second) * 1_000_000_000)
  }

  private static func tail(_ text: String, skipped: Int = 0) -> LogFileTail? {
    LogFileTail(Array(text.utf8), size: text.utf8.count + skipped, modified: time(9))
  }

  private static func stamped(_ text: String) -> String {
    let lines = tail(text)?.stampedLines(since: time(0), lastStart: time(5))
    return String(decoding: lines ?? [], as: UTF8.self)
  }

  @Test(arguments: [
    #"{"level":30,"time":176726160%000,"msg":"x"}"#, "Jan  1 10:00:0% box cron[7]: x",
    "[01-Jan-2026 15:30:0% Asia/Kolkata] PHP Warning:  x",
  ])
  func aLineOfAnEarlierRunKeepsItsOwnTime(form: String) {
    let text = ["2", "9"].map { form.replacing("%", with: $0) + "\n" }.joined()
    #expect(Self.stamped(text).hasPrefix("2026-01-01T10:00:02.0"))
  }

  @Test func withoutTimesOnlyTheLastRecordHasTheFilesTime() {
    #expect(Self.stamped("one\ntwo\n") == "one\n2026-01-01T10:00:09.000000000Z two\n")
  }

  @Test(arguments: [("\0\0\0one\n", true), ("a\0b\0\n", false)])
  func theHoleOfATruncationIsNoBinaryData(text: String, isLog: Bool) {
    #expect((Self.tail(text) != nil) == isLog)
  }

  @Test(arguments: [("10:00:03", true), ("09:00:00", false)])
  func aFileIsCutOnlyIfItsContainersLinesAre(first: String, isCut: Bool) {
    let tail = Self.tail("rest\n2026-01-01 \(first) one\n2026-01-01 10:00:09 two\n", skipped: 900)
    #expect(tail?.mayLackLines(since: Self.time(0)) == isCut)
  }

  @Test(arguments: [
    ("a.log.1", true), ("a.log-20260101", true), ("a.log.2.gz", false), ("binlog.01", false),
  ])
  func aRotatedFileIsALog(name: String, isLog: Bool) {
    #expect(MountedLogs.isLogName(name) == isLog)
  }
}
