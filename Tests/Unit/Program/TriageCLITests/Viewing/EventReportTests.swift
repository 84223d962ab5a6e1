@testable import TriageCLI
import TestSupport
import Testing

struct EventReportTests {
  /// The report on a log with one line for each second.
  private static func report(_ runs: (line: String, count: Int)...) throws -> String {
    let lines = runs.flatMap { Array(repeating: $0.line, count: $0.count) }
    let folder = try TemporaryFolder()
    defer { withExtendedLifetime(folder) {} }
    try folder.write("a.log", lines.enumerated().map { "\(MadeStack.time($0)) \($1)\n" }.joined())
    return AnalyzeCommand.run(arguments: [folder.path]).output
  }

  @Test(arguments: [0, 5]) func anOutageAtTheStartOfALogMayBeLarger(successes: Int) throws {
    let report = try Self.report(("GET /a 200", successes), ("GET /a 500", 20), ("GET /a 200", 30))
    #expect(report.contains(successes == 0 ? "At least 20 requests" : "20 of 20 requests"))
  }

  @Test func jobsAreNotCalledRequests() throws {
    let (done, failed) = ("job=mail status=done", "job=mail status=failed")
    #expect(try Self.report((done, 5), (failed, 20), (done, 30)).contains("20 of 20 jobs failed"))
  }
}
