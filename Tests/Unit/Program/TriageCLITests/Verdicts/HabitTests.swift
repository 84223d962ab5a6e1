import YAML
@testable import Analysis
import Diagnosis
import Rendering
@testable import Intake
@testable import TriageCLI
import Foundation
import TestSupport
import Testing

/// What people expect of any command-line tool.
struct HabitTests {
  /// No engine answers here.
  private static let terminal = Terminal(
    environment: ["LOGTRIAGE_DOCKER": "/no/such/docker"], outputIsTerminal: false)
  private static let sample = Repository.samples.appending(path: "postgres-wrong-password").path()

  private static func run(
    _ words: String..., terminal: Terminal = terminal
  ) -> CommandLineProgram.Outcome {
    CommandLineProgram.dispatch(words, terminal: terminal)
  }

  private static func isRunning(_ input: AnalyzeInput) -> Bool {
    if case .running = input { true } else { false }
  }

  @Test(arguments: [true, false])
  func anEmptyPipeDoesNotHideTheProject(isEmpty: Bool) throws {
    var terminal = Self.terminal
    terminal.inputIsPiped = true
    terminal.isInputEmpty = { isEmpty }
    #expect(try Self.isRunning(AnalyzeInput.of([], terminal, in: Self.sample)) == isEmpty)
  }

  @Test(arguments: [true, false])
  func aDotIsTheProjectIfItHasContainers(hasContainers: Bool) throws {
    let folder = try TemporaryFolder()
    let origin = hasContainers ? folder.path : "/elsewhere"
    try folder.write("compose.yaml", "services: {}\n")
    try folder.write(
      "docker",
      """
      #!/bin/sh
      echo '{"ID":"0123456789ab","Names":"shop-web-1","State":"running","Labels":"\
      com.docker.compose.project=shop,com.docker.compose.project.working_dir=\(origin)"}'

      """)
    let docker = folder.path + "/docker"
    try Executable.make(docker)
    let terminal = Terminal(environment: ["LOGTRIAGE_DOCKER": docker], outputIsTerminal: false)
    let input = try AnalyzeInput.of(["."], terminal, in: folder.path)
    withExtendedLifetime(folder) { #expect(Self.isRunning(input) == hasContainers) }
  }

  @Test(arguments: [true, false])
  func aReportInAFileLeavesItsVerdictOnStandardOutput(isTerminal: Bool) throws {
    let folder = try TemporaryFolder()
    var terminal = Self.terminal
    terminal.outputIsTerminal = isTerminal
    let file = folder.path + "/report.md"
    let outcome = Self.run(Self.sample, "-o", file, "--color", "never", terminal: terminal)
    withExtendedLifetime(folder) {
      #expect(outcome.output.hasPrefix("FAULTY  "))
    }
  }

  @Test(arguments: [("wacth", "watch"), ("exlpain", "explain"), ("zebra", nil)])
  func swappedLettersGetASuggestion(word: String, meant: String?) {
    let errors = Self.run(word).errors
    #expect(errors.contains("did you mean `\(meant ?? "")") == (meant != nil))
  }

  @Test func helpListsEverydayCommandsAndHelpAllTheRest() {
    #expect(!Self.run("--help").output.contains("install-docs"))
    let all = Self.run("help", "all").output
    #expect(CommandRegistry.commands.allSatisfy { all.contains("  \($0.syntax.title) ") })
  }

  @Test(arguments: [("postgres", Int32(0)), ("absent", 3)])
  func commandsThatTakeLogsTakeAName(name: String, status: Int32) throws {
    let engine = try FakeEngine(["postgres": "2026-01-02T03:04:05.000000000Z hello there\n"])
    defer { engine.remove() }
    let terminal = Terminal(environment: engine.environment, outputIsTerminal: false)
    let outcome = Self.run("templates", name, terminal: terminal)
    #expect(outcome.status == status, "\(outcome.errors)")
    #expect(outcome.output.contains("hello there") == (status == 0))
  }

  @Test(arguments: [
    (["/usr/libexec/docker-triage", "triage", "shop", "-q"], ["shop", "-q"]),
    (["logtriage", "triage"], ["triage"]), (["docker-triage", "help", "triage"], ["--help"]),
    (["docker-triage", "--context", "other", "triage"], nil),
  ])
  func dockerRunsItAsAPlugin(words: [String], expected: [String]?) {
    switch DockerPlugin.call(words) {
    case .arguments(let arguments): #expect(arguments == expected)
    case .outcome(let outcome): #expect(expected == nil && outcome.status == 2)
    }
  }

  @Test(arguments: [
    ("postgres/auth-failed", "Never delete the volume"), ("[postgres/ready]", "It does not prove"),
    ("compose/credentials-differ", "[postgres/auth-failed]"),
    ("container/restart-loop", "Evidence for"),
  ])
  func explainKnowsCausesAndFindings(id: String, part: String) {
    let outcome = Self.run("explain", id)
    let words = outcome.output.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    #expect(outcome.status == 0 && words.contains(part), "\(outcome)")
  }

  @Test(arguments: [("E4012 epoch 7", "E4012 epoch {int:int}"), ("at a81f22", "at {word:word}")])
  func aDraftKeepsAnErrorCode(line: String, template: String) {
    #expect(DraftTemplate.text(of: line) == template)
  }

  @Test(
    arguments: [
      (["my logs"], "logtriage fix 'my logs'"), ([], "logtriage fix"), (["-"], nil),
      (["/dev/fd/63"], nil),
    ] as [([String], String?)])
  func theReportNamesTheFixCommandForItsInput(operands: [String], command: String?) {
    #expect(FixInvocation(operands: operands, patterns: [])?.commandLine == command)
  }

  @Test func explainSuggestsForAnUnknownID() {
    let outcome = Self.run("explain", "postgres/auth-fialed")
    #expect(outcome.status == 2 && outcome.errors.contains("`postgres/auth-failed`"))
  }

  @Test func everyCauseHasAPageWithoutPlaceholders() throws {
    let catalog = try IDCatalog([:], adding: [])
    for cause in try TriageKnowledge([:], adding: []).causes.causes {
      let text = try #require(catalog.page(of: cause.id)).text(columns: 80, usesColor: false)
      #expect(!text.contains(#/\{[a-z][\w./:-]*\}/#), "\(cause.id)")
    }
  }
}
