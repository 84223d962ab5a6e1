import Analysis
import Collecting
import ComposeFile
import Findings
import Foundation
import Redaction
import ReportModel
import TestSupport
import Testing

@testable import TriageCLI

/// `COMPOSE_ENV_FILES` is the default of `--env-file`.
struct ShellEnvironmentFilesTests {
  private let project: MadeProject

  init() throws {
    project = try MadeProject("services: {api: {image: 'shop:${TAG}-${KIND:-none}'}}")
    try project.save(".env", "TAG=dot\nKIND=dot\n")
    try project.save("prod.env", "TAG=prod\n")
    try project.save("two.env", "TAG=two\nKIND=two\n")
    try project.save("sub/prod.env", "TAG=sub\n")
  }

  private func terminal(_ files: String) -> Terminal {
    var variables = project.terminal.environment
    variables["COMPOSE_ENV_FILES"] = files
    return Terminal(environment: variables, outputIsTerminal: false)
  }

  private func image(_ choice: ProjectChoice?, _ files: String) -> String? {
    choice?.project(terminal(files).environment)[service: "api"]?.node["image"]?.text
  }

  /// Runs a command on the compose file; the variable names one file of the project, or none.
  private func run(_ command: (some Command).Type, _ words: [String], _ file: String?)
    -> CommandLineProgram.Outcome
  {
    command.run(
      arguments: words + [project.path + "/compose.yaml"],
      terminal: terminal(file.map { name in "\(project.path)/\(name)" } ?? ""))
  }

  // The images are those of `docker compose config`.
  @Test(arguments: [
    ("prod.env", "shop:prod-none"), ("prod.env,two.env", "shop:two-two"),
    ("two.env,prod.env", "shop:prod-two"), (",prod.env,", "shop:prod-none"),
    ("", "shop:dot-dot"), (",", "shop:dot-dot"),
  ])
  func theFilesReplaceTheUsualOneInTheirOrder(files: String, expected: String) {
    #expect(image(ProjectChoice(from: project.path, [:]), files) == expected)
    #expect(image(ProjectChoice(folder: project.path), files) == expected)
  }

  @Test func theOptionReplacesTheVariable() {
    let options = ProjectChoice.Options(environmentFiles: ["prod.env"])
    let choice = ProjectChoice(from: project.path, options: options, [:])
    #expect(image(choice, "two.env") == "shop:prod-none")
  }

  @Test func aPathIsFromTheCurrentFolder() {
    #expect(image(ProjectChoice(from: project.path + "/sub", [:]), "prod.env") == "shop:sub-none")
  }

  @Test func theVariableHasNoEffectInAnEnvFile() throws {
    try project.save(".env", "COMPOSE_ENV_FILES=prod.env\nTAG=dot\n")
    #expect(image(ProjectChoice(from: project.path, [:]), "") == "shop:dot-none")
  }

  @Test(arguments: ["prod.env", nil])
  func theCommandThatStartsAProjectNamesTheFile(file: String?) {
    let output = run(AnalyzeCommand.self, ["--width", "1000", "-f"], file).output
    #expect(output.contains(" up -d"))
    #expect(output.contains("--env-file prod.env up -d") == (file != nil))
  }

  @Test func containersKeepTheFilesThatTheyWereStartedWith() throws {
    try project.add("api", image: "shop:dot-dot")
    let archive = project.path + "/a.tar"
    let outcome = run(CollectCommand.self, ["-o", archive, "-f"], "prod.env")
    #expect(outcome.status == 0, "\(outcome.errors)")
    let saved = "tar -tf a.tar > list && grep -q '/[.]env$' list && ! grep -q prod.env list"
    #expect(try project.shell(saved) == 0)
  }

  @Test(arguments: [("prod.env", "shop:prod-none"), (nil, "shop:dot-dot")] as [(String?, String)])
  func composeShowReadsTheFile(file: String?, image: String) {
    #expect(run(ComposeShowCommand.self, [], file).output.contains(image))
  }

  @Test(arguments: [("prod.env", "-TAG=prod"), (nil, "-TAG=dot")] as [(String?, String)])
  func composeFixEditsTheFileThatComposeReads(file: String?, removed: String) throws {
    try project.save("compose.yaml", "services:\n  api:\n    environment:\n      A: ${TAG}\n")
    let outcome = run(ComposeFixCommand.self, ["--set", "api.environment.A=new"], file)
    #expect(outcome.output.contains(removed), "\(outcome)")
  }

  @Test func aMissingFileIsRefusedWithTheNameOfTheVariable() {
    let outcomes = [
      run(AnalyzeCommand.self, ["-f"], "gone.env"), run(ComposeCheckCommand.self, [], "gone.env"),
      run(ComposeFixCommand.self, ["--set", "api.image=a"], "gone.env"),
    ]
    for outcome in outcomes {
      #expect(outcome.status == 2 && outcome.errors.contains("gone.env, which COMPOSE_ENV_FILES"))
    }
  }

  @Test func aMissingFileDoesNotMatterBesideTheOption() {
    let words = ["--env-file", project.path + "/prod.env"]
    #expect(run(ComposeShowCommand.self, words, "gone.env").status == 0)
  }

  @Test(arguments: [("prod.env", false), ("", true)])
  func aSavedLogIsReadWithTheFile(files: String, isMissing: Bool) throws {
    try project.save(".env", "")
    try project.save("out.txt", "api-1  | ERROR no cart\n")
    let sources = SavedLogProject.sources(
      [project.path + "/out.txt"], terminal(files).environment, in: project.path)
    let report = try TriageKnowledge([:], adding: [], inputs: [])
      .analyze(sources, terminal: terminal("")).outcome.report
    #expect(report.findings.contains { finding in finding.title.contains("TAG") } == isMissing)
  }

  @Test(arguments: [".env", "prod.env"])
  func theSecretsOfBothFilesAreHidden(file: String) throws {
    try project.save(file, "DB_PASSWORD=plumtree-harbour\n")
    var redactor = Redactor()
    ProjectChoice(from: project.path, [:])?.learn(into: &redactor, terminal("prod.env").environment)
    #expect(redactor.holdsSecret("login with plumtree-harbour"))
  }
}
