@testable import TriageCLI
import TestSupport
import Testing

/// What a log alone says of a program that goes on working, and of the reason in a line.
struct WorkingProgramTests {
  private static func report(_ logs: [String: [String]]) throws -> String {
    let folder = try TemporaryFolder()
    for (name, lines) in logs { try folder.write(name, lines.map { $0 + "\n" }.joined()) }
    return withExtendedLifetime(folder) { AnalyzeCommand.run(arguments: [folder.path]).output }
  }

  /// Lines of many kinds, each with a word that some ready lines have.
  private static let work = (1...150).map { number in
    "2026-01-01 10:00:00 INFO job \(String(repeating: "x", count: number)) completed"
  }

  @Test(arguments: [("Server listening on 0.0.0.0:80", true), ("hello", false)])
  func everydayLinesDoNotPushOutTheReadyLine(first: String, isHealthy: Bool) throws {
    #expect(try Self.report(["app.log": [first] + Self.work]).hasPrefix("HEALTHY") == isHealthy)
  }

  @Test(arguments: [("INFO", true), ("ERROR", false)])
  func anAlarmingWordInANoteIsNoFault(level: String, isWell: Bool) throws {
    let line = "2026-01-01 10:00:00 \(level) moved 3 invalid blocks to the bin"
    #expect(try Self.report(["app.log": Self.work + [line]]).contains("No fault") == isWell)
  }

  @Test(arguments: [(30, false), (2, true)])
  func anErrorThatALongRunSurvivedIsOnlyPossible(later: Int, isFaulty: Bool) throws {
    let line = "2026-01-01 10:00:00 ERROR open /srv/a: no such file or directory"
    let lines = Self.work + [line] + Self.work.prefix(later)
    #expect(try Self.report(["app.log": lines]).hasPrefix("FAULTY") == isFaulty)
  }
}
