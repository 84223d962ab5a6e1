import Findings
import Testing

@testable import Failures

/// The meaning of an exit status if the program logged no reason.
struct EndStatusTests {
  private static func log(_ lines: [String], status: Int) -> AnalysedLog {
    var activity = SampleLog.activity(lines)
    var end = Activity.Exit(status: status)
    (end.text, end.source, end.line) = ("web-1 exited with code \(status)", "a.log", 9)
    activity.end(end)
    return AnalysedLog(activity)
  }

  @Test(arguments: [
    (132, "failure/wrong-platform"), (137, "failure/perhaps/out-of-memory"),
    (139, "failure/perhaps/program-bug"), (127, "failure/perhaps/start-command-broken"),
  ])
  func aKnownStatusIsTheReason(status: Int, finding: String) {
    let log = Self.log(["opening the shop"], status: status)
    #expect(log.decisive?.evidence.line == 9)
    #expect(log.findings == [finding])
  }

  @Test func anyOtherStatusIsAnEndWithoutAReason() {
    let log = Self.log(["opening the shop"], status: 1)
    #expect(log.decisive != nil && log.findings == ["failure/unexplained"])
  }

  @Test func aReasonOfTheProgramItselfIsBetter() {
    let log = Self.log(["error: open /x: permission denied"], status: 137)
    #expect(log.decisive?.failureClass == .pathNotPermitted)
  }
}
