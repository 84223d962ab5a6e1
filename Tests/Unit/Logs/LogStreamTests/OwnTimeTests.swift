import LogStream
import Testing

struct OwnTimeTests {
  @Test(
    arguments: [
      ("1.7953920015e+09", 1_795_392_001_500_000_000), ("1.795392E12", 1_795_392_000_000_000_000),
      ("1.5e+03", nil), ("1.5e+99", nil), ("1.5", nil),
    ] as [(String, Int64?)])
  func anEpochMayHaveAnExponent(text: String, nanoseconds: Int64?) {
    #expect(text.withByteText { InstantParser.epoch($0) } == nanoseconds)
  }

  @Test(arguments: [
    ("2026-11-23 09:00:01,120 INFO a", true), (#"{"time":"2026-11-23 09:00:01"}"#, true),
    ("1:M 23 Nov 2026 09:00:01.123 * a", true), ("2026-11-23T09:00:01Z a", false),
    ("2026-11-23 09:00:01 UTC [7] LOG:  a", false), ("2026-11-23T09:00:01+02:00 a", false),
    (#"{"ts":1795392001}"#, false),
    ("2026-11-23T09:00:01.000000001Z 2026-11-23 09:00:01 a", false),
  ])
  func aTimeWithoutAZoneIsKnownAsOne(line: String, lacksZone: Bool) throws {
    var found: [Bool] = []
    try LogReader().read(from: MemorySource(line)) { found.append($0.hasTimeWithoutZone) }
    #expect(found == [lacksZone])
  }
}
