import TestSupport
import Testing

@testable import TriageCLI

/// The verdict on a saved log follows from its work and its runs, without any cause.
struct WorkSinceTests {
  private static func isFaulty(_ lines: [String]) throws -> Bool {
    try report(lines).hasPrefix("FAULTY")
  }

  private static func report(_ lines: [String], format: String = "terminal") throws -> String {
    let folder = try TemporaryFolder()
    try folder.write("app.log", lines.joined(separator: "\n") + "\n")
    return withExtendedLifetime(folder) {
      AnalyzeCommand.run(arguments: [folder.path, "--format", format]).output
    }
  }

  private static func requests(_ path: String, _ status: Int, _ count: Int = 1) -> [String] {
    Array(repeating: "INFO: 10.0.0.1:4000 - \"GET \(path) HTTP/1.1\" \(status)", count: count)
  }

  @Test(arguments: [("/health", 300, true), ("/b", 20, true), ("/b", 300, false), ("/a", 1, false)])
  func aFailedRouteStaysAFaultUntilItSucceedsOrIsLostInWork(path: String, count: Int, stays: Bool)
    throws
  {
    #expect(try Self.isFaulty(Self.requests("/a", 500) + Self.requests(path, 200, count)) == stays)
  }

  @Test(arguments: [(500, true), (502, false)])
  func onlyTheErrorsOfAGatewayEndWithItsStart(status: Int, stays: Bool) throws {
    let lines = Self.requests("/a", status, 15) + Self.requests("/b", 200, 30)
    let stamped = zip(10..., lines).map { "2026-01-01T10:00:\($0).000000000Z \($1)" }
    #expect(try Self.isFaulty(stamped) == stays)
  }

  @Test(arguments: [([], true), (["INFO reading the settings"], false)])
  func aRestartClearsOnlyTheErrorsOfAFailedStart(banner: [String], stays: Bool) throws {
    let ready = ["INFO Listening on 0.0.0.0:80"]
    let errors = Array(repeating: "ERROR the drawer is jammed", count: 3)
    let report = try Self.report(ready + Self.requests("/a", 200) + banner + errors + ready)
    #expect(report.contains("restarted after its last error") == stays, "\(report)")
  }

  @Test(arguments: [("/a", true), ("/b", false), ("/health", false)])
  func anErrorOfAnAnsweredRequestEndsWithTheSameRequest(path: String, isOver: Bool) throws {
    let lines = Self.requests("/b", 200) + ["the lookup failed"] + Self.requests("/a", 200)
    #expect(try Self.report(lines + Self.requests(path, 200, 12)).hasPrefix("HEALTHY") == isOver)
  }

  @Test(arguments: [
    ("tillError: null", false), ("tile 7 is missing", false), ("tillError: jammed", true),
  ])
  func anEmptyFieldOrAMildWordIsNoFault(line: String, isError: Bool) throws {
    let report = try Self.report(Self.requests("/a", 200) + [line, line, line])
    #expect(report.hasPrefix("HEALTHY") != isError, "\(report)")
  }

  @Test(arguments: [("ERROR", true), ("WARNING", false)])
  func theNotesOfAWorkingServiceHaveItsErrors(level: String, isNoted: Bool) throws {
    let report = try Self.report(
      ["\(level): the drawer is jammed"] + Self.requests("/a", 200, 12), format: "json")
    #expect(report.contains("has logged an error lately: ") == isNoted)
  }

  @Test func theErrorOfAFailedRequestGoesBeforeAnUnknownOneOfTheStart() throws {
    let lines =
      ["ERROR: failed to load the plugin 'extras': bad luck"] + Self.requests("/b", 200, 2)
      + ["ERROR: the drawer is jammed", "one", "two", "three", "four"] + Self.requests("/a", 500)
    #expect(try Self.report(lines).hasPrefix("FAULTY  app: GET /a fails with the drawer is jammed"))
  }

  @Test(arguments: [500, 200], ["junit", "sarif", "github"])
  func aFaultWithoutACauseReachesAPipeline(status: Int, format: String) throws {
    let report = try Self.report(Self.requests("/a", status), format: format)
    #expect(report.contains("GET /a") == (status == 500), "\(report)")
  }

  @Test(arguments: [("10.0.0.1:4000 [404]: GET /a.php -", true), ("open /a.php:", false)])
  func theReasonOfARefusalIsNoError(start: String, isWell: Bool) throws {
    let report = try Self.report(Self.requests("/b", 200) + [start + " No such file or directory"])
    #expect(report.hasPrefix("HEALTHY") == isWell)
  }

  @Test(arguments: [(1, true), (8, false)])
  func aProgramThatGoesOnLoggingHasNotDied(lines: Int, hasDied: Bool) throws {
    let later = Array(repeating: "a failed coin was counted again", count: lines)
    #expect(try Self.isFaulty(["FATAL the drawer is jammed"] + later) == hasDied)
  }

  @Test(arguments: [(2, true), (50, false)])
  func oneFailureAfterMuchOfTheSameWorkIsStray(successes: Int, isFault: Bool) throws {
    #expect(
      try Self.isFaulty(Self.requests("/a", 200, successes) + Self.requests("/a", 500)) == isFault)
  }

  @Test(arguments: [(0, true), (9, false)])
  func aRouteThatFailsByTurnsNeedsMoreSuccesses(more: Int, isFault: Bool) throws {
    let turn = Self.requests("/a", 500) + Self.requests("/a", 200, 2)
    #expect(try Self.isFaulty(turn + turn + Self.requests("/a", 200, more)) == isFault)
  }

  @Test(arguments: [true, false])
  func aKillIsNoCrashWhenComposeRecreates(isRecreated: Bool) throws {
    let lines =
      ["Attaching to api-1", "api-1  | hello"] + (isRecreated ? ["api-1 has been recreated"] : [])
    #expect(
      try Self.isFaulty(lines + ["api-1 exited with code 137", "api-1  | hello"]) != isRecreated)
  }

  @Test(arguments: [("shop started", true), ("SELECT started_at FROM jobs", false)])
  func onlyAStartThatRepeatsIsALoop(line: String, isLoop: Bool) throws {
    #expect(try Self.isFaulty((1...6).flatMap { _ in [line, "reading the shelf"] }) == isLoop)
  }

  @Test(arguments: [("db", false), ("web", true)])
  func onlyItsOwnStartEndsAFailedStart(started: String, isFault: Bool) throws {
    let lines = [
      "Creating db ... ", "Creating db ... error", "ERROR: for db  Cannot start service db: zork",
    ]
    #expect(try Self.isFaulty(lines + ["Creating \(started) ... done"]) == isFault)
  }
}
