@testable import TriageCLI
import TestSupport
import Testing

/// A container that ran for long has everyday errors in its log, far above the reason of its end.
struct LongRunTests {
  private static let things = "order cart coupon avatar feed mail tag note".split(separator: " ")
  /// More kinds of errors than are kept from the front of a log, and work behind them.
  private static let everyday =
    ["INFO Server listening on 0.0.0.0:80"]
    + things.flatMap { one in things.map { "ERROR \(one) of \($0): No such file or directory" } }
    + (1...200).map { "INFO handled order \($0)" }

  private static func report(_ lines: [String], inspect: String? = nil) throws -> String {
    let folder = try TemporaryFolder()
    try folder.write("db.log", lines.joined(separator: "\n") + "\n")
    if let inspect {
      try folder.write("inspect.json", inspect)
      try folder.write("api.log", "")
    }
    let output = withExtendedLifetime(folder) {
      AnalyzeCommand.run(arguments: [folder.path]).output
    }
    return output.split(separator: "\n").prefix(6).joined(separator: "\n")
  }

  @Test func theReasonAtTheEndStandsBeforeEverydayErrors() throws {
    let report = try Self.report(
      Self.everyday + ["Fatal glibc error: CPU does not support x86-64-v2"])
    #expect(report.hasPrefix("FAULTY") && report.contains("x86-64-v2"))
  }

  @Test func everydayErrorsAloneAreNoFault() throws {
    #expect(try !Self.report(Self.everyday).hasPrefix("FAULTY"))
  }

  @Test(arguments: [("01", true), ("09", false)])
  func aRefusedLoginIsOverAfterDaysWithoutAnother(day: String, isFaulty: Bool) throws {
    let report = try Self.report([
      "2026-01-01 10:00:00.000 UTC [1] LOG:  database system is ready to accept connections",
      "2026-01-01 10:05:00.000 UTC [7] FATAL:  password authentication failed for user \"shop\"",
      "2026-01-\(day) 10:06:00.000 UTC [5] LOG:  checkpoint starting: time",
    ])
    #expect(report.hasPrefix("FAULTY") == isFaulty)
  }

  @Test(arguments: [("10:00", "FAULTY"), ("10:06", "RECOVERED")])
  func aRefusedLoginIsOverWhenTheClientWasReplacedSince(created: String, verdict: String) throws {
    let containers = [("db", "postgres:16", "10:00"), ("api", "shop", created)].map {
      name, image, time in
      """
      {"Id":"\(name)","Name":"/\(name)","Created":"2026-01-01T\(time):00Z","HostConfig":{},
      "State":{"Status":"running","Running":true,"StartedAt":"2026-01-01T\(time):00Z"},
      "Config":{"Image":"\(image)"}}
      """
    }
    let report = try Self.report(
      ["2026-01-01 10:05:00.000 UTC [7] FATAL:  password authentication failed for user \"shop\""],
      inspect: "[\(containers.joined(separator: ","))]")
    #expect(report.hasPrefix(verdict))
  }

  @Test func theNameOfAnExceptionIsNoFileThatGrepNames() throws {
    #expect(try Self.report(["shop.TillError: FATAL: no such table"]).contains("fails: TillError"))
  }

  @Test(arguments: ["", "\r\u{1B}[K"])
  func anExitBelongsToItsServiceWhateverComposeErasesBefore(erase: String) throws {
    let report = try Self.report([
      "api-1  | hello", "api-1  | bye", erase + "api-1 exited with code 3",
    ])
    #expect(report.hasPrefix("FAULTY  api has crashed") && report.contains("     | "))
  }
}
