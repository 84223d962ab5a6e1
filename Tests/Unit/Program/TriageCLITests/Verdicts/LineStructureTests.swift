import TestSupport
import Testing

@testable import TriageCLI

/// What the form of a line, and not its words, says about a failure.
struct LineStructureTests {
  private func report(_ lines: [(second: Int, text: String)]) throws -> String {
    let folder = try TemporaryFolder()
    try folder.write("api.log", lines.map { "\(MadeStack.time($0.second)) \($0.text)\n" }.joined())
    return withExtendedLifetime(folder) {
      AnalyzeCommand.run(arguments: [folder.path + "/api.log", "--width", "1000"]).output
    }
  }

  @Test(arguments: [(":", true), (".", false)])
  func aLineThatEndsInAColonGoesOn(ending: String, isJoined: Bool) throws {
    var stack = MadeStack()
    stack.add("api", exit: 1)
    stack.log("api", at: 1, "FATAL these settings are not supported" + ending)
    stack.log("api", at: 1, "cache_mode")
    let text = try stack.report()
    #expect(text.contains("supported\(ending) cache_mode") == isJoined, "\(text)")
  }

  @Test(arguments: [
    ("the licence file is not valid", true), ("cannot reach the ledger, retrying", false),
  ])
  func oneComplaintAtGrowingIntervalsIsARestartLoop(line: String, isLoop: Bool) throws {
    let text = try report([0, 1, 2, 4, 8, 15, 29, 55].map { ($0, "ERROR " + line) })
    #expect(text.contains("restart") == isLoop, "\(text)")
  }

  @Test(arguments: [(" (ThrottlingException)", false), ("", true)])
  func theInnermostExceptionDecidesTheClass(inner: String, isRefused: Bool) throws {
    var stack = MadeStack()
    stack.add("api", exit: 1)
    stack.log("api", at: 1, "ConnectionRefusedError: an error occurred\(inner): rate exceeded")
    let causes = try stack.json()["causes"] as? [[String: Any]] ?? []
    #expect((causes.first?["class"] as? String == "connection-refused") == isRefused, "\(causes)")
  }
}
