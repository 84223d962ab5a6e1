import Findings
import ReportModel

/// A quoted line with those around it, numbered as in its file.
enum QuotedLines {
  /// `  57  text above`, `> 58  the line itself`, `  59  text below`; the text alone where nothing was read
  /// around it.
  static func block(_ evidence: Evidence, _ text: String) -> [String] {
    guard let around = evidence.around, let line = evidence.line else { return [text] }
    let width = String((around.after.last?.number ?? line)).count
    func row(_ mark: String, _ number: Int, _ text: String) -> String {
      let number = String(number)
      return mark + blanks(width - number.count) + number + "  " + SanitizedText.line(text)
    }
    return around.before.map { row("  ", $0.number, LogExcerpt.of($0.text)) }
      + [row("> ", line, text)]
      + around.after.map { row("  ", $0.number, LogExcerpt.of($0.text)) }
  }
}
