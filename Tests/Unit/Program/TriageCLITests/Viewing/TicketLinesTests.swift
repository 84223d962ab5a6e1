@testable import TriageCLI
import TestSupport
import Testing

/// The lines around an outage in HTML; `Tests/EndToEnd/reports/browser` uses their filter.
struct TicketLinesTests {
  private static func ticket(errors: Int) throws -> String {
    let folder = try TemporaryFolder()
    let work = (0..<300).map { "\(MadeStack.time($0)) INFO \"GET /early/\($0) HTTP/1.1\" 200 1" }
    let last = ["\(MadeStack.time(300)) INFO login <b> with password=Kx93-hidden-Pw"]
    let failures = (0..<errors).map {
      "\(MadeStack.time(301 + $0 / 10)) ERROR job \($0): dial tcp 10.0.0.9:5432: connection refused"
    }
    try folder.write("api.log", (work + last + failures).joined(separator: "\n"))
    return AnalyzeCommand.run(arguments: [folder.path, "--format", "html"]).output
  }

  @Test func theLinesBeforeAndInAnOutageAreThereBoundedAndRedacted() throws {
    let page = try Self.ticket(errors: 3000)
    let lines = try #require(page.firstRange(of: "id=\"lines-1\"").map { page[$0.upperBound...] })
    #expect(lines.contains("/early/299 ") && !lines.contains("/early/100 "))
    #expect(lines.contains("job 2999:") && lines.ranges(of: "<div data-level").count < 100)
    #expect(
      lines.contains("login &lt;b&gt; with password=&lt;password-1&gt;") && !page.contains("Kx93"))
  }

  @Test func aHealthyStackHasNone() throws {
    #expect(try !Self.ticket(errors: 0).contains("id=\"lines"))
  }
}
