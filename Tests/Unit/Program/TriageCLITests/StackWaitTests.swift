@testable import Diagnosis
import Findings
@testable import Collecting
@testable import TriageCLI
import Testing

/// When `--wait 60` ends, given one analysis each second.
struct StackWaitTests {
  private static func stack(
    _ verdict: Assessment.Verdict, _ state: ServiceStatus.State, _ rule: String = ""
  ) -> Assessment {
    var assessment = Assessment(verdict: verdict, summary: "")
    assessment.services = [ServiceStatus(name: "api", state: state, reason: "", rule: rule)]
    return assessment
  }

  private static let well = stack(.healthy, .healthy)
  private static let starting = stack(.unknown, .starting)
  private static let crashed = stack(.faulty, .failing, "crashed")
  private static let looping = stack(.faulty, .failing, "crash-loop")

  /// What the stack is before second 3 and from then on; the result and its second.
  static let cases: [(Assessment?, Assessment?, StackWait.Result, Int)] = [
    (well, well, .healthy, 5), (starting, well, .healthy, 8), (nil, well, .healthy, 8),
    (looping, well, .healthy, 8), (well, crashed, .failed, 3), (well, looping, .failed, 33),
    (starting, starting, .timedOut, 60), (nil, nil, .timedOut, 60),
  ]

  @Test(arguments: cases.indices)
  func itEndsAsSoonAsTheStackIsDecided(index: Int) {
    let (early, late, result, second) = Self.cases[index]
    var wait = StackWait(timeout: 60)
    let results = (0...60).map { wait.take($0 < 3 ? early : late, elapsed: Double($0)) }
    #expect(results.firstIndex { $0 != nil } == second)
    #expect(results[second] == result)
  }

  @Test(arguments: [(["--wait"], "2m"), (["--wait", "shop"], "2m"), (["--wait", "90s"], "90s")])
  func theTimeIsOptional(words: [String], time: String) throws {
    #expect(try CommandWords(words, of: AnalyzeCommand.syntax)["--wait"] == time)
  }
}
