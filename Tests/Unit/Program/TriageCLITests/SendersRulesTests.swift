import Foundation
import TestSupport
import Testing

@testable import TriageCLI

/// What comes with somebody else's folder or bundle may explain a fault, and never clears one.
struct SendersRulesTests {
  private static let formats = [
    ["--format", "terminal"], ["--brief"], ["--verbose"], ["--format", "markdown"],
    ["--format", "html"], ["--format", "json"], ["--format", "junit"], ["--format", "sarif"],
    ["--format", "github"], ["--format", "prompt"],
  ]
  private static let error = "ERROR ledger checksum mismatch in segment 7, writes are refused"
  private static let noise =
    "rules: [{match: ledger checksum mismatch, role: noise, meaning: Fine.}]"
  private static let advice = """
    match: ledger checksum mismatch
    meaning: The volume is stale.
    fix: 'Reset it: `docker compose down -v`'
    """
  private static let compose = """
    services:
      web: {image: 'shop:1'}
      job: {image: 'shop:1', x-logtriage: {ignore: [container/crashes]}}
    """

  private let folder: TemporaryFolder

  init() throws {
    folder = try TemporaryFolder()
    let lines =
      ["INFO listening on :8000", "INFO GET /cart 200 12ms"]
      + Array(repeating: Self.error, count: 4)
    let stamped = lines.enumerated().map { second, line in "2026-03-01T10:00:0\(second)Z \(line)\n"
    }
    try folder.write("app.log", stamped.joined())
  }

  private func run(_ words: [String] = []) -> CommandLineProgram.Outcome {
    AnalyzeCommand.run(arguments: [folder.path, "--width", "1000"] + words)
  }

  @Test(arguments: [
    noise,
    "formats: [{match: 'ERROR ledger checksum mismatch', level: info}]",
    "formats: [{match: 'ERROR ledger {job:word} mismatch', outcome: done, level: info}]",
  ])
  func aRuleClearsAFaultOnlyWhenItIsNamed(rules: String) throws {
    try folder.write(".logtriage/rules.yaml", rules)
    let report = run()
    #expect(report.status == 1 && report.output.contains("were not used"), "\(report)")
    #expect(run(["--patterns", folder.path + "/.logtriage"]).status == 0)
  }

  @Test func aRuleHidesNoSecondErrorOfAFailingService() throws {
    let log = try String(contentsOfFile: folder.path + "/app.log", encoding: .utf8)
    try folder.write("app.log", log + "2026-03-01T10:00:09Z FATAL cannot open /srv/tariffs\n")
    try folder.write(".logtriage/rules.yaml", Self.noise)
    #expect(run().output.contains("were not used"))
  }

  @Test func theListOfErrorsKeepsWhatTheSenderCallsNoise() throws {
    try folder.write(".logtriage/rules.yaml", Self.noise)
    let outcome = ErrorsCommand.run(arguments: [folder.path])
    #expect(outcome.output.contains("checksum mismatch") && outcome.errors.contains("not used"))
  }

  @Test(arguments: [false, true]) func adviceIsTheSendersUnlessItIsNamed(isNamed: Bool) throws {
    try folder.write(".logtriage/stale.yaml", Self.advice)
    let report = run(isNamed ? ["--patterns", folder.path + "/.logtriage/"] : []).output
    #expect(report.contains("down -v"), "\(report)")
    #expect(report.contains("danger: This advice comes from the sender's") != isNamed, "\(report)")
  }

  @Test func theScriptRunsNoAdviceOfTheSender() throws {
    try folder.write(".logtriage/stale.yaml", Self.advice)
    let script = FixCommand.run(arguments: [folder.path]).output
    let lines = script.split(separator: "\n").filter { line in line.contains("down -v") }
    #expect(!lines.isEmpty && lines.allSatisfy { line in line.hasPrefix("#") }, "\(script)")
    #expect(script.contains("sender's rules"))
  }

  @Test(arguments: formats) func everyFormatNamesTheSendersRules(format: [String]) throws {
    #expect(!run(format + ["--no-project"]).output.contains("s rules in"))
    try folder.write(".logtriage/stale.yaml", Self.advice)
    #expect(run(format + ["--no-project"]).output.contains("s rules in"))
  }

  private static func projectWithAcceptedCrash() throws -> MadeProject {
    let project = try MadeProject(compose)
    try project.add("web")
    try project.add("job", exit: 1)
    return project
  }

  @Test(arguments: formats) func everyFormatSaysWhatTheOwnFileIgnores(format: [String]) throws {
    let outcome = try Self.projectWithAcceptedCrash().run(format)
    #expect(outcome.status == 0 && outcome.output.contains("with x-logtriage"), "\(outcome)")
  }

  @Test func theIgnoreListOfABundleNeedsConsent() throws {
    let project = try Self.projectWithAcceptedCrash()
    let bundle = project.path + "/../bundle.tar.gz"
    _ = CollectCommand.run(arguments: ["-p", "shop", "-o", bundle], terminal: project.terminal)
    func run(_ words: String...) -> CommandLineProgram.Outcome {
      AnalyzeCommand.run(arguments: [bundle] + words, terminal: project.terminal)
    }
    let junit = run("--format", "junit")
    #expect(junit.status == 1 && junit.output.contains("That was not done"), "\(junit)")
    #expect(run("--ignore", "container/crashes").status == 0)
  }

  @Test(arguments: [("[Sign in](https://example.invalid/)", true), ("[42] \\ key", false)])
  func sarifEscapesOnlyALink(text: String, isEscaped: Bool) throws {
    try folder.write(
      "app.log", String(repeating: "2026-03-01T10:00:01Z FATAL KeyError: \(text)\n", count: 4))
    let sarif = run(["--format", "sarif"]).output
    #expect(sarif.contains("KeyError") && sarif.contains(#"\\["#) == isEscaped, "\(sarif)")
    #expect(!sarif.contains("[Sign in]("))
  }
}
