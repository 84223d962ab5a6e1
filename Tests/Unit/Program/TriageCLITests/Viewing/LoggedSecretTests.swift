@testable import TriageCLI
import TestSupport
import Testing

/// A secret that only an unprinted line labels.
struct LoggedSecretTests {
  private static let secret = "Wm4tRx81bQz6"
  private static let label = "start with DB_PASSWORD=\(secret)"

  private static func errors(after notes: [String]) throws -> String {
    let lines =
      notes.map { "INFO " + $0 } + [
        "INFO GET /items 200 3ms shelf=\(secret)", "ERROR value \(secret) was refused",
      ]
    let folder = try TemporaryFolder()
    try folder.write("api.log", lines.map { "2026-01-01 10:00:00 \($0)\n" }.joined())
    return ErrorsCommand.run(arguments: [folder.path]).output
  }

  @Test func aFloodOfTokensLeavesRoomForAPassword() throws {
    let flood = (0..<1500).map { "issued token=Hq\($0)xLm7Tz93Kd" }
    #expect(try Self.errors(after: flood + [Self.label]).contains("value <password-1>"))
  }
}
