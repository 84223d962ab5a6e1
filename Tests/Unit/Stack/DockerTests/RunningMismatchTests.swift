import ComposeFile
import Docker
import Findings
import StackModel
import Testing

@Suite struct RunningMismatchTests {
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
    return Stack(project, engine: EngineRecords(inspections: .init([container]))).mismatches
      .ofRunning.compactMap(\.finding)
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
    #expect(findings.map(\.id) == [RunningMismatch.editedID])
    #expect(findings.first?.values["setting"] == settings)
    #expect(findings.first?.samples.first?.line != nil)
  }

  @Test func noValueIsShown() {
    let findings = Self.findings(environment: ["POSTGRES_PASSWORD=first"], image: "postgres:15")
    let text = "\(findings)"
    #expect(!text.contains("first\"") && !text.contains("=first") && !text.contains("second"))
  }

  private static func kinds(of service: String, isRunning: Bool = true, saved: Int64 = 0)
    -> [String]
  {
    let project = ComposeProject(files: ["compose.yaml"]) { _ in
      Array("services: {app: {build: .}}".utf8)
    }
    var container = ContainerInspection()
    (container.service, container.state.isRunning) = (service, isRunning)
    let build = ImageBuild(
      time: Timestamp(nanoseconds: 5), sources: [("main.py", Timestamp(nanoseconds: saved))])
    let engine = EngineRecords(inspections: .init([container]))
    return Stack(project, engine: engine, builds: ["app": build]).mismatches.ofRunning.map {
      mismatch in
      switch mismatch.kind {
      case .edited: "edited"
      case .orphan: "orphan"
      case .olderImage(let sources): sources.joined()
      }
    }
  }

  @Test(arguments: [true, false]) func onlyARunningContainerWithoutAServiceIsAnOrphan(
    isRunning: Bool
  ) {
    #expect(Self.kinds(of: "old", isRunning: isRunning) == (isRunning ? ["orphan"] : []))
  }

  @Test(arguments: [(4, []), (6, ["main.py"])])
  func anImageIsOlderThanTheSourcesSavedAfterIt(saved: Int, sources: [String]) {
    #expect(Self.kinds(of: "app", saved: Int64(saved)) == sources)
  }
}
