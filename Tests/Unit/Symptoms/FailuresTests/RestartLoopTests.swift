import Findings
import Testing

@testable import Failures

/// Containers that start again and again, by their logs alone.
struct RestartLoopTests {
  private static let run = ["Starting shop version 1", "reading the till", "opening the door"]

  @Test func aLogThatBeginsAnewShowsIt() {
    let log = AnalysedLog((1...5).flatMap { _ in Self.run })
    #expect(log.findings == ["container/restart-loop"])
  }

  @Test func aFewStartsAreNone() {
    #expect(AnalysedLog((1...3).flatMap { _ in Self.run }).findings.isEmpty)
  }

  @Test func itIsOverWhereTheProgramGoesOn() {
    let work = (1...40).map { "sold \($0) things" }
    #expect(AnalysedLog((1...5).flatMap { _ in Self.run } + work).findings.isEmpty)
  }

  @Test func requestsAreNoStarts() {
    let lines = (1...20).flatMap { _ in ["Started GET / for a client", "Completed 200 OK"] }
    #expect(AnalysedLog(lines).findings.isEmpty)
  }

  private static let rounds = [
    "INFO spawned: 'mailer' with pid 7", "INFO success: mailer entered RUNNING state",
    "INFO exited: mailer (exit status 1; not expected)",
  ]

  @Test(arguments: [(4, true), (2, false)])
  func aSupervisorReportsTheLoopOfOneProgram(times: Int, isLoop: Bool) {
    let lines = ["shop opens", "shop is swept"] + (0..<times).flatMap { _ in Self.rounds }
    #expect((AnalysedLog(lines).findings == ["container/restart-loop"]) == isLoop)
  }
}
