import Collecting
import Intake
import Testing

/// A saved log is read with the project in whose folder it lies.
@Suite struct SavedLogTests {
  private static let trace = "TypeError: no cart\n    at open (/app/shop.js:1:6)\n"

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
    ("out.txt", "shop-api-1  | ERROR no cart\n", true), ("out.txt", "ERROR no cart\n", false),
    ("out.txt", "api-1  | ERROR no cart\nblog-1  | up\n", false), ("../api.log", trace, false),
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
