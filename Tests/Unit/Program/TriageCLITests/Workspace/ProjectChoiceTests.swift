@testable import Collecting
@testable import TriageCLI
import Foundation
import Redaction
import Testing

/// A project is found as `docker compose` finds it.
struct ProjectChoiceTests {
  private static func project() throws -> MadeProject {
    let project = try MadeProject("services: {api: {image: 'shop:1'}}")
    try project.save("api/shop.py", "log.warning('ERROR: no cart')\n")
    return project
  }

  @Test func aSubfolderBelongsToTheProjectAboveIt() throws {
    let project = try Self.project()
    #expect(ProjectChoice(from: project.path + "/api", [:])?.folder == project.path)
    #expect(ProjectChoice(from: project.path + "/..", [:]) == nil)
  }

  @Test func namedFilesAreRelativeToTheCurrentFolder() throws {
    let project = try Self.project()
    let options = ProjectChoice.Options(files: ["../compose.yaml"], environmentFiles: ["a.env"])
    let choice = ProjectChoice(from: project.path + "/api", options: options, [:])
    #expect(choice?.options.words == ["-f", "compose.yaml", "--env-file", "api/a.env"])
  }

  @Test(arguments: [("shop", 0), ("blog", 1)])
  func theProjectNameSelectsTheContainers(name: String, status: Int32) throws {
    let project = try Self.project()
    try project.add("api")
    #expect(project.run(["-p", name]).status == status)
  }

  @Test(arguments: [("api", true), ("api/", false), ("web", false)])
  func aServiceWinsOverAFolderOfItsName(word: String, isService: Bool) throws {
    let project = try Self.project()
    let choice = ProjectChoice(from: project.path, [:])
    #expect(AnalyzeInput.isService(word, of: choice, project.terminal) == isService)
  }

  @Test func sourceCodeIsNoLog() throws {
    let project = try Self.project()
    let outcome = AnalyzeCommand.run(arguments: [project.path + "/api"], terminal: project.terminal)
    #expect(!outcome.output.contains("no cart"))
  }

  @Test(arguments: [(".git/COMMIT_EDITMSG", false), ("logs/api", true)])
  func theFilesOfARepositoryAreNoLogs(file: String, isRead: Bool) throws {
    let project = try Self.project()
    try project.save(file, "FATAL: the till is closed\n")
    let outcome = AnalyzeCommand.run(arguments: [project.path], terminal: project.terminal)
    #expect(outcome.output.contains("the till is closed") == isRead)
  }

  @Test(arguments: [("api", 1), ("..", 2)])
  func composeCheckFindsTheFileFromASubfolder(folder: String, status: Int32) throws {
    let project = try Self.project()
    try project.save("compose.yaml", "services: {api: {image: 'shop:1', enviroment: {}}}\n")
    let program = try #require(BuiltProgram.url).path
    #expect(try project.shell("cd \(folder) && '\(program)' compose check") == status)
  }

  @Test(arguments: [true, false])
  func aHomeFolderIsReadableOnlyOnTheTerminal(isTerminal: Bool) throws {
    let project = try Self.project()
    try project.save("a.log", "FATAL: open /home/marta/a.db: permission denied\n")
    var terminal = project.terminal
    terminal.outputIsTerminal = isTerminal
    let outcome = AnalyzeCommand.run(arguments: [project.path + "/a.log"], terminal: terminal)
    #expect(outcome.output.contains("marta") == isTerminal)
  }

  @Test(arguments: [("revision", true), ("user shop", false)])
  func aRevisionIsNoPassword(subject: String, isShown: Bool) {
    var redactor = Redactor(isNumbered: false)
    #expect(redactor.redact("\(subject) identified by '3f9a1c2b'").contains("3f9a") == isShown)
  }

  @Test func aMissingEnvFileIsAUsageError() throws {
    let outcome = try Self.project().run(["--env-file", "/no/such.env"])
    #expect(outcome.status == 2 && outcome.errors.contains("/no/such.env cannot be read"))
  }

  @Test(arguments: [[], ["--verbose"], ["--brief"], ["--format", "markdown"]])
  func aRunningStackIsNotCitedByFiles(options: [String]) throws {
    let project = try Self.project()
    try project.add("api", exit: 1, log: "FATAL: giving up")
    let report = project.run(options).output
    #expect(report.contains("giving up") && !report.contains("logs/api.log:"), "\(report)")
  }
}
