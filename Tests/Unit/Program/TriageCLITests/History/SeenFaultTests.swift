import Findings
import Intake
import TestSupport
import Testing

@testable import TriageCLI

/// A fault for which a report has found a cause keeps a row, whatever the logs make of its period.
struct SeenFaultTests {
  private static func time(_ second: Int64) -> Timestamp {
    Timestamp(nanoseconds: (1_773_014_400 + second) * 1_000_000_000)
  }

  /// A look at a failure of `api` whose error began at `onset`.
  private func look(at second: Int64, cause id: String?, error: String = "", onset: Int64 = 100)
    -> Sighting
  {
    var sighting = Sighting(of: "api", first: Self.time(second), last: Self.time(second))
    sighting.front = "api"
    sighting.fact = id.map { id in Sighting.Fact(id: id, text: "the report said \(id)") }
    if !error.isEmpty {
      sighting.line = Evidence(source: "day.log", time: Self.time(onset), text: error)
    }
    return sighting
  }

  private func report(_ log: TimedStackLog, _ sightings: [Sighting], _ options: String...) throws
    -> String
  {
    var history = StackHistory()
    history.sightings = sightings
    let folder = try TemporaryFolder()
    try folder.write("day.log", log.text)
    try folder.write(StackHistory.name, String(decoding: history.json, as: UTF8.self))
    return withExtendedLifetime(folder) {
      AnalyzeCommand.run(arguments: [folder.path] + options).output
    }
  }

  /// The causes of the rows for a period of gateway errors that ends with a start.
  private func rows(failing period: Range<Int>, _ sightings: [Sighting]) throws -> [String] {
    var log = TimedStackLog()
    log.add("api-1", at: period.upperBound, "Server listening on port 8000")
    for second in 0..<300 { log.request(at: second, status: period.contains(second) ? 502 : 200) }
    let text = try report(log, sightings, "--width", "200")
    return text.matches(of: /the report said (\S+)/).map { match in String(match.1) }
  }

  @Test(arguments: [(UInt64(1), "another wording", true), (2, "fetch failed", false)])
  func twoLinesAreOneErrorByTheirGroup(hash: UInt64, text: String, isSame: Bool) {
    var seen = look(at: 100, cause: nil, error: "fetch failed")
    seen.line?.errorKey = ErrorGroup.Key(hash: 1, isWarning: false)
    let key = ErrorGroup.Key(hash: hash, isWarning: false)
    #expect(seen.hasError(of: Evidence(source: "day.log", text: text, errorKey: key)) == isSame)
  }

  @Test(arguments: [
    ("start 7: port is already allocated", true), ("port is already allocated elsewhere", false),
  ])
  func linesWithoutAGroupAreOneErrorByTheirIdentity(text: String, isSame: Bool) {
    let seen = look(at: 100, cause: nil, error: "port is already allocated")
    #expect(seen.hasError(of: Evidence(source: "day.log", text: text)) == isSame)
  }

  @Test func aBriefFaultWithACauseIsNoInterruption() throws {
    #expect(try rows(failing: 100..<110, [look(at: 106, cause: "app/port")]) == ["app/port"])
  }

  @Test(arguments: [(true, [3, 3]), (false, [6])])
  func theFewFailuresOfAQuietStackAreTwoFaultsIfReportsFoundTwoCauses(isSeen: Bool, counts: [Int])
    throws
  {
    var log = TimedStackLog()
    for second in stride(from: 0, to: 300, by: 5) {
      let fails = (100...110).contains(second) || (135...145).contains(second)
      log.request(at: second, status: fails ? 500 : 200)
    }
    let looks = [look(at: 112, cause: "app/port"), look(at: 140, cause: "app/login")]
    let told = try ToldIncidents(report(log, isSeen ? looks : [], "--json"))
    #expect(told.recovered.map(\.failedRequests) == counts)
  }

  @Test(arguments: [(Int64(1210), true), (Int64(1300), false)])
  func rareFailuresDoNotGoOnLongAfterTheLastOne(look: Int64, wentOn: Bool) {
    let failures = Burst(
      first: Occurrence(record: 1, line: 1, time: Self.time(0)),
      last: Occurrence(record: 5, line: 5, time: Self.time(1200)), count: 5)
    #expect(failures.wentOn(at: Self.time(look)) == wentOn)
  }

  @Test func aLookWithoutACauseIsNoDiagnosis() {
    var history = StackHistory()
    history.sightings = [look(at: 106, cause: nil)]
    #expect(history.diagnoses(of: "api").isEmpty)
  }

  @Test(arguments: [(Int64(110), 1), (Int64(200), 2)])
  func aCauseThatIsSeenAgainSoonIsOneDiagnosis(second: Int64, count: Int) {
    var history = StackHistory()
    history.sightings = [look(at: 100, cause: "app/port"), look(at: second, cause: "app/port")]
    #expect(history.diagnoses(of: "api").count == count)
  }

  @Test(arguments: [(Int64(150), ["app/port", "app/login"]), (Int64(101), ["app/login"])])
  func aLaterCauseGetsARowOnlyIfItsErrorBeganAfterTheLookBefore(onset: Int64, expected: [String])
    throws
  {
    let looks = [
      look(at: 120, cause: "app/port", error: "wrong port"),
      look(at: 170, cause: "app/login", error: "wrong login", onset: onset),
    ]
    #expect(try rows(failing: 100..<190, looks) == expected)
  }
}
