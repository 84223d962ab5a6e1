@testable import Monitoring
import Diagnosis
import Interpretation
import LogStream
import Testing

struct DiagnosisPaceTests {
  private static let success = #"10.0.0.1 "GET /items HTTP/1.1" 200 12"#
  private static let failure = #"10.0.0.1 "GET /cart HTTP/1.1" 502 12"#
  private static let error = "ERROR the mail server refused the message"

  /// A followed log with a clock of its own.
  private final class Log {
    var news = LineNews()
    private let interpreter = TextInterpreter()
    private var now = ContinuousClock.now

    /// Writes the lines in each of some seconds; returns their news.
    @discardableResult
    func write(_ lines: [String], seconds: Int = 1) -> Set<LineNews.Trend> {
      var trends: Set<LineNews.Trend> = []
      for _ in 0..<seconds {
        for line in lines { line.withByteText { news.take(interpreter.event(of: $0), in: "web") } }
        now += .seconds(1)
        trends.formUnion(news.check(at: now))
      }
      return trends
    }
  }

  @Test(arguments: [[success], [failure], [success, error]])
  func steadyLinesAreNoNews(lines: [String]) {
    let log = Log()
    log.write(lines, seconds: 60)
    #expect(log.write(lines, seconds: 120).isEmpty)
  }

  @Test(arguments: [
    [failure], ["ERROR the disk is full"], ["Listening on port 80"], ["GET /orders 200 9.5s"],
    Array(repeating: error, count: 10),
  ])
  func aChangeAmongSteadyErrorsIsNewsAtOnce(lines: [String]) {
    let log = Log()
    log.write([Self.error, Self.success], seconds: 120)
    #expect(log.write(lines).contains(.worse))
  }

  @Test func theEndOfSteadyErrorsIsNews() {
    let log = Log()
    log.write([Self.error], seconds: 120)
    #expect(log.write(["cart saved"], seconds: 10) == [.better])
  }

  @Test func theFirstSuccessOfAFailedRouteIsNews() {
    let log = Log()
    log.write([Self.failure, Self.success], seconds: 120)
    #expect(log.write([Self.failure.replacing("502", with: "200")]) == [.better])
  }

  @Test func theFailuresOfABacklogAreNotUsual() {
    let log = Log()
    log.write(Array(repeating: Self.failure, count: 1000))
    #expect(log.write([Self.failure]) == [.worse])
  }

  /// The seconds of the pause after each of some diagnoses, when the same news follows each.
  private static func pauses(
    _ verdicts: [Assessment.Verdict], news: Set<LineNews.Trend>, milliseconds: Int = 100
  ) -> [Int?] {
    var pace = DiagnosisPace()
    let now = ContinuousClock.now
    return verdicts.map { verdict in
      _ = pace.takeDiagnosis(verdict, cost: .milliseconds(milliseconds), at: now)
      pace.take(news)
      return (0...60).first { pace.isDue(at: now + .seconds($0)) }
    }
  }

  @Test(arguments: [(10, 2), (100, 20), (5000, 30)])
  func aCostlierDiagnosisIsRepeatedLater(milliseconds: Int, pause: Int) {
    #expect(Self.pauses([.healthy], news: [], milliseconds: milliseconds) == [pause])
  }

  @Test func onlyNewsAgainstTheVerdictIsUrgent() {
    #expect(Self.pauses([.healthy, .faulty, .unknown], news: [.worse]) == [1, 10, 1])
    #expect(Self.pauses([.healthy, .faulty, .unknown], news: [.better]) == [20, 1, 1])
  }

  @Test func newsThatChangesNothingWaitsFiveSecondsAtMost() {
    #expect(Self.pauses(Array(repeating: .healthy, count: 4), news: [.worse]) == [1, 2, 5, 5])
  }
}
