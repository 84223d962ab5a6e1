import Redaction
import Rendering
import ReportModel

/// The report of a watch, in the format that the file's extension selects.
enum WatchReport {
  /// The text of the file at a path; without a redactor, secrets stay in it.
  static func text(_ report: TriageReport, for path: String, _ redactor: Redactor?) -> String {
    var report = report
    if var redactor {
      redactor.keep(report.meaningfulNames)
      report = report.redacted(by: &redactor)
    }
    switch path.split(separator: ".").last?.lowercased() {
    case "md", "markdown":
      return MarkdownRenderer(budget: MarkdownRenderer.defaultBudget).render(report)
    case "html", "htm": return HTMLRenderer().render(report)
    case "json": return JSONRenderer().render(report)
    case "sarif": return SARIFRenderer().render(report)
    default: return TerminalRenderer(columns: 80, detail: .verbose).render(report)
    }
  }
}
