import Findings
import Foundation
import Intake
import Live
import Monitoring
import TestSupport
import Testing

@testable import TriageCLI

/// What the environment and the machine add to the cases in `Tests/Cases/time-zones`.
struct TimeZoneTests {
  private static let berlin = "Europe/Berlin"
  /// 2026-07-01 14:27 in Berlin.
  private static let now = "1782908820"

  private static func view(_ options: [String], _ environment: [String: String]) throws
    -> CommandLineProgram.Outcome
  {
    let log = Repository.root.path + "/Tests/Cases/time-zones/one-zone-for-input-and-output/web.log"
    let environment = environment.merging(["SOURCE_DATE_EPOCH": now]) { own, _ in own }
    return ViewCommand.run(
      arguments: [log] + options,
      terminal: Terminal(environment: environment, outputIsTerminal: false))
  }

  @Test(
    arguments: [
      ([], ["LOGTRIAGE_TIMEZONE": berlin], "CEST"),
      ([], ["LOGTRIAGE_TIMEZONE": "local", "TZ": ":" + berlin], "CEST"),
      (["--timezone", "local"], ["TZ": "EST5EDT,M3.2.0,M11.1.0"], "EDT"),
      (["--timezone", "UTC"], ["LOGTRIAGE_TIMEZONE": berlin], "UTC"),
      ([], ["TZ": berlin], "UTC"),
    ] as [([String], [String: String], String)])
  func theOptionOutranksTheVariableAndTheMachineChoosesNothing(
    options: [String], environment: [String: String], zone: String
  ) throws {
    #expect(try Self.view(options, environment).output.hasPrefix("-- 2026-07-01 \(zone)\n"))
  }

  @Test func aClockTimeIsExplainedWhereTheMachineHasAnotherZone() throws {
    #expect(
      try Self.view(["--since", "14:25"], ["TZ": Self.berlin]).errors
        == "note: --since 14:25 was read as UTC, which is 16:25:00 CEST on this machine; "
        + "for local time, add --timezone local\n")
  }

  @Test(
    arguments: [
      (["--since", "14:25"], [:]), (["--since", "10m"], ["TZ": berlin]),
      (["--since", "2026-07-01T12:25:00Z"], ["TZ": berlin]),
      (["--since", "14:25", "--timezone", "UTC"], ["TZ": berlin]),
      (["--since", "14:25", "--quiet"], ["TZ": berlin]),
      (["--since", "14:25"], ["TZ": berlin, "LOGTRIAGE_TIMEZONE": "local"]),
    ] as [([String], [String: String])])
  func aTimeThatCannotBeMisreadGetsNoNote(options: [String], environment: [String: String]) throws {
    #expect(try Self.view(options, environment).errors == "")
  }

  @Test(arguments: [
    ("14:25", true, "2026-07-01T12:25:00Z"), ("2026-01-01T14:25", true, "2026-01-01T13:25:00Z"),
    ("10m", true, "10m"), ("2026-01-01T14:25", false, "2026-01-01T14:25"),
  ])
  func theEngineGetsAClockTimeInUTC(since: String, isChosen: Bool, passed: String) throws {
    var words = try CommandWords(["--since", since], of: WatchCommand.syntax)
    words.zone = isChosen ? ClockZone(rule: "CET-1CEST,M3.5.0,M10.5.0/3") : nil
    #expect(try WatchOptions(words, ["SOURCE_DATE_EPOCH": Self.now]).since == passed)
  }

  @Test func aBackgroundThreadKeepsTheZoneOfItsCommand() throws {
    let zone = try #require(ClockZone(offset: "+02:00"))
    let background = ClockZone.$shown.withValue(zone) { Background { ClockZone.shown } }
    #expect(background.value == zone)
    #expect(ClockZone.shown == .utc)
  }
}
