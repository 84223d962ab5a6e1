import Analysis
import Intake
import Templates
@testable import TriageCLI
import Foundation
import TestSupport
import Testing

/// Quoted text gives no command to a CI runner.
struct WorkflowCommandsTests {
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

  @Test func markupGetsCharacterReferences() {
    #expect(
      WorkflowCommands.defused("<?xml ?>\n::error::a ##[b]")
        == "<?xml ?>\n:&#58;error::a #&#35;[b]")
  }

  @Test func aBaselineKeepsItsTemplates() throws {
    let text = "logtriage-templates 2\nmessages 1 level 1\n1 - - ##[a]\ncontents 0 level 1\n"
    let shown = WorkflowCommands.defused(text)
    #expect(!shown.contains("##["))
    #expect(try TemplateBaseline(parsing: Array(shown.utf8)).text == text)
  }

  private static func written(by words: [String]) throws -> String {
    let folder = try TemporaryFolder()
    try folder.write("app.log", "FATAL cannot open /data/app.db: permission denied ##[error]b\n")
    _ = CommandLineProgram.dispatch(
      words + [folder.path + "/app.log", "--output", folder.path + "/out"],
      terminal: Terminal(environment: [:], outputIsTerminal: false))
    return try withExtendedLifetime(folder) {
      try String(contentsOfFile: folder.path + "/out", encoding: .utf8)
    }
  }

  @Test(arguments: [
    ["analyze"], ["analyze", "--format", "markdown"], ["analyze", "--format", "json"],
    ["analyze", "--format", "html"], ["scan"],
  ])
  func aWrittenFileHasNoCommand(words: [String]) throws {
    let text = try Self.written(by: words)
    #expect(text.contains("[error]b") && !text.contains("##["))
  }

  @Test func writtenAnnotationsAndRedactedCopiesStay() throws {
    #expect(try Self.written(by: ["analyze", "--format", "github"]).hasPrefix("::"))
    #expect(try Self.written(by: ["redact"]).contains("##[error]b"))
  }
}
