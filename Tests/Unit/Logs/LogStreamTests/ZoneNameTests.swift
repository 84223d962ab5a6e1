@testable import LogStream
import Testing

/// A time with the short name of a zone is right, or none.
struct ZoneNameTests {
  private static func time(_ line: String) -> Int64? {
    Array(line.utf8).withUnsafeBytes {
      TextHeader.parse(ByteText($0)).time.map { $0 / 1_000_000_000 }
    }
  }

  @Test(
    arguments: [
      ("CET", -3600), ("CEST", -7200), ("EST", 18_000), ("JST", -32_400), ("UTC", 0), ("GMT", 0),
    ] as [(String, Int64)])
  func aKnownZoneMovesTheTime(_ zone: String, _ seconds: Int64) throws {
    let utc = try #require(Self.time("2026-11-23 01:21:28.668 [78] FATAL:  x"))
    #expect(Self.time("2026-11-23 01:21:28.668 \(zone) [78] FATAL:  x") == utc + seconds)
  }

  @Test func aNameOfSeveralZonesGivesNoTime() {
    #expect(Self.time("2026-11-23 01:21:28.668 CST [78] FATAL:  x") == nil)
  }

  @Test(arguments: ["INFO", "WARN", "LOG", "TEST", "HOST"])
  func aLevelOrAWordIsNoZone(_ word: String) {
    #expect(Self.time("2026-11-23 01:21:28 \(word) x") == Self.time("2026-11-23 01:21:28 x"))
  }
}
