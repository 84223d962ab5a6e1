@testable import TriageCLI
import Foundation
import TestSupport
import Testing

/// The ticket of an outage that is over, in a log that also has an everyday error.
struct TicketIncidentTests {
  private static func ticket(outage: Range<Int>, _ options: String...) throws -> String {
    var log = ""
    for second in 0..<600 {
      let time = String(format: "2026-03-01T10:%02d:%02d.000000000Z", second / 60, second % 60)
      let fails = outage.contains(second)
      let route = ["/cart", "/items", "/search"][second % 3]
      if fails { log += "db-1  | \(time) ERROR could not write: No space left on device\n" }
      if second % 70 == 7 { log += "web-1  | \(time) ERROR card declined\n" }
      if second % 7 == 0 {
        let status = second % 70 == 7 ? 402 : 200
        log += "web-1  | \(time) 10.0.0.1 - - \"POST /pay HTTP/1.1\" \(status) 15\n"
      }
      log += "web-1  | \(time) 10.0.0.1 - - \"GET \(route) HTTP/1.1\" \(fails ? 502 : 200) 15\n"
    }
    let folder = try TemporaryFolder()
    defer { withExtendedLifetime(folder) {} }
    try folder.write("compose.log", log)
    let terminal = Terminal(environment: [:], outputIsTerminal: false)
    let arguments = [folder.path, "--format", "markdown"] + options
    return AnalyzeCommand.run(arguments: arguments, terminal: terminal).output
  }

  private static let afterOutage = Result { try ticket(outage: 200..<260) }
  private static let verbose = Result { try ticket(outage: 200..<260, "--verbose") }

  @Test func theTitleNamesTheDateTheIncidentAndItsImpact() throws {
    let title = try Self.afterOutage.get().prefix { character in character != "\n" }
    #expect(
      title.hasPrefix("## RECOVERED: 2026-03-01: db") && title.hasSuffix("(60 failed requests)"))
  }

  @Test(arguments: ["ERROR the drawer is jammed", "ERROR cannot write /till/a: Permission denied"])
  func withoutASpecificCauseTheErrorIsTheTitleInEveryFormat(error: String) throws {
    var log = TimedStackLog()
    for second in 0..<300 {
      let fails = (100..<160).contains(second)
      if fails { log.add("api-1", at: second, error) }
      log.request(at: second, status: fails ? 500 : 200)
    }
    let json = try JSONSerialization.jsonObject(with: Data(log.report("--json").utf8))
    let recovered = (json as? [String: Any])?["recovered"] as? [[String: Any]]
    let title = try #require(recovered?.first?["headline"] as? String)
    #expect(title.hasPrefix("api failed: ") && title.hasSuffix(error.suffix(17)))
    #expect(try log.report("--width", "200").contains(title))
    #expect(try log.report("--verbose", "--width", "200").contains(title))
  }

  @Test func theFirstScreenHasItsPeriodImpactAndCause() throws {
    let screen = try Self.afterOutage.get().components(separatedBy: "###")[0]
    for words in ["10:03:20 to 10:04:19", "60 of 69 requests", "disk is full"] {
      #expect(screen.contains(words))
    }
  }

  @Test func theEvidenceFollowsTheTable() throws {
    let parts = try Self.afterOutage.get().components(separatedBy: "### What happened")
    #expect(parts.map { part in part.contains("No space left on device") } == [false, true])
  }

  @Test(arguments: ["card declined", "| service | state |", "bars: failures"])
  func theRestOfARecoveredStackNeedsVerbose(words: String) throws {
    #expect(try !Self.afterOutage.get().contains(words))
    #expect(try Self.verbose.get().contains(words))
  }

  @Test func anUnknownEndingIsNotMentioned() throws {
    #expect(try Self.afterOutage.get().contains("| period | impact | what failed |\n"))
  }

  @Test func oneResponseOnManyRoutesIsOneRow() throws {
    let rows = try Self.verbose.get().split(separator: "\n").filter { $0.contains("502 for") }
    #expect(rows.map { $0.hasPrefix("  | web | 60 |") } == [true], "\(rows)")
  }

  @Test func anEverydayErrorIsFoldedThoughItAlsoCameDuringTheOutage() throws {
    let parts = try Self.verbose.get().components(separatedBy: "outside the incidents</summary>")
    #expect(parts.map { $0.contains("card declined") } == [false, true])
  }

  @Test(arguments: [("/that.log", "that.log: "), ("", "that fails: ")])
  func aFileNamesAServiceOnlyInAFolderOfLogs(operand: String, subject: String) throws {
    let folder = try TemporaryFolder()
    defer { withExtendedLifetime(folder) {} }
    try folder.write("that.log", "FATAL the drawer is jammed\n")
    let report = AnalyzeCommand.run(arguments: [folder.path + operand]).output
    #expect(report.drop { $0 != " " }.hasPrefix("  " + subject), "\(report)")
  }

  @Test(arguments: ["terminal", "markdown", "html"])
  func aFileStandsForItsContainerInEveryPartOfAReport(format: String) throws {
    let lines = (10..<50).map { second in
      "2026-01-01 10:00:\(second) INFO GET /carts \(second < 30 ? 200 : 500) 3ms\n"
    }
    let folder = try TemporaryFolder()
    defer { withExtendedLifetime(folder) {} }
    try folder.write("tuesday.log", lines.joined())
    let arguments = [folder.path + "/tuesday.log", "--format", format]
    let report = AnalyzeCommand.run(arguments: arguments).output
    #expect(report.contains("as logged by the container"), "\(report)")
    #expect(!report.replacing("tuesday.log", with: "").contains("tuesday"), "\(report)")
  }

  @Test func withoutAnIncidentNoErrorIsFolded() throws {
    let ticket = try Self.ticket(outage: 0..<0)
    #expect(ticket.contains("card declined") && !ticket.contains("outside the incidents"))
  }
}
