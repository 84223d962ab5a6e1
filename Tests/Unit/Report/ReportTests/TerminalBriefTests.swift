import Diagnosis
@testable import Rendering
@testable import ReportModel
import Findings
import Testing

/// `--brief`: three lines.
struct TerminalBriefTests {
  static let widths = [40, 80, 200]

  @Test(arguments: TerminalRendererTests.reports.indices, widths)
  func isAtMostThreeLinesThatFit(index: Int, width: Int) {
    let report = TerminalRendererTests.reports[index].report
    let text = TerminalRenderer(columns: width, detail: .brief).renderAnswer(report)
    let lines = text.split(separator: "\n", omittingEmptySubsequences: false)
    #expect(lines.count <= 4 && lines.last == "")
    #expect(lines.allSatisfy { DisplayWidth.of(String($0)) <= width })
  }

  @Test func namesTheServiceItsLineAndTheFix() {
    let text = TerminalRenderer(columns: 120, detail: .brief).renderAnswer(.twoIncidents)
    let lines = text.split(separator: "\n")
    #expect(lines[0].hasPrefix("FAULTY  api: "))
    #expect(lines[1].hasPrefix("  api.log:23 | ") && lines[1].contains("authentication failed"))
    #expect(lines[2].hasPrefix("fix: ") && lines[2].hasSuffix("[postgres/auth-failed]"))
  }

  @Test(arguments: widths)
  func aDangerIsAlwaysShown(width: Int) {
    let text = TerminalRenderer(columns: width, detail: .brief).renderAnswer(.splitCluster)
    #expect(text.contains("(danger: read the full report)"))
    var harmless = TriageReport.splitCluster
    for index in harmless.assessment.remedies.indices {
      harmless.assessment.remedies[index].caution = nil
    }
    let other = TerminalRenderer(columns: width, detail: .brief).renderAnswer(harmless)
    #expect(!other.contains("danger"))
  }

  @Test func aHealthyStackNeedsNothing() {
    let text = TerminalRenderer(columns: 80, detail: .brief).renderAnswer(.healthy)
    #expect(text.hasPrefix("HEALTHY"))
  }
}
