import Findings
import Health
import Testing

@testable import Failures

struct ProtocolStepTests {
  @Test(arguments: [
    (404, "PUT /blobs/uploads 201", false), (401, "HEAD /blobs/a1 200", false),
    (404, "GET /health 200", true), (401, "GET /health 200", true),
    (500, "PUT /blobs/uploads 201", true),
  ])
  func anAnswerIsNoSymptomIfItsSuccessFollows(status: Int, next: String, isSymptom: Bool) {
    var activity = Activity()
    let answer = "request failed req.method=HEAD req.uri=/blobs/a1 res.status=\(status)"
    for round in 0..<6 {
      SampleLog.add(answer, 2 * round + 1, .error, to: &activity)
      SampleLog.add(next, 2 * round + 2, .quiet, to: &activity)
    }
    #expect(AnalysedLog(activity).analysis.symptoms.contains { $0.level >= .error } == isSymptom)
  }
}
