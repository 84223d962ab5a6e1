import Analysis
import Redaction
import Rendering
import ReportModel
import Viewing

/// The report of a watch, in the format that the file's extension selects.
enum WatchReport {
  /// The text of the file at a path; without a redactor, secrets stay in it.
  static func text(
    _ report: TriageReport, records: [ViewedRecord], for path: String, _ given: Redactor?
  ) -> String {
    var report = report
    var redactor = given
    if var active = redactor {
      active.keep(report.meaningfulNames)
      report = report.redacted(by: &active)
      redactor = active
    }
    switch path.split(separator: ".").last?.lowercased() {
    case "md", "markdown":
      return MarkdownRenderer(budget: MarkdownRenderer.defaultBudget).render(report)
    case "html", "htm":
      let lines = HTMLRenderer.outages(of: report).addingLines(from: records) {
        redactor?.redact($0) ?? $0
      }
      return HTMLRenderer().render(report, lines: lines)
    case "json": return JSONRenderer().render(report)
    case "sarif": return SARIFRenderer().render(report)
    default: return TerminalRenderer(columns: 80, detail: .verbose).render(report)
    }
  }
}
