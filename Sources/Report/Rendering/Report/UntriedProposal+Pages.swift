import Basics
import Findings
import JSON
import ReportModel

/// A model's answer in each form of the report, always marked as that program's own.
extension UntriedProposal {
  private static let commandsNote =
    "logtriage has neither checked nor run the commands in this answer."

  /// `fixCommand` is nil where no repair can be applied to the input.
  func write(on page: inout TerminalPage, fixCommand: String?) {
    page.blank()
    page.remark("proposal", .caution, "from \(program), untried")
    // Behind the bar, no line of it can pass for one of the report.
    for row in AnswerFigure(text: reason, commands: commands).rows(width: page.columns - 4) {
      page.line([(row.isEmpty ? "  |" : "  | ", .faint), (row, .plain)], indent: 0)
    }
    page.verbatim(diff ?? "", indent: 2, style: TextStyle.ofDiff)
    if !commands.isEmpty { page.prose(Self.commandsNote) }
    for warning in warnings { page.remark("warning", .bad, warning) }
    if let fixCommand, diff != nil, warnings.isEmpty {
      page.prose("To apply and verify a diff, add your --ask to: \(fixCommand) --apply")
    }
    page.blank()
  }

  var section: Section {
    var blocks: [Block] = warnings.map { warning in .notice(label: "Warning", .bad, warning) }
    if !reason.isEmpty { blocks.append(.figure(AnswerFigure(text: reason, commands: commands))) }
    if let diff { blocks.append(.diff(diff)) }
    if !commands.isEmpty { blocks.append(.paragraph(Inline(Self.commandsNote))) }
    return Section(
      "Untried proposal", subject: Inline("from " + program), style: .caution, anchor: "proposal",
      blocks)
  }

  var json: JSONOutput {
    .members([
      "program": .string(program), "reason": .string(reason),
      "diff": diff.map(JSONOutput.string) ?? .null, "commands": .strings(commands),
      "warnings": .strings(warnings),
    ])
  }
}

/// The text of an answer as it was written; none of its markup takes effect.
private struct AnswerFigure: Figure {
  let text: String
  let commands: [String]
  var drawing: String? { nil }

  func lines(width: Int) -> [Inline] { rows(width: width).map { row in Inline(row) } }

  /// Only prose is wrapped, since a wrapped command could not be copied.
  func rows(width: Int) -> [String] {
    SanitizedText.block(text).flatMap { line in
      let isWhole = DisplayWidth.of(line) <= width || commands.contains(line.trimmingBlanks)
      return isWhole ? [line] : Wrapping.lines(line, width: width)
    }
  }
}
