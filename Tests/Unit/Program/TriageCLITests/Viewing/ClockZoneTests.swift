import Findings
import Foundation
import Intake
import Platform
import TestSupport
import Testing

struct ClockZoneTests {
  private static let berlin = "CET-1CEST,M3.5.0,M10.5.0/3"

  private static func time(_ text: String) throws -> Timestamp {
    try #require(Timestamp(rfc3339: text))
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
    let (zone, time) = (try #require(ClockZone.named(name)), try Self.time(time))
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

  @Test(arguments: [0, 3, 40, 500])
  func aCutFileIsNoZone(count: Int) throws {
    let folder = try TemporaryFolder()
    let whole = try Data(contentsOf: URL(filePath: "/usr/share/zoneinfo/Europe/Berlin"))
    try whole.prefix(count).write(to: URL(filePath: folder.path + "/Cut"))
    try whole.write(to: URL(filePath: folder.path + "/Whole"))
    #expect(ClockZone.named("Cut", in: folder.path) == nil)
    #expect(ClockZone.named("Whole", in: folder.path) != nil)
  }

  @Test(arguments: [
    "/usr/share/zoneinfo/Europe/Berlin", ":/usr/share/zoneinfo/Europe/Berlin",
    "../zoneinfo/Europe/Berlin", "CET-1/../../zoneinfo/Europe/Berlin", "Europe/Berlin\0",
  ])
  func aSettingCannotNameAPath(setting: String) {
    #expect((ClockZone.named(setting) ?? ClockZone(rule: setting)) == nil)
  }

  @Test(arguments: [
    ("EST5", true), ("<+04>-4", true), ("IST-5:30", true), ("Europe/Nowhere", false),
    ("CEST", false), ("", false), ("CET-1CEST,M13.5.0,M10.5.0", false), ("EST5 x", false),
  ])
  func aMalformedRuleIsNotTakenForUTC(rule: String, isZone: Bool) {
    #expect((ClockZone(rule: rule) != nil) == isZone)
  }

  @Test func threadsThatReadSeveralZonesEachGetTheirOwn() {
    let hours: [Int64] = Array(1...12)
    let offsets = Threads.map(hours, threads: 6) { hour in
      ClockZone(rule: "ABC-\(hour)")?.offset(at: Timestamp(nanoseconds: 0)).seconds
    }
    #expect(offsets == hours.map { hour in hour * 3600 })
  }
}
