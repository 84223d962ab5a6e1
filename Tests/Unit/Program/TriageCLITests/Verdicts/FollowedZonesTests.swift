import ComposeFile
import Findings
import Intake
import LogStream
import TestSupport
import Testing

@testable import Monitoring

/// A piped line without a zone is read in its service's `TZ`, unless the image ignores that.
struct FollowedZonesTests {
  private static let compose: String = """
    services:
      west: {image: mail, environment: {TZ: EST5}}
      east: {image: mail, environment: {TZ: EET-2}}
      plain: {image: mail}
    """
  /// 2026-03-02 12:00:00 UTC.
  private static let noon = Timestamp(nanoseconds: 1_772_452_800_000_000_000)

  /// The minutes from noon to the time of a line that arrives then, some seconds after the first.
  private func minutes(of clock: String, from service: String, after delay: Int64) throws -> Int? {
    let project = ComposeProject(files: ["compose.yaml"], environmentFiles: []) { _ in
      Array(Self.compose.utf8)
    }
    var zones = try #require(FollowedZones(project))
    let lines = "plain-1  | 2026-03-02 08:00:00,000 INFO opened\n"
    let log = lines + "\(service)-1  | 2026-03-02 \(clock):00,000 ERROR no template\n"
    var time: Int64?
    try LogReader().read(from: MemorySource(Array(log.utf8))) { record in
      let arrival = Self.noon.adding(seconds: record.line == 1 ? -delay : 0)
      let corrected = zones.corrected(record, arrivingAt: arrival)
      if record.line == 2 { time = corrected.time }
    }
    return time.map { time in Int(Timestamp(nanoseconds: time).seconds(since: Self.noon) / 60) }
  }

  @Test(arguments: [("07:00", "west", 0), ("14:00", "east", 0), ("07:00", "plain", -300)])
  func aLineIsReadInTheZoneOfItsService(clock: String, service: String, expected: Int) throws {
    #expect(try minutes(of: clock, from: service, after: 0) == expected)
  }

  @Test func aZoneThatPutsALineIntoTheFutureIsIgnored() throws {
    #expect(try minutes(of: "11:30", from: "west", after: 0) == -30)
  }

  @Test(arguments: [(Int64(60), 0), (0, -120)])
  func onlyANewLineShowsThatItsClockIsUTC(delay: Int64, expected: Int) throws {
    #expect(try minutes(of: "12:00", from: "east", after: delay) == expected)
  }

  @Test(arguments: [true, false]) func onlyAWatchOfAPipeNeedsTheZones(readsInput: Bool) throws {
    let folder = try TemporaryFolder()
    try folder.write("compose.yaml", Self.compose)
    var options = WatchOptions()
    options.readsInput = readsInput
    options.composeFiles = [folder.path + "/compose.yaml"]
    let hasZones = withExtendedLifetime(folder) { options.zonesOfInput([:]) != nil }
    #expect(hasZones == readsInput)
  }
}
