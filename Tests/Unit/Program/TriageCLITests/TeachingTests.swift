import Analysis
import Diagnosis
import Foundation
import Intake
import ReportModel
import Testing
import TestSupport

@testable import TriageCLI

/// From a line of a log to a report that explains it, through `.logtriage`.
struct TeachingTests {
  private let folder: TemporaryFolder

  init() throws {
    folder = try TemporaryFolder()
    try folder.write("compose.yaml", "services:\n  ledger: {image: acme/ledger}\n")
    try folder.write(
      "logs/ledger.log",
      """
      2026-01-02T03:04:01Z INFO starting
      2026-01-02T03:04:02Z ERROR E4012 epoch 7 is behind: open /tariffs: permission denied

      """)
  }

  private static func run(_ arguments: String...) -> CommandLineProgram.Outcome {
    CommandLineProgram.dispatch(
      arguments, terminal: Terminal(environment: [:], outputIsTerminal: false))
  }

  private var draft: String {
    Self.run("patterns", "new", "\(folder.path)/logs/ledger.log:2").output
  }

  private func teach() throws {
    let fix = "'Import the tariffs: `docker compose -f {compose-file} exec {service} import {int}`'"
    try folder.write(
      ".logtriage/behind.yaml",
      draft.replacing("\nmeaning:", with: "\nmeaning: Epoch {int} lacks its tariffs.")
        .replacing("\nfix:", with: "\nfix: " + fix))
  }

  @Test func theReportHasMeaningAndFixAndNamesTheFolder() throws {
    #expect(!Self.run(folder.path).output.contains("lacks its tariffs"))
    try teach()
    let report = Self.run(folder.path, "--width", "300").output
    #expect(report.prefix { $0 != "\n" }.contains("Epoch 7 lacks its tariffs"), "\(report)")
    #expect(report.contains("exec ledger import 7") && report.contains(".logtriage"), "\(report)")
  }

  @Test(arguments: [true, false])
  func compareUsesTheRulesOfEachInput(isTaught: Bool) throws {
    if isTaught { try teach() }
    let before = try TemporaryFolder()
    try before.write("ledger.log", "2026-01-02T03:04:01Z INFO starting\n")
    let outcome = withExtendedLifetime(before) {
      Self.run("compare", before.path, folder.path, "--json")
    }
    #expect(outcome.output.contains("Epoch 7 lacks its tariffs") == isTaught)
    #expect(outcome.errors.contains(".logtriage were used") == isTaught)
  }

  @Test func compareFindsTheRulesOfANamedStack() throws {
    try teach()
    let log = try String(contentsOfFile: folder.path + "/logs/ledger.log", encoding: .utf8)
    let engine = try FakeEngine(["ledger": log], startedIn: folder.path)
    defer { engine.remove() }
    let outcome = CommandLineProgram.dispatch(
      ["compare", "ledger", "ledger"],
      terminal: Terminal(environment: engine.environment, outputIsTerminal: false))
    #expect(outcome.errors.contains("note: ledger: the rules in "), "\(outcome)")
  }

  @Test func aDraftFailsTheCheckUntilItIsFilledIn() throws {
    try folder.write(".logtriage/behind.yaml", draft)
    #expect(Self.run("patterns", "check", folder.path + "/.logtriage").status == 1)
    try teach()
    #expect(Self.run("patterns", "check", folder.path + "/.logtriage").status == 0)
  }

  @Test func theScriptOfFixOnlyShowsItsCommands() throws {
    try teach()
    let lines = Self.run("fix", folder.path).output.split(separator: "\n")
    #expect(lines.filter { $0.contains("import 7") }.map(\.first) == ["#"])
  }

  @Test(arguments: [("own", true), (".logtriage", false)])
  func onlyATrustedCauseIsAutomatic(name: String, isAutomatic: Bool) throws {
    let other = try TemporaryFolder()
    let rules = isAutomatic ? other : folder
    try rules.write("\(name)/behind.yaml", "match: E4012 epoch\nmeaning: Behind")
    try rules.write(
      "\(name)/causes/behind.yaml",
      """
      title: Behind
      prior: frequent
      evidence: [{finding: behind, strength: always, decisive: true}]
      remedy: {title: Restart, steps: [{do: Restart it, operation: restart}]}
      """)
    let knowledge = try TriageKnowledge(
      [:], adding: isAutomatic ? ["\(other.path)/own"] : [], inputs: [folder.path])
    let terminal = Terminal(environment: [:], outputIsTerminal: false)
    let report = try knowledge.analyze([.path(folder.path)], terminal: terminal).outcome.report
    #expect(report.assessment.remedies.first { $0.cause == "behind" }?.isAutomatic == isAutomatic)
  }

  @Test(arguments: [
    ("E4012 of 12 ORA-00942", "E4012 of {int:int} ORA-00942"),
    ("SQLSTATE 28P01 errno=13 in 3.5 s", "SQLSTATE 28P01 errno=13 in {float:float} s"),
    ("status 503 from 10.0.0.7 {a}", "status 503 from {ip:ip} {{a}}"),
  ])
  func aDraftKeepsErrorCodes(line: String, template: String) {
    #expect(DraftTemplate.text(of: line) == template)
  }
}
