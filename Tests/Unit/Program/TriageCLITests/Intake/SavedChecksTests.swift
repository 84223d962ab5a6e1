import StackModel
@testable import Analysis
import Docker
import Findings
@testable import Intake
@testable import TriageCLI
import TestSupport
import Testing

/// Checks that a bundle holds, from the file to the report.
struct SavedChecksTests {
  private static let inspect = """
    [{"Id":"1","Name":"/api","State":{"Status":"running","Running":true},"Config":{"Image":"api"}}]
    """

  private static var fullDisk: ContainerCheck {
    var check = ContainerCheck(container: "api")
    check.paths["/data", default: PathCheck()].space = DiskSpace(totalBytes: 1 << 30, freeBytes: 0)
    return check
  }

  private static func report(log: String, checks: [UInt8]) throws -> CommandLineProgram.Outcome {
    let folder = try TemporaryFolder()
    try folder.write("inspect.json", inspect)
    try folder.write("logs/api.log", log)
    try folder.write("checks.json", checks)
    return withExtendedLifetime(folder) { AnalyzeCommand.run(arguments: [folder.path]) }
  }

  @Test func theFileGivesBackWhatWasWritten() throws {
    #expect(try ChecksFile(json: ChecksFile([Self.fullDisk]).json).containers == [Self.fullDisk])
  }

  @Test func aCheckIsEvidenceForALoggedFault() throws {
    let log = "ERROR write /data/a: no space left on device\n"
    let output = try Self.report(log: log, checks: ChecksFile([Self.fullDisk]).json).output
    #expect(output.contains("/data has 0 of 1024 MiB free"))
  }

  @Test func aCheckAloneIsNoFault() throws {
    let checks = ChecksFile([Self.fullDisk]).json
    #expect(try Self.report(log: "listening on :80\n", checks: checks).status == 0)
  }

  @Test func aDamagedFileIsNamed() throws {
    let checks = Array(ChecksFile([Self.fullDisk]).json.dropLast(9))
    #expect(
      try Self.report(log: "listening on :80\n", checks: checks).errors.contains("checks.json"))
  }

  @Test(
    arguments: [
      ("1500:1600", [], "1500:1600"), ("", ["PUID=1500", "PGID=1600"], "1500:1600"),
      ("root", [], "472:0"), ("", ["PUID=$(id)"], "472:0"), ("--help", [], "472:0"),
    ] as [(String, [String], String)])
  func chownAdviceUsesTheServicesUser(user: String, environment: [String], owner: String) {
    var container = ContainerInspection()
    (container.service, container.user, container.environment) = ("api", user, environment)
    let finding = Finding(
      id: "failure/path-not-permitted", kind: .log, severity: .error, title: "",
      subject: .service("api"),
      values: ["fix": ["`chown {service} -R 472:0 /data`"], "data": ["/data"], "owner": ["472:0"]])
    let values = ServiceOwner(
      model: Stack(nil, engine: EngineRecords(inspections: .init([container])))
    )
    .applied(to: finding).values
    #expect(values["fix"] == ["`chown {service} -R \(owner) /data`"])
    #expect(values["owner"] == [owner])
  }
}
