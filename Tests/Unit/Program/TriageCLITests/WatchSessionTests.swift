@testable import Analysis
@testable import Collecting
@testable import Intake
@testable import Monitoring
import Diagnosis
import Docker
import Findings
import Live
import Rendering
import ReportModel
import Testing

/// What a watch reports when the lines of a crashed container arrive after its events.
struct WatchSessionTests {
  private final class RecordingDisplay: WatchDisplay {
    var diagnoses: [WatchDiagnosis] = []
    var notes: [String] = []
    let isDue = false

    func show(_ diagnosis: WatchDiagnosis) { diagnoses.append(diagnosis) }
    func show(_ finding: WatchFinding) {}
    func show(_ change: WatchChange) {}
    func note(_ text: String) { notes.append(text) }
    func show(_ snapshot: WatchSnapshot, lines: (String) -> [String]) {}
    func close() {}
  }

  private let display = RecordingDisplay()
  private let session: WatchSession

  /// Starts with a container that has exited with status 3, and whose log is not read yet.
  init() throws {
    var options = WatchOptions()
    options.tail = 5
    session = WatchSession(
      options, try TriageKnowledge([:], adding: []), source: LiveEvidence(environment: [:]),
      display: display, redactor: nil)
    for (action, code) in [("start", nil), ("die", 3)] {
      var event = ContainerEvent()
      (event.type, event.action, event.time) = ("container", action, session.now)
      (event.container, event.service, event.name) = ("id1", "job", "shop-job-1")
      event.exitCode = code
      session.take(.event(event, line: []))
    }
    session.conclude()
  }

  private func deliver(_ line: String) {
    Array("\(line)\n".utf8).withUnsafeBytes { session.take(.lines(container: "id1", $0)) }
    session.take(.runEnded(container: "id1"))
    session.conclude()
  }

  private var lastQuote: String { display.diagnoses.last?.failureSummaries.joined() ?? "" }

  @Test func aLineThatArrivesAfterTheExitIsReported() {
    #expect(display.diagnoses.map(\.verdict) == [.faulty])
    deliver("no value for the token")
    #expect(lastQuote.contains("no value for the token"))
  }

  @Test(arguments: [(2020, 5, true), (2020, 4, false), (2200, 5, false)])
  func aFullTailOfOldLinesMakesCountsMinimums(year: Int, lines: Int, isCut: Bool) {
    for _ in 1...lines { deliver("\(year)-01-01T00:00:00.000000000Z ERROR the ledger is behind") }
    session.conclude()
    #expect(display.notes.count { $0.contains("--tail") } == (isCut ? 1 : 0))
    #expect(session.report?.errors.entries.map(\.isPartial) == [isCut])
  }

  @Test(arguments: [true, false])
  func aRecreatedContainerGetsANote(isRecreated: Bool) throws {
    var container = try #require(session.stack.inspections.first)
    container.created = session.now
    container.labels["com.docker.compose.replace"] = isRecreated ? "id0" : nil
    session.stack.take([container], requestedAt: session.now.adding(seconds: 1))
    deliver("ERROR the ledger is behind")
    #expect(session.report?.notes.contains { $0.hasPrefix("Recreating job") } == isRecreated)
  }

  @Test func aLineThatExplainsMoreReplacesTheQuotedOne() {
    deliver("reading settings")
    deliver("ERROR the ledger is out of step")
    #expect(lastQuote.contains("the ledger is out of step"))
  }

  @Test func aLineThatRepeatsWithOtherNumbersIsReportedOnce() {
    for attempt in 1...3 { deliver("run \(attempt) has no value for the token a\(attempt)f") }
    #expect(display.diagnoses.count == 2)
  }

  @Test(arguments: [(["a"], 1), (["a", "b", "a", "b"], 2), (["a", "b", "c", "d", "e"], 3)])
  func onlyAFewKindsOfLinesAreQuotedOfAService(texts: [String], count: Int) {
    var quoted = QuotedLines()
    let lines = texts.map {
      DecisiveLine(service: "job", evidence: Evidence(source: "", line: 1, time: nil, text: $0))
    }
    #expect(lines.count { quoted.insert([$0]) } == count)
  }
}
