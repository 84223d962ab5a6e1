import Findings
import Health
import Testing

@testable import Failures

struct CutLogTests {
  @Test(arguments: [(true, 500, true), (true, 200, false), (false, 500, false)])
  func failuresFromTheStartOfACutLogAreAMinimum(isCut: Bool, firstStatus: Int, isMinimum: Bool) {
    var activity = SampleLog.activity([firstStatus, 500, 500, 500].map { "GET /a \($0) 3ms" })
    activity.lines.isCut = isCut
    #expect(RequestSymptoms(activity).symptoms.map(\.symptom.isCountPartial) == [isMinimum])
  }
}
