import TestSupport
import Testing

@testable import TriageCLI

/// The output of `docker compose logs` alone, where the order of lines stands in for the state.
struct LogOrderTests {
  private static func report(_ parts: [String]...) throws -> String {
    let folder = try TemporaryFolder()
    try folder.write("paste.log", parts.joined().joined(separator: "\n") + "\n")
    return withExtendedLifetime(folder) {
      AnalyzeCommand.run(arguments: [folder.path + "/paste.log", "--width", "1000"]).output
    }
  }

  private static let work = (1...8).map { "till-1  | counted coins: \($0)" }
  private static let refused = "till-1  | ERROR dial tcp web:80: connect: connection refused"

  @Test(arguments: [1, 137]) func aContainerThatWorksAfterItsExitRunsAgain(code: Int) throws {
    let report = try Self.report(Self.work, ["till-1 exited with code \(code)"], Self.work)
    #expect(report.hasPrefix("HEALTHY") || report.hasPrefix("RECOVERED"), "\(report)")
  }

  @Test(arguments: ["137", "137 (restarting)"])
  func aNewFaultAfterARestartOutranksTheOldOne(code: String) throws {
    let old = [
      "till-1  | error: open /day.db: permission denied", "till-1 exited with code \(code)",
    ]
    let report = try Self.report(old, Array(repeating: Self.refused, count: 5))
      .split(separator: "Other errors")[0]
    #expect(
      report.contains("refused") && !report.contains("crashed") && !report.contains("day.db"),
      "\(report)")
  }
}
