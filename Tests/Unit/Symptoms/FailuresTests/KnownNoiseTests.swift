import Findings
import Testing

@testable import Failures

/// Findings that rest on what a healthy product writes.
struct KnownNoiseTests {
  private static let noise = "error while sweeping the floor"

  private static func left(_ service: String, _ line: String, beside others: [String]) -> Int {
    let sample = Evidence(source: "a.log", line: 1, time: nil, text: line)
    let finding = Finding(
      id: "app/broom", kind: .log, severity: .error, title: "", proves: "",
      subject: .service(service), count: 1, samples: [sample], values: [:])
    let log = AnalysedLog(SampleLog.activity([line] + others), service: service)
    return log.analysis.isNoise(finding) ? 0 : 1
  }

  @Test func noiseOfTheProductIsNoFinding() {
    #expect(Self.left("shop", Self.noise, beside: ["listening on 80"]) == 0)
  }

  @Test func whereTheLogSaysNothingElseItStays() {
    #expect(Self.left("shop", Self.noise, beside: []) == 1)
  }

  @Test func inAnotherContainerItStays() {
    #expect(Self.left("other", Self.noise, beside: ["listening on 80"]) == 1)
  }

  @Test func otherLinesStay() {
    #expect(Self.left("shop", "error: no till in /x", beside: ["listening on 80"]) == 1)
  }
}
