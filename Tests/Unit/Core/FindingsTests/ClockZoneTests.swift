import Findings
import Foundation
import Testing

struct ClockZoneTests {
  private static let berlin = "CET-1CEST,M3.5.0,M10.5.0/3"

  private static func time(_ text: String) throws -> Timestamp {
    try #require(Timestamp(rfc3339: text))
  }

  private static func file(_ name: String) throws -> [UInt8] {
    Array(try Data(contentsOf: URL(filePath: "/usr/share/zoneinfo/\(name)")))
  }

  @Test(arguments: [
    ("Europe/Berlin", "2026-03-29T00:59:59Z", "2026-03-29 01:59:59 CET"),
    ("Europe/Berlin", "2026-03-29T01:00:00Z", "2026-03-29 03:00:00 CEST"),
    ("Europe/Berlin", "1995-10-01T12:00:00Z", "1995-10-01 13:00:00 CET"),
    ("Europe/Berlin", "2050-10-30T00:59:59Z", "2050-10-30 02:59:59 CEST"),
    ("Europe/Berlin", "2050-10-30T01:00:00Z", "2050-10-30 02:00:00 CET"),
    ("Australia/Sydney", "2050-12-31T13:00:00Z", "2051-01-01 00:00:00 AEDT"),
    ("Australia/Sydney", "2050-07-01T00:00:00Z", "2050-07-01 10:00:00 AEST"),
    ("America/New_York", "2050-03-13T07:00:00Z", "2050-03-13 03:00:00 EDT"),
    ("Asia/Kathmandu", "2026-01-01T00:00:00Z", "2026-01-01 05:45:00 UTC+0545"),
  ])
  func aTimeHasTheOffsetOfItsOwnDay(name: String, time: String, shown: String) throws {
    let (zone, time) = (try #require(ClockZone(file: try Self.file(name))), try Self.time(time))
    #expect(ClockZone.$shown.withValue(zone) { Phrase.zonedClock(time) } == shown)
  }

  @Test(arguments: [
    ("2026-07-01T14:25:00Z", "2026-07-01T12:25:00Z", "2026-07-01T12:25:00Z"),
    ("2026-10-25T02:30:00Z", "2026-10-25T00:30:00Z", "2026-10-25T01:30:00Z"),
    ("2026-03-29T02:30:00Z", "2026-03-29T01:00:00Z", "2026-03-29T01:00:00Z"),
  ])
  func aClockTimeOccursOnceTwiceOrNever(clock: String, first: String, last: String) throws {
    let times = try #require(ClockZone(rule: Self.berlin)).times(showing: try Self.time(clock))
    #expect([times.lowerBound.description, times.upperBound.description] == [first, last])
  }

  @Test func aPeriodAcrossAChangeOfTheClocksNamesBothZones() throws {
    let ends = try ["2026-10-25T00:30:00Z", "2026-10-25T01:30:00Z"].map(Self.time)
    let period = ClockZone.$shown.withValue(try #require(ClockZone(rule: Self.berlin))) {
      Phrase.period(ends[0], ends[1], showsDay: false)
    }
    #expect(period == "02:30:00 CEST to 02:30:00 CET")
  }

  @Test(arguments: [
    ("+02:00", 7200), ("UTC+2", 7200), ("-0330", -12_600), ("+25", nil), ("2", nil),
  ])
  func anOffsetCountsEastwards(text: String, seconds: Int64?) {
    #expect(ClockZone(offset: text)?.offset(at: Timestamp(nanoseconds: 0)).seconds == seconds)
  }

  @Test func aCutFileIsNoZone() throws {
    let bytes = try Self.file("Europe/Berlin")
    for count in stride(from: 0, to: bytes.count - 40, by: 37) {
      #expect(ClockZone(file: Array(bytes.prefix(count))) == nil)
    }
  }
}
