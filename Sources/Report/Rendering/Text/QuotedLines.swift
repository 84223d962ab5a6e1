import Findings
import ReportModel

/// A quoted line with those around it, numbered as in its file.
enum QuotedLines {
  /// `  57  text above`, `> 58  the line itself`, `  59  text below`; the text alone where nothing was read
  /// around it.
  static func block(_ evidence: Evidence, _ text: String) -> [Inline] {
    guard let around = evidence.around, let line = evidence.line else { return [Inline(text)] }
    let width = String((around.after.last?.number ?? line)).count
    func row(_ mark: String, _ number: Int, _ text: String) -> Inline {
      let start = mark + blanks(width - String(number).count) + String(number)
      return Inline(start + "  " + SanitizedText.line(text), number == line ? .strong : .plain)
    }
    return around.before.map { row("  ", $0.number, LogExcerpt.of($0.text)) }
      + [row("> ", line, text)]
      + around.after.map { row("  ", $0.number, LogExcerpt.of($0.text)) }
  }
}
