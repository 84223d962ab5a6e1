import Diagnosis
import Findings
import Live
import ReportModel
import Testing

@testable import Analysis
@testable import Collecting
@testable import Monitoring
@testable import TriageCLI

/// A fault outlasts its lines in the log of a container that still runs.
struct OpenFaultTests {
  private let project: MadeProject

  /// Starts after a report that has seen `/cart` fail.
  init() throws {
    project = try MadeProject("services:\n  api:\n    image: shop:1")
    project.remembers = true
    try project.add("api")
    try project.answer("log-shopapi", requests("/cart", 500, from: 3500))
    try setClock(to: 3510)
    try #require(project.run().status == 1)
  }

  private func requests(_ route: String, _ status: Int, from start: Int) -> String {
    (start..<start + 9).map { second in
      project.time(second).replacing("Z", with: ".000000000Z")
        + " 10.0.0.1 - - \"GET \(route) HTTP/1.1\" \(status) 15\n"
    }.joined()
  }

  private func setClock(to second: Int) throws {
    try project.answer(
      "info", #"{"ServerVersion":"20.10","SystemTime":"\#(project.time(second))"}"#)
  }

  /// The verdict of a watch whose log has only the successes of one route.
  private func watchedVerdict(of route: String, since: String? = nil) throws -> Assessment.Verdict?
  {
    var options = WatchOptions()
    options.since = since
    let source = LiveEvidence(environment: project.terminal.environment)
    let session = WatchSession(
      options, try TriageKnowledge([:], adding: []), source: source,
      display: ObjectDisplay { _ in }, redactor: nil)
    session.take((source.read(["shopapi"], queriesNodes: false), session.now, []))
    Array(requests(route, 200, from: 3540).utf8).withUnsafeBytes { bytes in
      session.take(.lines(container: "shopapi", bytes))
    }
    session.take(.runEnded(container: "shopapi"))
    session.conclude()
    return session.present?.assessment.verdict
  }

  @Test(arguments: [("/items", 1), ("/cart", 0)])
  func onlyTheFailedRouteEndsAFaultWhoseLinesAreGone(route: String, status: Int32) throws {
    try project.answer("log-shopapi", requests(route, 200, from: 3540))
    try setClock(to: 3550)
    let outcome = project.run()
    #expect(outcome.status == status, "\(outcome.output)")
  }

  @Test(arguments: [("/items", Assessment.Verdict.faulty), ("/cart", .recovered)])
  func aWatchRemembersItToo(route: String, verdict: Assessment.Verdict) throws {
    #expect(try watchedVerdict(of: route) == verdict)
  }

  @Test func aWatchOfAChosenPeriodLeavesItOut() throws {
    #expect(try watchedVerdict(of: "/items", since: "1m") == .healthy)
  }
}
