import LogStream
import Testing

struct ProgramHeaderTests {
  private static let tenOClock: Int64 = 1_767_607_200_000_000_000

  @Test(arguments: [
    "[GIN] 2026/01/05 - 10:00:00 | 200 |",
    "[pid: 7|app: 0] a () {3 vars} [Mon Jan  5 10:00:00 2026] GET /",
    "- -  05/Jan/2026:10:00:00 +0000 \"GET /a.php\" 200",
    "my-host - ann [05/Jan/2026:10:00:00 +0000] \"-\" 400",
    "[Nest] 1  - 01/05/2026, 10:00:00 AM     LOG a", "260105 10:00:00 [Note] a",
    "INFO   | jvm 1    | 2026/01/05 10:00:00 | a",
    "2026-01-05 07:00:00 -03 [7] LOG:  a", "2026-01-05 19:30:00 ACST [7] LOG:  a",
    "2026-01-05 15:30:00 +05:30 [INF] a", "2026-01-05 12:00:00 AM -10:00 a",
    "2026-01-05 01:00:00 PM +03:00 a",
    "2026-01-05 10:00:00 -12 degrees", "2026-01-05 10:00:00 PM2 log",
    #"{"time_local":"05/Jan/2026:10:00:00 +0000"}"#,
    #"{"start_time":"2026-01-05T10:00:00Z","response_code":200}"#,
  ])
  func theTimeIsRead(line: String) { #expect(records(line + "\n").map(\.time) == [Self.tenOClock]) }

  @Test(arguments: [
    "[Nest] 1  - 05/01/2026, 10:00:00     LOG a", #"{"start_time":"2026-01-05T10:00:00Z"}"#,
  ])
  func aDoubtfulTimeIsNotRead(line: String) { #expect(records(line + "\n").map(\.time) == [nil]) }

  @Test(
    arguments: [
      (#"{"level":400,"level_name":"ERROR"}"#, .error),
      (#"{"@level":"warn","@message":"a"}"#, .warning),
      (#"{"s":"D2"}"#, .debug), ("2026-01-05T10:00:00Z E! a", .error),
      ("2026-01-05 10:00:00 UTC [7] [unknown]@[unknown] LOG:  a", .info),
      ("2026-01-05 10:00:00 it said LOG:  a", nil),
    ] as [(String, Level?)])
  func theLevelIsRead(line: String, level: Level?) {
    #expect(records(line + "\n").map(\.level) == [level])
  }

  @Test func eachEntryOfASlowLogIsOneRecordAtItsTimestamp() {
    let entry =
      "# User@Host: a[a] @ b []\n# Query_time: 2.5 \nSET insert_id=3,timestamp=1767607200;\nDO\n1;\n"
    let found = records(
      "# Time: 260105 12:00:00\n" + entry + entry + "mysqld, Version: 8. started with:\n")
    #expect(found.map(\.line) == [2, 7, 12])
    #expect(found.map(\.time) == [Self.tenOClock, Self.tenOClock, nil])
  }
}
