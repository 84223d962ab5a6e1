@testable import Monitoring
@testable import TriageCLI
import Collecting
import Foundation
import Live
import TestSupport
import Testing

/// The options of compose select the same project in every command, and complete a saved bundle.
struct ProjectOptionTests {
  private static func watched(_ words: [String], _ project: MadeProject) throws -> String? {
    let words = try CommandWords(words, of: WatchCommand.syntax)
    return try WatchOptions(words, project.terminal.environment).choice.project
  }

  @Test(arguments: [(true, "shop"), (false, "till")])
  func watchFollowsTheProjectOfAFile(isStarted: Bool, name: String) throws {
    let project = try MadeProject("services: {api: {image: 'shop:1'}}")
    try project.save("a.env", isStarted ? "A=1\n" : "COMPOSE_PROJECT_NAME=till\n")
    if isStarted { try project.add("api") }
    let words = ["-f", project.path + "/compose.yaml", "--env-file", project.path + "/a.env"]
    #expect(try Self.watched(words, project) == name)
  }

  @Test(
    arguments: [([], nil), (["-p", "blog"], "blog"), (["--project", "blog"], "blog")]
      as [([String], String?)])
  func withoutAFileOnlyTheNameNarrowsAWatch(words: [String], name: String?) throws {
    #expect(try Self.watched(words, MadeProject("services: {}")) == name)
  }

  @Test(arguments: [("compose.yaml", true), ("other.yaml", false)])
  func collectSavesTheProjectOfAFile(file: String, exists: Bool) throws {
    let project = try MadeProject("services: {api: {image: 'shop:1'}}")
    try project.add("api")
    try project.add("web", project: "blog")
    let outcome = CollectCommand.run(
      arguments: ["-f", "\(project.path)/\(file)", "-o", project.path + "/a.tar"],
      terminal: project.terminal)
    #expect(outcome.status == (exists ? 0 : 2), "\(outcome.errors)")
    let saved = "tar -tf a.tar > list 2>&1 && grep -q logs/api list && ! grep -q logs/web list"
    #expect(try (project.shell(saved) == 0) == exists)
  }

  @Test(
    arguments: [
      (["compose.prod.yml"], ["compose.prod.yml"]), (["compose.prod.yml", "compose.yml"], []),
      (["compose.prod.yml", "compose.dev.yml"], nil),
    ] as [([String], [String]?)])
  func theOnlyComposeFileNeedsNoOption(names: [String], named: [String]?) throws {
    let folder = try TemporaryFolder()
    for name in names { try folder.write(name, "services: {}\n") }
    #expect(ProjectChoice(from: folder.path, [:])?.options.files == named)
  }

  /// A bundle without the env file that its container was made with, and that file beside it.
  private static func saved(
    input: String = "/bundle", copies: [String] = ["prod.env", "env/prod.env"],
    lines: String = "TOKEN=t0ps3cret\n",
    _ words: (String) -> [String]
  ) throws -> CommandLineProgram.Outcome {
    let folder = try TemporaryFolder()
    try folder.write(
      "bundle/compose.yaml",
      """
      services:
        cache: {image: 'redis:7'}
        worker: {image: 'shop:1', environment: {REDIS_URL: '${URL}'}}

      """)
    try folder.write(
      "bundle/inspect.json",
      """
      [{"Id":"a","Name":"/shop-worker-1","State":{"Status":"exited","ExitCode":1},"HostConfig":{},
      "Config":{"Image":"shop:1","Env":["REDIS_URL=redis://localhost:6379/0"],"Labels":{
      "com.docker.compose.project":"shop","com.docker.compose.service":"worker",
      "com.docker.compose.project.working_dir":"/srv/shop",
      "com.docker.compose.project.config_files":"/srv/shop/compose.yaml",
      "com.docker.compose.project.environment_file":"/srv/shop/env/prod.env"}}}]
      """)
    try folder.write(
      "bundle/logs/worker.log",
      "redis.exceptions.ConnectionError: Error 111 connecting to localhost:6379. Connection refused.\n"
    )
    for name in copies {
      try folder.write(name, "URL=redis://localhost:6379/0\n" + lines)
    }
    let terminal = Terminal(environment: [:], outputIsTerminal: false)
    return AnalyzeCommand.run(
      arguments: [folder.path + input] + words(folder.path), terminal: terminal)
  }

  @Test func aNamedEnvFileTakesItsPlaceInABundle() throws {
    let outcome = try Self.saved { ["--env-file", $0 + "/prod.env"] }
    #expect(outcome.output.contains("env/prod.env:1"), "\(outcome)")
  }

  @Test(arguments: [["prod.env"], ["a/prod.env", "b/prod.env"]])
  func theOneEnvFileOfThatNameInTheInputIsRead(copies: [String]) throws {
    let outcome = try Self.saved(input: "", copies: copies) { _ in [] }
    #expect(outcome.output.contains("prod.env:1") == (copies.count == 1), "\(outcome)")
  }

  @Test(arguments: ["", "\nexport PORT='6379'\r\nEMPTY=\n"])
  func aFileBesideTheBundleIsUsedIfTheBundleShowsAllItsValues(lines: String) throws {
    let outcome = try Self.saved(lines: lines) { _ in [] }
    #expect(outcome.output.contains("env/prod.env:1") && outcome.errors.isEmpty, "\(outcome)")
  }

  @Test(arguments: [
    "TOKEN=t0ps3cret\n", "# t0ps3cret\n", "PORT=6379 # t0ps3cret\n", "t0ps3cret=\n",
  ])
  func aFileBesideTheBundleWithAnythingElseMustBeNamed(lines: String) throws {
    let outcome = try Self.saved(lines: lines) { _ in [] }
    #expect(!outcome.output.contains("prod.env:1") && outcome.errors.contains("--env-file FILE"))
  }

  @Test func theVariablesOfAMissingFileAreNotCalledEmpty() throws {
    let outcome = try Self.saved { _ in [] }
    #expect(!outcome.errors.contains("is not set") && !outcome.output.contains("also differ"))
  }
}
