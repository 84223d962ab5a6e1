@testable import TriageCLI
import TestSupport
import Testing

struct RealTrafficTests {
  private static let names: [String] = "bcdfghjklmnpqrstvwxz".flatMap { first in
    "bcdfghjklmnpqrstvwxz".map { last in "\(first)o\(last)" }
  }

  private func run(_ command: (some Command).Type, _ lines: [String], _ options: String...) throws
    -> CommandLineProgram.Outcome
  {
    let folder = try TemporaryFolder()
    try folder.write("api.log", lines.map { "2026-01-05 10:00:00 \($0)\n" }.joined())
    let terminal = Terminal(environment: ["NO_COLOR": "1"], outputIsTerminal: false)
    return withExtendedLifetime(folder) {
      command.run(arguments: [folder.path] + options, terminal: terminal)
    }
  }

  private func requests(below start: String, count: Int = 20, status: Int = 200) -> [String] {
    Self.names.prefix(count).map { "GET \(start)/\($0) \(status)" }
  }

  @Test(arguments: [
    ("/tags", 20, 200, true), ("/tags", 5, 200, false), ("/tags", 20, 404, false),
    ("/api", 20, 200, false),
  ])
  func aSegmentWithManyValuesIsAParameter(start: String, count: Int, status: Int, folds: Bool)
    throws
  {
    let output = try run(StatsCommand.self, requests(below: start, count: count, status: status))
      .output
    #expect(output.contains("GET \(start)/*") == folds)
  }

  @Test func theOnlyFailingValueKeepsItsRow() throws {
    let lines = requests(below: "/tags") + ["GET /tags/new 500", "GET /tags/new 500"]
    #expect(try run(StatsCommand.self, lines).output.contains(/GET \/tags\/new +2 +100%/))
  }

  @Test func theFailuresOfOneParameterAreOneError() throws {
    let output = try run(
      ErrorsCommand.self, requests(below: "/tags", status: 500), "--grep", "tags"
    ).output
    #expect(output.contains(/20 .* 500 for GET \/tags\/\*/))
  }

  @Test(arguments: [(3, false), (40, true)]) func manyMissingFilesAreOneError(
    count: Int, folds: Bool
  ) throws {
    let lines = Self.names.prefix(count).map { "ERROR cannot read \"/srv/\($0)\"" }
    #expect(
      try run(ErrorsCommand.self, lines, "--grep", "srv").output.contains(/40 .* cannot read "\*"/)
        == folds)
  }

  @Test func errorsAboutManyNamesCrowdOutNoOther() throws {
    let lines = ["ERROR the till is jammed"] + Self.names.map { "ERROR no user \($0)" }
    #expect(try run(ErrorsCommand.self, lines).output.contains("jammed"))
  }
}
