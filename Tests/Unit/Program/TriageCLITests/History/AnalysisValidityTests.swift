import Findings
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
    var assessment = Assessment(verdict: verdict, summary: "")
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
