import Findings
import Intake
import YAML
@testable import TriageCLI
import Foundation
import TestSupport
import Testing

/// What holds for every command, because its syntax is data.
struct CommandSyntaxTests {
  private static let terminal = Terminal(environment: [:], outputIsTerminal: false)
  static let titles = CommandRegistry.commands.map { $0.syntax.title }

  private static func syntax(_ title: String) throws -> CommandSyntax {
    try #require(CommandRegistry.commands.first { $0.syntax.title == title }?.syntax)
  }

  private static func words(_ title: String) -> [String] {
    title.split(separator: " ").map(String.init)
  }

  @Test func namesAreUnique() {
    #expect(Set(Self.titles).count == Self.titles.count)
  }

  @Test(arguments: titles)
  func helpFitsEightyColumnsAndNamesEveryOption(title: String) throws {
    let outcome = CommandLineProgram.dispatch(
      Self.words(title) + ["--help"], terminal: Self.terminal)
    #expect(outcome.status == 0)
    let lines = outcome.output.split(separator: "\n")
    #expect(lines.allSatisfy { $0.count <= 80 || $0.hasPrefix("  logtriage patterns explain") })
    let syntax = try Self.syntax(title)
    #expect(syntax.allOptions.allSatisfy { outcome.output.contains($0.name) })
    #expect(!syntax.summary.isEmpty && !syntax.statuses.isEmpty)
    #expect(syntax.allOptions.allSatisfy { !$0.summary.isEmpty })
    #expect(!syntax.examples.isEmpty && outcome.output.contains("Examples:"))
  }

  @Test(arguments: titles)
  func briefHelpFitsAScreenWithItsMainOptionsAndAnExample(title: String) throws {
    let text = CommandLineProgram.dispatch(Self.words(title) + ["-h"], terminal: Self.terminal)
      .output
    let syntax = try Self.syntax(title)
    #expect(text.count { $0 == "\n" } <= 23, "\(text)")
    for part in syntax.mainOptions.map({ $0 + " " }) + syntax.examples.prefix(1) + ["--help for"] {
      #expect(text.contains(part), "\(text)")
    }
  }

  @Test(arguments: titles)
  func noExampleNeedsThisRepository(title: String) throws {
    let words = try Self.syntax(title).examples.flatMap { example in example.split(separator: " ") }
    let folders = words.compactMap { word in word.split(separator: "/").first }
    #expect(Set(folders).isDisjoint(with: ["samples", "Patterns", "Tests", "Sources"]))
  }

  @Test(arguments: titles)
  func helpIsAlsoAnsweredInFront(title: String) {
    let behind = CommandLineProgram.dispatch(
      Self.words(title) + ["--help"], terminal: Self.terminal)
    let front = CommandLineProgram.dispatch(["help"] + Self.words(title), terminal: Self.terminal)
    #expect(front == behind)
  }

  /// The examples are commands that the parser takes.
  @Test(arguments: titles)
  func examplesAreUnderstood(title: String) throws {
    for example in try Self.syntax(title).examples where !example.contains("'") {
      let stages: [Substring] = example.split(separator: "|")
      let lines: [[String]] = stages.map { stage in stage.split(separator: " ").map(String.init) }
      let line: [String] = try #require(lines.first { words in words.first == "logtriage" })
      let call = Array(line.dropFirst().prefix { $0 != ">" && $0 != "<" })
      let found = try #require(CommandRegistry.find(call))
      #expect(found.command.syntax.title == title)
      #expect(throws: Never.self) { try CommandWords(found.rest, of: found.command.syntax) }
    }
  }

  @Test(arguments: titles)
  func anUnknownOptionIsRefusedByName(title: String) {
    let outcome = CommandLineProgram.dispatch(
      Self.words(title) + ["--no-such-option"], terminal: Self.terminal)
    #expect(outcome.status == 2)
    #expect(outcome.errors.hasPrefix("error: unknown option `--no-such-option`\n"))
  }

