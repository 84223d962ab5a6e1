@testable import TriageCLI
import TestSupport
import Testing

/// A container may run while the program in it is dead.
struct StuckProgramTests {
  private static let ready = "Server listening on 0.0.0.0:80"
  private static let broken = "sqlite3.OperationalError: no such table: orders"
  private static let refused = "ERROR dial tcp 10.0.0.7:81: connect: connection refused"
  private static let retries = Array(
    repeating: "WARN dial tcp 10.0.0.7:81: connect: connection refused", count: 8)
  private static let work = Array(repeating: "job done", count: 8)
  private static let waits = Array(repeating: "Waiting for database at db:5432...", count: 4)

  private static func isHealthy(
    _ lines: [String], started: String = "10:00", health: String = ""
  ) throws -> Bool {
    try report(lines, started: started, health: health).hasPrefix("HEALTHY")
  }

  private static func report(
    _ lines: [String], started: String = "10:00", health: String = "", image: String = "shop",
    format: String = "terminal"
  ) throws -> String {
    let folder = try TemporaryFolder()
    try folder.write("app.log", lines.map { "2026-01-01T10:01:00.000000000Z \($0)\n" }.joined())
    try folder.write(
      "inspect.json",
      """
      [{"Id":"a","Name":"/app","HostConfig":{},"Config":{"Image":"\(image)"},
      "State":{"Status":"running","Running":true,"StartedAt":"2026-01-01T\(started):00Z"\(health)}}]
      """)
    return withExtendedLifetime(folder) {
      AnalyzeCommand.run(arguments: [folder.path, "--format", format]).output
    }
  }

  @Test(arguments: [
    ["zork: cannot parse the value of /etc/zork.conf"],
    [ready, "ERROR: open /data/a: permission denied"],
    ["FATAL: zork blorb", "bye"], waits, [ready, broken, broken, broken],
    ["Traceback (most recent call last):", "  File \"a.py\", line 1, in f", broken],
    ["start", broken, "start", broken, "start", broken, "start"],
    [ready, "[nodemon] app crashed - waiting for file changes before starting..."],
    [ready, refused, refused], [ready] + retries,
    [ready, "FATAL listen tcp :81: bind: address already in use"],
  ])
  func aProgramThatIsStuckIsNotHealthy(lines: [String]) throws {
    #expect(try !Self.isHealthy(lines))
  }

  @Test(arguments: [
    ["FATAL: zork blorb", ready], waits + ["connected"], [ready, refused],
    [ready, refused, refused] + work,
    [ready] + retries + work,
    ["rm: cannot remove '/run/app.pid': No such file or directory", "Starting worker"],
  ])
  func oneThatWentOnIs(lines: [String]) throws {
    #expect(try Self.isHealthy(lines))
  }

  @Test(arguments: [[ready, "ERROR: zork blorb"], ["ERROR: zork blorb", "job done"]])
  func anErrorThatNothingHasEndedIsNamed(lines: [String]) throws {
    let report = try Self.report(lines)
    #expect(
      report.hasPrefix("UNKNOWN") && report.contains("runs, but logged an error"), "\(report)")
  }

  @Test(arguments: [
    ("duplicate key value violates unique constraint", true), ("zork blorb", false),
  ])
  func aProductsNoiseMayFillItsLog(error: String, isHealthy: Bool) throws {
    let lines = ["ERROR:  \(error)", "DETAIL:  Key (a)=(1) already exists."]
      .map { "2026-01-01 10:01:00.000 UTC [7] " + $0 }
    let report = try Self.report([Self.ready] + (1...8).flatMap { _ in lines }, image: "postgres")
    #expect(report.hasPrefix("HEALTHY") == isHealthy)
  }

  @Test(arguments: [("error", true), ("info", false)])
  func anInfoLineIsNoError(level: String, isError: Bool) throws {
    let report = try Self.report([Self.ready, #"{"level":"\#(level)","msg":"zork"}"#] + Self.work)
    #expect(report.hasPrefix(isError ? "UNKNOWN" : "HEALTHY") && report.contains("zork") == isError)
  }

  @Test(arguments: [("EADDRNOTAVAIL", true), ("PageAddrNotAvail", false)])
  func aWordingDoesNotBeginWithinAName(code: String, isNamed: Bool) throws {
    #expect(
      try Self.report(["FATAL: zork \(code)"], format: "json").contains("setting-invalid")
        == isNamed)
  }

  @Test func wordsOfAnEarlierRunDoNotCount() throws {
    #expect(try Self.isHealthy(["FATAL: zork blorb"], started: "10:05"))
  }

  @Test func aHealthCheckThatPassesEndsNoFatalLine() throws {
    #expect(try !Self.isHealthy(["FATAL: zork blorb"], health: #","Health":{"Status":"healthy"}"#))
  }
}
