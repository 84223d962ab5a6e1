import Foundation
import TestSupport
import Testing

@testable import TriageCLI

/// Quoted text gives no command to a CI runner.
@Suite struct WorkflowCommandsTests {
  @Test(arguments: [
    ("a\n    ::error::made up\n", "a\n    : :error::made up\n"),
    ("\u{a0}::set-output name=a::b", "\u{a0}: :set-output name=a::b"),
    ("| x ##[error]y", "| x ## [error]y"), ("##vso[task.complete]", "## vso[task.complete]"),
    ("###teamcity[buildProblem]", "### teamcity[buildProblem]"),
  ])
  func aCommandIsDefused(text: String, expected: String) {
    #expect(WorkflowCommands.defused(text) == expected)
  }

  @Test(arguments: ["::1 - GET /a::b", "at std::vector::at", "  ::new", "## Heading [a]"])
  func otherTextStays(text: String) {
    #expect(WorkflowCommands.defused(text) == text)
  }

  @Test func jsonKeepsItsValues() throws {
    let shown = WorkflowCommands.defused("[\"##[error]a\"]")
    #expect(!shown.contains("##["))
    #expect(try JSONDecoder().decode([String].self, from: Data(shown.utf8)) == ["##[error]a"])
  }

  private static func report(_ format: String) throws -> String {
    let folder = try TemporaryFolder()
    let commands = String(repeating: "::warning::a ##[error]b ", count: 8)
    try folder.write("app.log", "FATAL cannot open /data/app.db: permission denied \(commands)\n")
    return CommandLineProgram.dispatch(
      [folder.path + "/app.log", "--format", format],
      terminal: Terminal(environment: [:], outputIsTerminal: false)
    ).output
  }

  @Test func aWrappedReportHasNoCommand() throws {
    let report = try Self.report("terminal")
    #expect(report.contains("## [error]") && !report.contains("##["))
    #expect(!report.split(separator: "\n").contains { $0.drop { $0 == " " }.hasPrefix("::") })
  }

  @Test func ownAnnotationsStayCommands() throws {
    #expect(try Self.report("github").hasPrefix("::"))
  }
}
