import Findings
import Health
import Testing

@testable import Failures

/// Work has recovered when its successes are too many for chance.
struct FailureRateTests {
  private static let route = InterruptedWork.named("GET /a")

  /// The requests of one route: `x` fails, and `.` succeeds.
  private static func activity(_ parts: [(outcomes: String, times: Int)]) -> Activity {
    var activity = Activity()
    for outcome in parts.map(String.init(repeating:count:)).joined() {
      let place = activity.addRecord(source: "", line: 0, time: nil, level: nil)
      activity.addRequest(
        status: outcome == "x" ? 500 : 200, hash: 1, segments: 1, at: place, route: { "GET /a" },
        sample: { Evidence(source: "") })
    }
    return activity
  }

  private static func recovery(_ parts: (outcomes: String, times: Int)...) -> Recovery {
    WorkHistory(activity(parts)).recovery(of: route)
  }

  @Test(arguments: [(0, 1), (1, 10), (3, 25), (Int.max, 1000), (-1, 1)])
  func rarerFailuresNeedMoreSuccesses(successes: Int, needed: Int) {
    #expect(FailureRate(failures: 1, successes: successes).successesNeeded == needed)
  }

  @Test(arguments: [(15, Recovery.failing), (25, .recovered)])
  func aQuarterKeepsFailingThroughAFewSuccesses(successes: Int, expected: Recovery) {
    #expect(Self.recovery(("x", 1), (".", 2000), ("...x", 50), (".", successes)) == expected)
  }

  @Test func twoOutagesAreNoShare() {
    #expect(Self.recovery(("x", 20), (".", 60), ("x", 20), (".", 1)) == .recovered)
  }

  @Test func aStrayFailureDoesNotReopenAFault() {
    #expect(Self.recovery(("...x", 12), (".", 150), ("x.", 1)) == .recovered)
  }

  @Test func theNoiseOfABusyRouteIsNoFault() {
    #expect(Self.recovery(("x" + String(repeating: ".", count: 150), 12)) == .recovered)
  }

  @Test(arguments: [(5, Recovery.untried), (25, .recovered)])
  func aNewContainerIsHeldToTheFormerRate(successes: Int, expected: Recovery) {
    let former = WorkHistory(Self.activity([("...x", 12)])).failures(of: Self.route)
    let history = WorkHistory(Self.activity([(".", successes)]))
    #expect(history.recovery(of: Self.route, after: former) == expected)
  }

  @Test func twoHalvesKeepTheSameRuns() {
    let half = [("xx..x.xxx.", 11)]
    var merged = Self.activity(half)
    merged.append(Self.activity(half))
    #expect(merged.routes == Self.activity(half + half).routes)
  }

  @Test(arguments: [(".php", 3, true), (".css", 3, false), (".php", 0, false)])
  func aScannerGuessesPagesOfASiteThatServes(ending: String, served: Int, isScan: Bool) {
    let guesses = "abcdefgh".map { name in "GET /\(name)\(ending) 404" }
    let paths = GuessedPaths(
      SampleLog.activity(guesses + Array(repeating: "GET /shop 200", count: served)))
    #expect(paths.areNamed(in: "no file, request: \"GET /a\(ending) HTTP/1.1\"") == isScan)
  }
}