  @Test(arguments: titles)
  func theHelpTableHoldsOnlyProse(title: String) throws {
    let keys: Set<String?> = [
      "command", "summary", "main-options", "discussion", "examples", "statuses",
    ]
    let row = try #require(try Self.syntax(title).row)
    #expect(keys.isSuperset(of: row.entries.map(\.key.text)))
  }

  @Test(arguments: [
    ("analyze", "--threads", LogReading.maxThreads), ("stats", "--top", WorkTable.maxRows),
  ])
  func aNumberEndsAtTheLimitOfTheCode(title: String, option: String, limit: Int) throws {
    let syntax = try Self.syntax(title)
    #expect(try CommandWords([option, "\(limit)"], of: syntax)[option] == "\(limit)")
    #expect(throws: UsageError.self) { try CommandWords([option, "\(limit + 1)"], of: syntax) }
  }

  // MARK: The parser

  private static let sample: CommandSyntax = {
    var syntax = CommandSyntax(
      "sample", operands: .paths("PATH", 1...2), refused: ["--token": "no"])
    syntax.options = [
      OptionSyntax(name: "--format", short: "f", value: .choice("FORMAT", ["text", "json"])),
      OptionSyntax(name: "--level", value: .choice("LEVEL", ["ONE", "ALL"])),
      OptionSyntax(name: "--set", value: .text("X"), isRepeatable: true),
      OptionSyntax(name: "--count", value: .integer("N", 1...9)),
      OptionSyntax(name: "--wait", value: .seconds(0.5...60)),
      OptionSyntax(name: "--all"),
    ]
    return syntax
  }()

  @Test(
    arguments: [
      (["a", "--format", "json"], "--format", "json"),
      (["--format=json", "a"], "--format", "json"),
      (["-f", "json", "a"], "--format", "json"),
      (["-f", "text", "-f", "json", "a"], "--format", "json"),
      (["--level", "all", "a"], "--level", "all"), (["--set=a=b", "a"], "--set", "a=b"),
      (["--all", "a"], "--all", ""), (["--count", "9", "a"], "--count", "9"),
      (["--wait", "0.5", "a"], "--wait", "0.5"), (["-", "--", "--all"], "--all", nil),
    ] as [([String], String, String?)])
  func optionsAreTaken(line: [String], name: String, value: String?) throws {
    #expect(try CommandWords(line, of: Self.sample)[name] == value)
  }

  @Test(
    arguments: [
      ([], "sample needs PATH..."), (["a", "b", "c"], "unexpected argument `c`"),
      (["a", "--format"], "--format needs a value"),
      (["a", "--format", "jsn"], "did you mean `json`?"),
      (["a", "--formt", "json"], "did you mean `--format`?"), (["a", "--all=1"], "takes no value"),
      (["a", "--count", "0"], "from 1 to 9"), (["a", "--count", "x"], "must be a number"),
      (["a", "--wait", "61"], "from 0.5 to 60"), (["a", "--set="], "needs a value"),
      (["a", "--token", "t"], "--token: no"), (["a", "-x"], "unknown option `-x`"),
    ] as [([String], String)])
  func wrongLinesAreRefusedWithAWord(line: [String], part: String) {
    do {
      _ = try CommandWords(line, of: Self.sample)
      Issue.record("taken: \(line)")
    } catch {
      #expect("\(error)".contains(part), "\(error)")
    }
  }

  @Test func theCommandsForWeaviateAreListedUnderOneHeading() throws {
    let text = HelpPage.overview(ofAll: true)
    let heading = try #require(text.firstRange(of: "Commands for Weaviate:"))
    let (above, below) = (text[..<heading.lowerBound], text[heading.upperBound...])
    #expect(!above.contains("cluster") && !below.contains("compose check"))
    #expect(below.contains("\n  probe ") && below.contains("\n  cluster verify "))
    #expect(text.split(separator: "\n").allSatisfy { $0.count <= 80 })
  }
}
