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
    var assessment = Assessment(judgement: Judgement(verdict, ""))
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
    (starting, stack(.unknown, .suspect, "only-other-work"), .healthy, 8),
    (starting, stack(.unknown, .suspect, "errors-unresolved"), .timedOut, 60),
    (starting, starting, .timedOut, 60), (nil, nil, .timedOut, 60),
  ]

  @Test(arguments: cases.indices)
  func itEndsAsSoonAsTheStackIsDecided(index: Int) {
    let (early, late, result, second) = Self.cases[index]
    var wait = StackWait(until: .health(timeout: 60))
    let results = (0...60).map { wait.take($0 < 3 ? early : late, elapsed: Double($0)) }
    #expect(results.firstIndex { $0 != nil } == second)
    #expect(results[second] == result)
  }

  private static func beside(
    _ stack: Assessment, starting list: WritableKeyPath<StackStarts, [String]>
  ) -> Assessment {
    var assessment = stack
    assessment.judgement = Judgement(stack.verdict, "", isFaultSeen: stack.verdict == .faulty)
    assessment.starts.all = ["api"]
    assessment.starts[keyPath: list] = ["api"]
    return assessment
  }

  private static let young = beside(starting, starting: \.young)
  private static let opening = beside(starting, starting: \.opening)
  private static let waiting = beside(starting, starting: \.waitingClients)

  @Test func theFirstSecondsOfARunCountAsHealthy() {
    var wait = StackWait(until: .health(timeout: 60))
    let results = (0...9).map { wait.take($0 < 5 ? Self.young : Self.well, elapsed: Double($0)) }
    #expect(results.firstIndex(of: .healthy) == 5)
  }

  /// The same as `cases`, for the wait of a plain report.
  static let starts: [(Assessment, Assessment, StackWait.Result, Int)] = [
    (well, well, .started, 0), (crashed, crashed, .failed, 0), (young, well, .started, 3),
    (young, looping, .failed, 3), (opening, well, .started, 7), (opening, opening, .timedOut, 15),
    (beside(looping, starting: \.young), well, .failed, 0),
    (waiting, beside(looping, starting: \.young), .timedOut, 15),
  ]

  @Test(arguments: starts.indices)
  func aReportWaitsUntilTheStartIsOverOrACrashDecides(index: Int) {
    let (early, late, result, second) = Self.starts[index]
    var wait = StackWait(until: .endOfStart)
    let results = (0...20).map { wait.take($0 < 3 ? early : late, elapsed: Double($0)) }
    #expect(results.firstIndex { $0 != nil } == second)
    #expect(results[second] == result)
  }

  @Test func anInterruptionKeepsTheLastWholeLook() {
    var wait = StackWait(until: .endOfStart)
    let (look, result) = wait.run(
      look: { Self.young }, assessment: { $0 }, isInterrupted: { true })
    #expect(look == Self.young && result == .interrupted)
  }

  @Test(arguments: [(["--wait"], "2m"), (["--wait", "shop"], "2m"), (["--wait", "90s"], "90s")])
  func theTimeIsOptional(words: [String], time: String) throws {
    #expect(try CommandWords(words, of: AnalyzeCommand.syntax)["--wait"] == time)
  }
}
