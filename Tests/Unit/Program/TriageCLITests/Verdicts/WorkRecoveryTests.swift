import TestSupport
import Testing

@testable import TriageCLI

/// Only the work that failed shows a recovery, and only a run that ended badly a crash.
struct WorkRecoveryTests {
  private static let ready = "INFO Server listening on 0.0.0.0:80"

  private static func report(_ lines: [String]) throws -> String {
    let folder = try TemporaryFolder()
    try folder.write("app.log", lines.joined(separator: "\n") + "\n")
    return withExtendedLifetime(folder) {
      AnalyzeCommand.run(arguments: [folder.path + "/app.log", "--width", "1000"]).output
    }
  }

  private static func stamped(_ lines: [String]) -> [String] {
    lines.enumerated().map { index, line in MadeStack.time(5 * index) + " " + line }
  }

  private static func times(_ count: Int, _ lines: String...) -> [String] {
    Array(repeatElement(lines, count: count).joined())
  }

  private static func request(_ path: String, _ status: Int) -> String {
    "INFO: 10.0.0.1:4000 - \"POST \(path) HTTP/1.1\" \(status)"
  }

  @Test(arguments: [
    (request("/health", 200), "FAULTY"), ("DEBUG pool has 4 slots", "FAULTY"),
    ("INFO receipt 7 was sent", "RECOVERED"),
  ])
  func onlyWorkEndsASeriesOfErrors(later: String, verdict: String) throws {
    let errors = Self.times(12, "ERROR receipt 3: connect to printer:9100: Connection refused")
    let report = try Self.report(Self.stamped([Self.ready] + errors + Self.times(150, later)))
    #expect(report.hasPrefix(verdict), "\(report)")
  }

  @Test(arguments: [(200, 401, "FAULTY"), (500, 200, "RECOVERED")])
  func probesPushNoRequestOut(first: Int, then: Int, verdict: String) throws {
    let work = Self.times(20, Self.request("/a", first)) + Self.times(20, Self.request("/a", then))
    let report = try Self.report(Self.stamped(work + Self.times(300, Self.request("/health", 200))))
    #expect(report.hasPrefix(verdict), "\(report)")
  }

  @Test func aBodyThatIsTooLargeCountsAsRefusedEverywhere() throws {
    let report = try Self.report([Self.request("/a", 200)] + Self.times(9, Self.request("/a", 413)))
    #expect(report.hasPrefix("FAULTY") && !report.contains("failed request"), "\(report)")
  }

  @Test(arguments: [(1, "09", true), (2, "09", false), (1, "01", false)])
  func aJobFailsByItsOwnErrorOnly(worker: Int, second: String, hasFailed: Bool) throws {
    let report = try Self.report([
      "[2026-01-01 10:00:\(second),100: ERROR/ForkPoolWorker-\(worker)] the drawer is jammed",
      "[2026-01-01 10:00:09,200: INFO/ForkPoolWorker-1] Task till.count[7a] succeeded in 0.5s: None",
    ])
    #expect(report.contains("till.count fails") == hasFailed, "\(report)")
  }

  @Test(arguments: [true, false])
  func replicasThatStartOnceAreNoLoop(areReplicas: Bool) throws {
    let lines = (1...5).flatMap { number in
      ["Starting shop", "reading the shelf"].map { "shop-\(areReplicas ? number : 1)  | \($0)" }
    }
    #expect(try Self.report(lines).hasPrefix("FAULTY") != areReplicas)
  }

  @Test(arguments: [("received SIGTERM", false), ("sold a ticket", false), ("KeyError: 7", true)])
  func aLoopNeedsRunsThatEndBadly(last: String, isLoop: Bool) throws {
    let report = try Self.report(Self.times(5, "Starting shop", Self.ready, last))
    #expect(report.contains("keeps crashing") == isLoop, "\(report)")
  }

  @Test(arguments: [("Restarting (1) 40 seconds ago", true), ("Up 40 seconds", false)])
  func aRunThatHasJustBegunEndsNoLoop(listed: String, isLoop: Bool) throws {
    var stack = MadeStack()
    stack.add("api", started: 30, restart: "always", restarts: 6)
    stack.files["ps.jsonl"] = #"{"ID":"api","Names":"shop-api-1","Status":"\#(listed)"}"# + "\n"
    #expect(try (stack.verdict() == "FAULTY") == isLoop)
  }

  @Test(arguments: [(0, false), (3, true)])
  func aServerThatLacksItsCodeIsNotHealthyUntilItServes(served: Int, isWell: Bool) throws {
    let start = Self.times(3, #"Class "Till" not found"#) + [Self.ready]
    let report = try Self.report(start + Self.times(served, Self.request("/a", 200)))
    #expect(report.hasPrefix("HEALTHY") == isWell, "\(report)")
  }

  @Test func theHeadlineIsTheErrorOfTheWorkAndNotThatOfTheStart() throws {
    let start = ["ERROR open /srv/cache: permission denied", Self.ready]
    let report = try Self.report(start + Self.times(4, "ERROR the drawer is jammed"))
    #expect(report.prefix { $0 != "\n" }.contains("the drawer is jammed"), "\(report)")
  }
}
