@testable import TriageCLI
import Analysis
import Diagnosis
import ReportModel
import TestSupport
import Collecting
import Intake
import Testing

/// A saved log is read with the project in whose folder it lies.
struct SavedLogTests {
  private static let trace = "TypeError: no cart\n    at open (/app/shop.js:1:6)\n"

  private static func hasFiles(in folder: String) -> Bool {
    SavedLogProject.sources([folder + "/out.txt"], [:], in: folder).count { source in
      !source.isDoubtful
    } == 2
  }

  @Test(arguments: [
    (["Docker-compose.yml"], true), (["docker-compose.dev.yml"], true),
    (["docker-compose.dev.yml", "docker-compose.prod.yml"], false),
  ])
  func theOnlyComposeFileIsTheProjectWhateverItsName(names: [String], fits: Bool) throws {
    let folder = try TemporaryFolder()
    for name in names { try folder.write(name, "services:\n  till:\n    image: example/till\n") }
    try folder.write("out.txt", "till-1  | ERROR the basket has no owner\n")
    #expect(Self.hasFiles(in: folder.path) == fits)
  }

  @Test(arguments: [
    ("Error: Cannot find module '/app/server.js'\n", true),
    ("Error: Cannot find module '/app/worker.js'\n", false),
    ("ERROR the basket has no owner\n", true), ("ERROR the article has no author\n", false),
    ("Step 3/4 : COPY . .\nCOPY failed: no space\n", true),
    ("Step 3/4 : COPY a .\nCOPY failed: no space\n", false),
  ])
  func aDockerfileAloneIsAProject(log: String, fits: Bool) throws {
    let folder = try TemporaryFolder()
    try folder.write("Dockerfile", "FROM node\nWORKDIR /app\nCOPY . .\nCMD node server.js\n")
    try folder.write("src/server.js", "console.error('the basket has no owner')\n")
    try folder.write("out.txt", (log.hasPrefix("Step") ? "Step 1/4 : FROM node\n" : "") + log)
    #expect(
      Self.hasFiles(in: folder.path) == fits
    )
  }

  @Test(arguments: [
    ("TILL_ROUND_CENTS is odd", true), ("corner-till has no cart", true),
    ("example/till has no cart", true), ("PORT is odd", false),
  ])
  func aLogWithoutAPrefixMayNameOneOfSeveralServices(message: String, fits: Bool) throws {
    let project = try MadeProject(
      """
      services:
        till: {image: example/till, container_name: corner-till, environment: {TILL_ROUND_CENTS: a, PORT: b}}
        blog: {image: example/blog}
      """)
    try project.save("out.txt", "ERROR \(message)\n")
    #expect(Self.hasFiles(in: project.path) == fits)
  }

  @Test(arguments: [("files", true), ("posts", false)])
  func aRefusalOfComposeMustBeTrueOfTheFiles(volume: String, fits: Bool) throws {
    let project = try MadeProject("services: {api: {image: node, volumes: ['files:/files']}}")
    try project.save(
      "out.txt", "service \"api\" refers to undefined volume \(volume): invalid compose project\n")
    #expect(
      Self.hasFiles(in: project.path) == fits)
  }

  @Test(arguments: [
    ("", true), ("ImportError: no model\n    at load (/app/model.js:1:6)\n", false),
  ])
  func aLogWithTheFramesOfTwoServicesIsThatOfNeither(other: String, fits: Bool) throws {
    let project = try MadeProject(
      """
      services:
        api: {image: node, volumes: ['./api:/app']}
        brain: {image: node, volumes: ['./brain:/app']}
      """)
    try project.save("api/routes/shop.js", "cart.open()\n")
    try project.save("brain/model.js", "model.load()\n")
    try project.save(
      "out.txt", other + "TypeError: no cart\n    at open (/app/routes/shop.js:1:6)\n")
    #expect(Self.hasFiles(in: project.path) == fits)
  }

  @Test(arguments: [
    ("service \"api\" refers to undefined volume files: invalid compose project\n", true),
    ("api-1  | Listening on port 3000\n", false),
  ])
  func aRefusalOfTheFilesIsNoFaultOfAStackThatHasStarted(log: String, isFault: Bool) throws {
    let project = try MadeProject(
      "services: {api: {image: node, ports: ['${PORT}:${PORT}'], volumes: ['files:/files']}}")
    try project.save("out.txt", log)
    let sources = SavedLogProject.sources([project.path + "/out.txt"], [:], in: project.path)
    let terminal = Terminal(environment: [:], outputIsTerminal: false)
    let assessment = try TriageKnowledge([:], adding: [], inputs: [])
      .analyze(sources, terminal: terminal).outcome.report.assessment
    #expect(assessment.causes.contains { cause in cause.id == "compose/file-refused" } == isFault)
  }

  @Test(arguments: [("", 2), ("/logs", 1)])
  func aProjectAboveTheReadableFoldersIsNotRead(readable: String, sources: Int) throws {
    let project = try MadeProject("services: {api: {image: node}}")
    try project.save("logs/api.log", "ERROR no cart\n")
    let (logs, limit) = (
      project.path + "/logs", [ReadableFolders.variable: project.path + readable]
    )
    #expect(SavedLogProject.sources([logs + "/api.log"], limit, in: logs).count == sources)
  }

  @Test(arguments: [
    ("out.txt", trace, true), ("api_logs.txt", "ERROR no cart\n", true),
    ("out.txt", "shop-api-1  | ERROR no cart\n", true), ("out.txt", "ERROR no cart\n", true),
    ("out.txt", "api-1  | ERROR no cart\nblog-1  | up\n", false),
    ("../api.log", "ERROR no cart\n", false),
    ("out.txt", "TypeError: no post\n    at open (/app/blog.js:1:6)\n", false),
  ])
  func itMustFitAService(name: String, log: String, fits: Bool) throws {
    let project = try MadeProject("services: {api: {image: node, volumes: ['./api:/app']}}")
    try project.save("api/shop.js", "cart.open()\n")
    try project.save(name, log)
    let intake = EvidenceIntake(
      SavedLogProject.sources(["\(project.path)/\(name)"], [:], in: project.path))
    let known = EvidenceReader(intake).evidence().0.workspace?.services["api"]
    #expect((known != nil) == fits)
    #expect((known?.sources.first?.text == "cart.open()") == (fits && log == Self.trace))
  }
}
