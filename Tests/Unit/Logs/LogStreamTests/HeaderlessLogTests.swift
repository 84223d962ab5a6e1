import LogStream
import TestSupport
import Testing

struct HeaderlessLogTests {
  @Test(arguments: [("    2026-01-01T10:00:00.000Z [INFO]  second", 2), ("    2026 rows", 1)])
  func anIndentedLineBeginsARecordOnlyWithDateAndLevel(line: String, records: Int) throws {
    var count = 0
    try LogReader().read(from: MemorySource("first\n\(line)\n")) { _ in count += 1 }
    #expect(count == records)
  }

  @Test(arguments: [("2026-01-01 10:00:00 INFO header\n", true), ("none\n", false)])
  func aLogIsDividedAtTheNextHeaderHoweverFar(last: String, isDivided: Bool) throws {
    let front = String(
      repeating: "a line without a time or a level in front of it\n", count: 30_000)
    let folder = try TemporaryFolder()
    defer { withExtendedLifetime(folder) {} }
    try folder.write("a.log", front + last)
    let (edge, size) = (front.utf8.count, (front + last).utf8.count)
    let division = try #require(LogReader.division(head: Array(front.utf8.prefix(1000))))
    let ranges = try RangeSource.ranges(of: folder.path + "/a.log", size: size, count: 2, division)
    #expect(ranges == (isDivided ? [0..<edge, edge..<size] : [0..<size]))
  }
}
