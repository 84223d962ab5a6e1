@testable import Monitoring
@testable import TriageCLI
import Foundation
import Testing

/// A project is found as `docker compose` finds it.
@Suite struct ProjectChoiceTests {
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
