@testable import TriageCLI
import TestSupport
import Testing

/// The report quotes the words that decide.
@Suite struct DecisiveWordsTests {
  private static func report(_ line: String) throws -> String {
    let folder = try TemporaryFolder()
    try folder.write("app.log", (0..<20).map { "\(MadeStack.time($0)) \(line)\n" }.joined())
    return AnalyzeCommand.run(arguments: [folder.path, "--width", "400"]).output
  }

  @Test func aCutLineKeepsItsMessageAndNotItsStack() throws {
    let frames = (0..<6).map {
      #"\n#\#($0) /usr/share/shop/includes/Setup.php(218): require_once()"#
    }
    let report = try Self.report(
      "[Thu Jan 01 10:00:00.485823 2026] [php:error] [pid 10:tid 10] [client 172.23.0.1:43978] "
        + #"PHP Fatal error:  Uncaught Error: Undefined constant "ture" in /etc/shop.php:34\nStack trace:"#
        + frames.joined())
    #expect(
      report.contains("Undefined constant \"ture\"") && !report.contains("require_once"),
      "\(report)")
  }

  @Test func theErrorThatProvesACauseIsQuotedAndNotDenied() throws {
    let report = try Self.report("ERROR OOM command not allowed when used memory > 'maxmemory'.")
    #expect(
      report.contains("| ERROR OOM command not allowed") && !report.contains("Not the cause"),
      "\(report)")
  }
}
