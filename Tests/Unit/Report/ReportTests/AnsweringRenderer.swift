import Analysis
import Findings
import Rendering
import ReportModel

/// Renders a hand-made report, whose answer has not been decided yet.
protocol AnsweringRenderer {
  func render(_ report: TriageReport) -> String
}

extension AnsweringRenderer {
  func renderAnswer(_ report: TriageReport) -> String { render(report.answered()) }
}

extension TerminalRenderer: AnsweringRenderer {}
extension JSONRenderer: AnsweringRenderer {}
extension SARIFRenderer: AnsweringRenderer {}
extension JUnitRenderer: AnsweringRenderer {}
extension AnnotationRenderer: AnsweringRenderer {}

extension MarkdownRenderer {
  func renderAnswer(_ report: TriageReport, _ briefing: Briefing? = nil) -> String {
    render(report.answered(), briefing)
  }
}

extension HTMLRenderer {
  func renderAnswer(_ report: TriageReport, lines: [OutageLines]? = nil) -> String {
    render(report.answered(), lines: lines)
  }
}
