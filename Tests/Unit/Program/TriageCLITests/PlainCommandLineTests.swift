@testable import TriageCLI
import Foundation
import TestSupport
import Testing

/// What people type without knowing any command.
struct PlainCommandLineTests {
  /// No engine answers here.
  private static let terminal = Terminal(
    environment: ["LOGTRIAGE_DOCKER": "/no/such/docker"], outputIsTerminal: false)
  private static let sample = Repository.samples.appending(path: "postgres-wrong-password").path()

  private static func run(
    _ words: String..., terminal: Terminal = terminal
  ) -> CommandLineProgram.Outcome {
    CommandLineProgram.dispatch(words, terminal: terminal)
  }

  @Test func aPathAloneIsAnalysed() {
    let outcome = Self.run(Self.sample, "--reproducible")
    #expect(outcome.status == 1)
    #expect(outcome == Self.run("analyze", Self.sample, "--reproducible"))
  }

  @Test(arguments: ["analize", "nonsense", "compsoe"])
  func aWordThatIsNothingStaysAnError(word: String) {
    let outcome = Self.run(word)
    #expect(outcome.status == 2)
    #expect(outcome.errors.hasPrefix("error: unknown command `\(word)`"))
  }

  @Test func withoutWordsAndInputTheOverviewIsShown() {
    let outcome = Self.run()
    #expect(outcome.status == 2)
    #expect(outcome.output.contains("Common commands:"))
  }

  @Test func whatIsPipedInIsTakenWithoutAWord() throws {
    var terminal = Self.terminal
    terminal.inputIsPiped = true
    guard case .paths(let paths) = try AnalyzeInput.of([], terminal) else {
      Issue.record("no path")
      return
    }
    #expect(paths == ["-"])
  }

  @Test(arguments: [
    ("report.md", "markdown"), ("a/b.JSON", "json"), ("x.html", "html"),
    ("x.sarif.json", "sarif"), ("x.xml", "junit"), ("x.txt", nil), ("json", nil),
  ])
  func theEndingOfTheFileChoosesTheForm(file: String, format: String?) throws {
    let words = try CommandWords(["a", "-o", file], of: AnalyzeCommand.syntax)
    #expect(words["--format"] == format)
  }

  @Test func aNamedFormWinsOverTheEnding() throws {
    let words = try CommandWords(
      ["a", "-o", "x.md", "--format", "json"], of: AnalyzeCommand.syntax)
    #expect(words["--format"] == "json")
  }

  @Test func anyCommandWritesToAFile() throws {
    let file = FileManager.default.temporaryDirectory.appending(path: "\(UUID()).txt")
    defer { try? FileManager.default.removeItem(at: file) }
    let outcome = Self.run("completions", "bash", "-o", file.path())
    #expect(outcome.output == "" && outcome.status == 0)
    #expect(try String(contentsOf: file, encoding: .utf8) == Self.run("completions", "bash").output)
  }

  @Test func quietLeavesTheStatusOnly() {
    let outcome = Self.run(Self.sample, "-q")
    #expect(outcome.output == "" && outcome.status == 1)
  }

  @Test(arguments: [("always", true), ("never", false), ("auto", false)])
  func colourIsAsAskedFor(when: String, isColoured: Bool) {
    let outcome = Self.run(Self.sample, "--color", when)
    #expect(outcome.output.contains("\u{1b}[") == isColoured)
  }

  @Test(arguments: [(8, true), (10_000, false)])
  func aLongReportEndsWithItsVerdict(rows: Int, isRepeated: Bool) throws {
    var terminal = Self.terminal
    terminal.outputIsTerminal = true
    terminal.rows = rows
    let outcome = Self.run(Self.sample, "--color", "never", terminal: terminal)
    let lines = outcome.output.split(separator: "\n")
    #expect(lines.dropFirst(5).contains(lines[0]) == isRepeated)
  }
}
