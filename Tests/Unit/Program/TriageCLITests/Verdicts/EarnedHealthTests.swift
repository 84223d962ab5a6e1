@testable import TriageCLI
import TestSupport
import Testing

/// Logs of broken stacks that have a ready line, or no known words, beside their well twins.
@Suite struct EarnedHealthTests {
  private static func exitStatus(_ text: String, as name: String = "app.log") throws -> Int32 {
    let folder = try TemporaryFolder()
    try folder.write(name, text + "\n")
    let outcome = AnalyzeCommand.run(arguments: [folder.path, "--brief"])
    return withExtendedLifetime(folder) { outcome.status }
  }

  @Test(arguments: [(3, 1), (0, 0), (143, 0)] as [(Int, Int32)])
  func anExitWithoutKnownWordsCountsBesideAServiceThatServes(code: Int, status: Int32) throws {
    let log =
      "web-1  | Server listening on 0.0.0.0:80\napi-1  | bye\napi-1 exited with code \(code)"
    #expect(try Self.exitStatus(log) == status)
  }

  @Test(arguments: [("fatal", 1), ("info", 0)] as [(String, Int32)])
  func aLastErrorInUnknownWordsIsAFault(level: String, status: Int32) throws {
    let line = "time=2026-01-02T03:04:05Z level=\(level) msg=\"zork blorb\""
    #expect(try Self.exitStatus(line) == status)
  }

  @Test(arguments: [("metrics", 1), ("shop", 0)] as [(String, Int32)])
  func aPortForMetricsSettlesNothing(name: String, status: Int32) throws {
    let log =
      "ERROR dial tcp 10.0.0.2:5432: connect: connection refused\nINFO \(name) listening on :90"
    #expect(try Self.exitStatus(log) == status)
  }

  @Test(arguments: [(3, 1), (1, 0)] as [(Int, Int32)])
  func aReadyLineSettlesNothingThatComesAfterEach(runs: Int, status: Int32) throws {
    let ready = "Server listening on 0.0.0.0:80"
    let run = ready + "\nFATAL: database disk image is malformed\n"
    #expect(try Self.exitStatus(String(repeating: run, count: runs) + ready) == status)
  }

  @Test(arguments: [("", 1), ("\nServer listening on 0.0.0.0:80", 0)] as [(String, Int32)])
  func noiseOfWellProgramsCountsAsAFatalLastWord(rest: String, status: Int32) throws {
    #expect(try Self.exitStatus("FATAL failed to join cluster" + rest) == status)
  }

  @Test(arguments: [("", 1), ("\nvolumes: {data: }", 0)] as [(String, Int32)])
  func aFileThatComposeRefusesIsAFault(rest: String, status: Int32) throws {
    let file = "services:\n  web:\n    image: shop:1\n    volumes: ['data:/data']" + rest
    #expect(try Self.exitStatus(file, as: "compose.yaml") == status)
  }

  @Test(arguments: [(0, 1), (30, 0)] as [(Int, Int32)])
  func oneUnknownErrorOfAServerCountsOnlyNearTheEnd(later: Int, status: Int32) throws {
    let log = "Server listening on 0.0.0.0:80\n2026-01-02 03:04:05 ERROR zork blorb"
    let work = String(repeating: "\n2026-01-02 03:04:06 INFO job done", count: later)
    #expect(try Self.exitStatus(log + work) == status)
  }
}
