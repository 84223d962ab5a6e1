@testable import Analysis
@testable import Docker
@testable import EvidenceFiles
@testable import Monitoring
@testable import Rendering
@testable import TriageCLI
import Diagnosis
import Findings
import Foundation
@testable import Intake
import Platform
import ReportModel
import Testing

/// The parts of a followed pipe; `Tests/EndToEnd/engine/followed_pipe.py` runs it with a real engine.
struct FollowedPipeTests {
  private static let written = """
    2026-01-02T10:00:00.000000001Z starting
    2026-01-02T10:00:01.000000002Z 10:00:01 ready
    2026-01-02T10:30:00.000000003Z bye

    """

  @Test(arguments: [
    ("starting\n10:00:01 ready\nbye\n", true),
    ("api-1  | 10:00:01 ready\napi-1  | bye\napi-1 exited with code 1\napi-1  | cut of", true),
    ("2026-01-02T10:30:00.000000003Z bye\n", true),
    ("of the container before\nstarting\n10:00:01 ready\nbye\n", true),
    // Another copy of the stack, words without a time, a saved log, and one more service.
    ("api-1  | starting\napi-1  | 09:12:44 ready\napi-1  | bye\n", false),
    ("2026-01-02T10:30:00.000000004Z bye\n", false),
    ("bye\n", false),
    ("starting\n10:00:01 ready\n", false),
    ("api-1  | 10:00:01 ready\napi-1  | bye\ndb-1   | bye\n", false),
    ("", false),
  ])
  func onlyThePresentLinesOfAContainerProveIt(piped: String, isProven: Bool) throws {
    let containers = ListedContainer.list(Array(#"{"ID":"1","Names":"shop-api-1"}"#.utf8))
    let now = try #require(Timestamp(rfc3339: "2026-01-02T11:00:00Z"))
    let result = PipedLines(Array(piped.utf8)).are(of: containers, upTo: now) { _ in
      Array(Self.written.utf8)
    }
    #expect(result == isProven)
  }

  @Test(arguments: [1, 7, 100]) func aWindowKeepsWholeLinesOfBothEnds(step: Int) {
    var window = LineWindow(kept: (first: 30, newest: 30))
    let bytes = Array((1000...2000).map { "\($0)\n" }.joined().utf8)
    for start in stride(from: 0, to: bytes.count, by: step) {
      window.append(bytes[start...].prefix(step))
    }
    let lines = String(decoding: window.bytes, as: UTF8.self).split(separator: "\n")
    #expect(lines.first == "1000" && lines.last == "2000" && lines.allSatisfy { $0.count == 4 })
    #expect(window.bytes.count <= 240 && window.hasDroppedLines)
  }

  @Test(arguments: [(200, true), (65_536, false)])
  func aLogThatNeverPausesIsCaughtUpAndAStoredOneIsNot(bytes: Int, isCaughtUp: Bool) {
    var pace = PipeSource.Pace()
    for _ in 0..<1000 { pace.add(bytes: bytes, after: .milliseconds(1)) }
    #expect(pace.isCaughtUp == isCaughtUp)
  }

  private func reading(_ text: String, isInterrupted: Bool = false) throws -> BundleReading {
    let file = try FileDescriptor(temporaryIn: FileManager.default.temporaryDirectory.path())
    try file.write(text.utf8)
    try file.seek(to: 0)
    var options = AnalysisOptions()
    options.input = PipeSource(file, isInterrupted: { isInterrupted })
    return try TriageKnowledge([:], adding: []).analyze(
      [.path("-")], options, terminal: Terminal(environment: [:], outputIsTerminal: false))
  }

  @Test func aPipeWithoutPrefixesIsCalledTheContainer() throws {
    let answer = try reading("hello\nFATAL: the drawer is jammed\n").outcome.report.answered()
      .answer
    #expect(answer.headline.hasPrefix("the container"))
    #expect(answer.faults.first?.quotes.first?.citation == "line 2")
  }

  @Test(arguments: [true, false]) func anInterruptedFileIsIncomplete(isInterrupted: Bool) throws {
    let reading = try reading("Server listening on 0.0.0.0:80\n", isInterrupted: isInterrupted)
    #expect(reading.status == (isInterrupted ? .incomplete : .nothingFound))
  }

  @Test(arguments: [
    ("hello\n", true), ("api-1  | hello\napi-1  | hi\n", false),
    ("level=warning msg=hello\n", false),
  ])
  func standardErrorIsMissedOnlyWithoutASignOfIt(text: String, isMissed: Bool) throws {
    #expect(try reading(text).outcome.mayLackStandardError == isMissed)
  }
}
