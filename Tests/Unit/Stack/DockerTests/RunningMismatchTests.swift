import ComposeFile
import Docker
import Findings
import StackModel
import Testing

struct RunningMismatchTests {
  private static let file = """
    services:
      db:
        image: postgres:15
        environment:
          PGDATA: /data
          POSTGRES_PASSWORD: second
    """

  private static func findings(environment: [String], image: String) -> [Finding] {
    let project = ComposeProject(files: ["compose.yaml"]) { path in
      path == "compose.yaml" ? Array(file.utf8) : nil
    }
    var container = ContainerInspection()
    container.service = "db"
    container.image = image
    container.environment = environment
    return Stack(project, engine: EngineRecords(inspections: .init([container]))).outdatedContainers
  }

  @Test func aContainerThatRunsAsWrittenGivesNothing() {
    let same = ["PGDATA=/data", "POSTGRES_PASSWORD=second", "PATH=/bin"]
    #expect(Self.findings(environment: same, image: "postgres:15").isEmpty)
  }

  @Test(
    arguments: [
      (
        ["PGDATA=/data", "POSTGRES_PASSWORD=first"], "postgres:15",
        ["environment.POSTGRES_PASSWORD"]
      ),
      (["POSTGRES_PASSWORD=second"], "postgres:15", ["environment.PGDATA"]),
      (["PGDATA=/data", "POSTGRES_PASSWORD=second"], "postgres:14", ["image"]),
    ])
  func aChangedSettingIsNamedWithItsLocation(
    environment: [String], image: String, settings: [String]
  ) {
    let findings = Self.findings(environment: environment, image: image)
    #expect(findings.map(\.id) == [Stack.outdatedID])
    #expect(findings.first?.values["setting"] == settings)
    #expect(findings.first?.samples.first?.line != nil)
  }

  @Test func noValueIsShown() {
    let findings = Self.findings(environment: ["POSTGRES_PASSWORD=first"], image: "postgres:15")
    let text = "\(findings)"
    #expect(!text.contains("first\"") && !text.contains("=first") && !text.contains("second"))
  }

  private static func orphans(beside service: String, isRunning: Bool) -> [String] {
    let project = ComposeProject(files: ["compose.yaml"]) { _ in
      Array("services: {app: {build: .}}".utf8)
    }
    var container = ContainerInspection()
    (container.service, container.state.isRunning) = (service, isRunning)
    let engine = EngineRecords(inspections: .init([container]))
    return Stack(project, engine: engine).orphans.map(\.service)
  }

  @Test(arguments: [true, false]) func onlyARunningContainerWithoutAServiceIsAnOrphan(
    isRunning: Bool
  ) {
    #expect(Self.orphans(beside: "old", isRunning: isRunning) == (isRunning ? ["old"] : []))
    #expect(Self.orphans(beside: "app", isRunning: isRunning).isEmpty)
  }
}
