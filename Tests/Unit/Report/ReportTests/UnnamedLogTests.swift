import Findings
import Testing

@testable import Diagnosis
@testable import Rendering
@testable import ReportModel

struct UnnamedLogTests {
  @Test(arguments: [
    ("3 requests to store got no answer", "3 requests to the container got no answer"),
    ("Logged with: could not write to store", "Logged with: could not write to store"),
  ])
  func aFactNamesTheContainerOnlyOutsideOfQuotes(fact: String, shown: String) {
    var report = TriageReport.healthy
    report.assessment.services = [ServiceStatus(name: "store", state: .failing, reason: "fails")]
    report.singleLogFile = "store.log"
    #expect(UnnamedLog(in: report).named(inFact: fact) == shown)
  }
}
