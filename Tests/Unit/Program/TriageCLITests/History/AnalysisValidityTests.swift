import Findings
import ReportModel
import Testing

@testable import Diagnosis
@testable import Monitoring

/// An analysis of the project whose logs end at second 100, beside the newer lines of a pipe.
struct AnalysisValidityTests {
  private func time(_ second: Int64) -> Timestamp { Timestamp(nanoseconds: second * 1_000_000_000) }

  private func answer(_ verdict: Assessment.Verdict, _ seconds: ClosedRange<Int64>) -> Assessment {
    let ends = [seconds.lowerBound, seconds.upperBound].map { second in
      Occurrence(record: 1, line: 1, time: time(second))
    }
    var incident = Incident(root: "api", since: ends[0].time, until: ends[1].time)
    incident.outage = Outage(front: "api", failures: Burst(first: ends[0], last: ends[1], count: 9))
    var assessment = Assessment(judgement: Judgement(verdict, ""))
    if verdict == .faulty {
      assessment.incidents = [incident]
    } else {
      assessment.recovered = [incident]
    }
    return assessment
  }

  private func isOvertaken(_ verdict: Assessment.Verdict, by lines: Assessment) -> Bool {
    AnalysisValidity(analysed: answer(verdict, 50...90), end: time(100)).isOvertaken(by: lines)
  }

  @Test func aRecoveryYieldsOnlyToLaterFailures() {
    #expect(isOvertaken(.recovered, by: answer(.faulty, 50...110)))
    #expect(!isOvertaken(.recovered, by: answer(.faulty, 50...90)))
  }

  @Test func aRecoveryYieldsToANewFaultWithoutFailedRequests() {
    var lines = answer(.faulty, 105...110)
    lines.incidents[0].outage = nil
    #expect(isOvertaken(.recovered, by: lines))
  }

  /// An error that has come every three seconds since second 91.
  private func error(count: Int) -> ErrorList.Entry {
    let first = Occurrence(record: 1, line: 1, time: time(91))
    let last = Occurrence(record: count, line: count, time: time(88 + 3 * Int64(count)))
    var entry = ErrorList.Entry(
      "api", LoggedError(message: "no label"), sample: Evidence(source: "api", text: "no label"),
      extent: Burst(first: first, last: last, count: count))
    entry.id = "a1"
    return entry
  }

  @Test(arguments: [(false, 4, false), (false, 5, true), (true, 5, false), (true, 8, true)])
  func aRecoveryYieldsToAnErrorThatGoesOn(wasTolerated: Bool, count: Int, yields: Bool) {
    var (judged, current) = (error(count: 4), error(count: count))
    judged.isTolerated = wasTolerated
    current.status = .current
    var lines = answer(.faulty, 91...110)
    lines.incidents[0].outage = nil
    let validity = AnalysisValidity(
      analysed: answer(.recovered, 10...20), end: time(100), errors: [judged])
    #expect(validity.isOvertaken(by: lines, with: [current]) == yields)
  }

  @Test func aFaultYieldsOnlyToItsOwnEnd() {
    #expect(isOvertaken(.faulty, by: answer(.recovered, 50...110)))
    #expect(!isOvertaken(.faulty, by: answer(.recovered, 10...20)))
  }

  @Test(arguments: [("api", false), ("db", true)])
  func aCrashLoopYieldsOnlyToTheCrashOfAnotherService(crashed: String, yields: Bool) {
    var (analysed, lines) = (answer(.faulty, 50...90), answer(.faulty, 120...120))
    analysed.incidents[0].kind = .down
    lines.incidents[0].kind = .down
    lines.incidents[0].root = crashed
    #expect(AnalysisValidity(analysed: analysed, end: time(100)).isOvertaken(by: lines) == yields)
  }

  @Test func aFaultYieldsToANewOneAndNotToItsOwnFailures() {
    #expect(isOvertaken(.faulty, by: answer(.faulty, 120...130)))
    #expect(!isOvertaken(.faulty, by: answer(.faulty, 50...130)))
  }
}
