import Docker
import Findings
import Intake
import Testing

struct LogRotationTests {
  private static func isNoted(_ options: String, firstLine: String = "00:00:01", bytes: Int = 500)
    throws -> Bool
  {
    let json = """
      [{"Id":"a","Name":"/api","Created":"2026-01-01T00:00:00Z","Config":{},
      "State":{"Status":"running","StartedAt":"2026-01-01T00:00:00Z"},
      "HostConfig":{"LogConfig":{"Type":"json-file","Config":{\(options)}}}}]
      """
    let container = try #require(ContainerInspection.list(json: Array(json.utf8)).first)
    let first = Timestamp(rfc3339: "2026-01-01T\(firstLine)Z")
    return container.rotationNote(first: first, bytes: bytes, lines: bytes / 100) != nil
  }

  @Test func severalFilesLoseLinesOnceAllAreUsed() throws {
    let options = #""max-size":"1m","max-file":"3""#
    #expect(try Self.isNoted(options, bytes: 1_500_000))
    #expect(try !Self.isNoted(options, firstLine: "09:00:00", bytes: 900_000))
  }

  @Test(arguments: [(true, 5, true), (false, 5, false), (true, -60, false)])
  func aRecreationCutsALogUnlessTheFormerLinesAreThere(
    isReplacement: Bool, firstLine: Int, isCut: Bool
  ) {
    var container = ContainerInspection()
    container.created = Timestamp(rfc3339: "2026-01-01T00:00:00Z")
    if isReplacement { container.labels["com.docker.compose.replace"] = "api-1" }
    #expect(
      container.lacksFormerLog(first: container.created?.adding(seconds: Int64(firstLine))) == isCut
    )
  }

  @Test func oneFileHasLostLinesIfItBeginsLate() throws {
    #expect(try Self.isNoted(#""max-size":"1m""#, firstLine: "09:00:00"))
    #expect(try !Self.isNoted(#""max-size":"1m""#))
    #expect(try !Self.isNoted("", firstLine: "09:00:00"))
  }
}
