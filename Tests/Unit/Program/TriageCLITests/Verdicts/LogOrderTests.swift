import TestSupport
import Testing

@testable import TriageCLI

/// The output of `docker compose logs` alone, where the order of lines stands in for the state.
@Suite struct LogOrderTests {
  private static func report(_ parts: [String]...) throws -> String {
    let folder = try TemporaryFolder()
    try folder.write("paste.log", parts.joined().joined(separator: "\n") + "\n")
    return withExtendedLifetime(folder) {
      AnalyzeCommand.run(arguments: [folder.path + "/paste.log", "--width", "1000"]).output
    }
  }

  private static func lines(_ text: String, of name: String = "till-1") -> [String] {
    (1...8).map { "\(name)  | \(text) \($0)" }
  }

  private static let work = lines("counted coins:")
  private static let ready = "Server listening on 0.0.0.0:80"
  private static let refused = "till-1  | ERROR dial tcp web:80: connect: connection refused"

  @Test(arguments: [("counted coins:", false), ("waiting for web, round", true)])
  func onlyWorkEndsAnError(later: String, isOpen: Bool) throws {
    let headline = try Self.report([Self.refused], Self.lines(later)).prefix { $0 != "\n" }
    #expect(headline.contains("refused") == isOpen)
  }

  @Test(arguments: [1, 137]) func aContainerThatWorksAfterItsExitRunsAgain(code: Int) throws {
    let report = try Self.report(Self.work, ["till-1 exited with code \(code)"], Self.work)
    #expect(report.hasPrefix("HEALTHY") || report.hasPrefix("RECOVERED"), "\(report)")
  }

  @Test func theLateLinesOfACrashAreNoNewRun() throws {
    let late = ["till-1 exited with code 1", "till-1  | " + Self.ready, Self.refused]
    #expect(try Self.report(Self.work, late).contains("has crashed"))
  }

  @Test func aLoopThatWorksInEachRunHasNotRecovered() throws {
    let run = Self.work + ["till-1 exited with code 137 (restarting)"]
    #expect(try Self.report(run, run, Self.work).hasPrefix("FAULTY"))
  }

  @Test func aLineThatEachRunWritesIsNoWork() throws {
    let run = [
      "till-1  | ERROR: the drawer is jammed", "till-1  | see the manual",
      "till-1 exited with code 1",
    ]
    #expect(try Self.report(run, run).contains("has crashed"))
  }

  @Test(arguments: [("root", true), ("shop", false)])
  func aCommonHealthCheckGetsABetterOne(role: String, isCheck: Bool) throws {
    let report = try Self.report(
      (1...4).map {
        "db-1  | 2026-01-01 10:00:\($0)0.000 UTC [7] FATAL:  role \"\(role)\" does not exist"
      })
    #expect(report.contains("each health check (use pg_isready -U") == isCheck, "\(report)")
  }

  @Test func aClientWithTheWordsOfAHealthCheckIsBroken() throws {
    let lines = (1...4).map {
      "till-1  | 2026-01-01 10:00:\($0)0 ERROR pq: role \"root\" does not exist"
    }
    #expect(try !Self.report(lines).contains("at each health check"))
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

  @Test func anotherReplicaIsNoNewRun() throws {
    let other = Self.lines("counted coins:", of: "till-2")
    #expect(try Self.report(Self.work, ["till-1 exited with code 1"], other).hasPrefix("FAULTY"))
  }

  @Test(arguments: [(ready, false), ("migrated", true)])
  func aKillBesideTheStopOfAServerIsNoCrash(neighbour: String, isCrash: Bool) throws {
    let ends = ["web-1  | " + neighbour, "web-1 exited with code 0", "till-1 exited with code 137"]
    #expect(try Self.report(Self.work, ends).contains("has crashed") == isCrash)
  }

  @Test func aStoppedServerIsTheRootOfItsClientsErrors() throws {
    let stop = ["web-1  | " + Self.ready, "web-1 exited with code 0"]
    let report = try Self.report(Self.work, stop, Array(repeating: Self.refused, count: 4))
    #expect(report.hasPrefix("FAULTY  web"), "\(report)")
  }
}
