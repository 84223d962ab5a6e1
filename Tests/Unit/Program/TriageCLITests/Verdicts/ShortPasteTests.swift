import TestSupport
import Testing

@testable import TriageCLI

/// A few pasted lines, with nothing else known about the stack.
@Suite struct ShortPasteTests {
  private static func report(_ lines: String..., format: String = "terminal") throws -> String {
    try report(lines, format: format)
  }

  private static func report(_ lines: [String], format: String = "terminal") throws -> String {
    let folder = try TemporaryFolder()
    try folder.write("paste.log", lines.joined(separator: "\n") + "\n")
    return withExtendedLifetime(folder) {
      AnalyzeCommand.run(arguments: [
        folder.path + "/paste.log", "--width", "1000", "--format", format,
      ]).output
    }
  }

  @Test(arguments: [(3, "FAULTY  till has crashed: exit status 3"), (0, "UNKNOWN")])
  func twoLinesShowTheServiceAndItsExit(status: Int, start: String) throws {
    let report = try Self.report("till-1 | counting the coins", "till-1 exited with code \(status)")
    #expect(report.hasPrefix(start))
  }

  @Test(arguments: [("till-1", true), ("worker", false)])
  func anExitBelowLinesWithoutPrefixCountsIfComposeWroteIt(name: String, isCrash: Bool) throws {
    let report = try Self.report("counting the coins", "\(name) exited with code 1")
    #expect(report.contains("has crashed") == isCrash)
  }

  @Test(arguments: [("", "the service"), ("till-1  | ", "till")])
  func onlyANameOfTheStackStandsInAFix(prefix: String, name: String) throws {
    let report = try Self.report(prefix + "fatal: open /etc/till.toml: no such file or directory")
    #expect(report.contains("recreate \(name)"))
  }

  @Test(arguments: [("already exists", false), ("does not exist", true)])
  func whatExistsIsNotCalledMissing(ending: String, isMissing: Bool) throws {
    let report = try Self.report(
      #"fatal: migration failed: pq: relation "coins" \#(ending)"#, format: "json")
    #expect(report.contains("is missing: coins") == isMissing)
    #expect(report.contains("already exists: coins") != isMissing)
  }

  @Test func aMissingBucketIsNotNamedAfterTheUploadedFile() throws {
    let report = try Self.report(
      "fatal: cannot upload /tmp/coins.csv: The specified bucket does not exist", format: "json")
    #expect(report.contains(#"he bucket does not exist""#), "\(report)")
  }

  @Test func aFixThatOnlyRepeatsTheHeadlineIsLeftOut() throws {
    let report = try Self.report("panic: runtime error: index out of range [3] with length 3")
    #expect(report.hasPrefix("FAULTY"))
    #expect(!report.contains("does not have this bug"))
  }

  @Test(arguments: [
    ("unable to open database file", "GITEA__database__PATH"),
    ("dial tcp 10.0.0.3:5432: connect: connection refused", "GITEA__database__HOST"),
  ])
  func aLineThatWrapsAnyErrorGetsTheFixOfItsReason(reason: String, setting: String) throws {
    let report = try Self.report(
      "gitea-1  | [E] ORM engine initialization attempt #1/10 failed. Error: \(reason)",
      "gitea-1 exited with code 1")
    #expect(report.contains(setting))
  }

  @Test func aLineWhosePrefixACarriageReturnOverwroteStaysWithItsService() throws {
    let report = try Self.report(
      #"till-1  | /run.sh: line 2: $'\r': command not found"#,
      ": No such file or directory 3: /etc/till.env",
      #"till-1  | /run.sh: line 4: $'\r': command not found"#, "till-1 exited with code 1")
    #expect(report.hasPrefix("FAULTY  till"))
    #expect(!report.contains("unknown"))
  }

  @Test func aCauseInTheMiddleOfALongTraceIsShown() throws {
    let frames = (1...30).map { "\tat org.example.pool.Pool.open\($0)(Pool.java:\($0))" }
    let report = try Self.report(
      ["2026-01-01 10:00:00 ERROR Application run failed", "a.b.PoolException: no pool"] + frames
        + ["Caused by: java.net.UnknownHostException: ledger"] + frames)
    #expect(report.contains("paste.log:33\n"))
    #expect(report.contains("UnknownHostException: ledger"))
  }

  @Test(arguments: [("Starting till version 2", false), ("counting the coins", true)])
  func aSecondBannerLeavesTheErrorOfTheFirstRunBehind(line: String, isBlamed: Bool) throws {
    let report = try Self.report(
      "Starting till version 2", "error: open /var/till/day.db: permission denied", line,
      "error: the drawer is jammed")
    #expect(report.prefix { $0 != "\n" }.contains("day.db") == isBlamed)
  }

  @Test func aLineWithTheLevelOfAnErrorIsNoBanner() throws {
    let error = "[ERROR] open /boot/day.db: permission denied"
    let report = try Self.report(error, "counting", error, "error: the drawer is jammed")
    #expect(report.prefix { $0 != "\n" }.contains("day.db"))
  }

  @Test(arguments: [("counting the coins", true), ("GET /coins 200", false)])
  func lastWordsCountOnlyIfTheProgramNeverServed(before: String, counts: Bool) throws {
    let report = try Self.report(
      before, "the router shop@docker uses a non-existent resolver: till")
    #expect(report.contains("ends its log with an error") == counts)
  }

  @Test func aBannerAloneRepairsNothing() throws {
    let report = try Self.report(
      "Starting till version 2", "error: open /var/till/day.db: permission denied",
      "Starting till version 2")
    #expect(report.contains("permission denied"))
  }
}
