import JSON
import ReportModel

/// A model's answer in each form of the report, always marked as that program's own.
extension UntriedProposal {
  private static let commandsHeading = "Its commands, which logtriage has neither checked nor run:"

  /// Pasting them runs nothing.
  private var commentedCommands: String {
    commands.map { command in "# " + command }.joined(separator: "\n")
  }

  /// `fixCommand` is nil where no repair can be applied to the input.
  func write(on page: inout TerminalPage, fixCommand: String?) {
    page.blank()
    page.remark("proposal", .caution, "from \(program), untried")
    // Behind the bar, no line of it can pass for one of the report.
    for line in reason.split(separator: "\n") { page.quote(String(line), around: nil, indent: 0) }
    page.verbatim(diff ?? "", indent: 2, style: TextStyle.ofDiff)
    if !commands.isEmpty { page.prose(Self.commandsHeading) }
    page.verbatim(commentedCommands, indent: 2)
    for warning in warnings { page.remark("warning", .bad, warning) }
    if let fixCommand, diff != nil, warnings.isEmpty {
      page.prose("To have a diff tried and proven, add your --ask to: \(fixCommand) --apply")
    }
    page.blank()
  }

  var section: Section {
    var blocks: [Block] = warnings.map { warning in .notice(label: "Warning", .bad, warning) }
    blocks += reason.split(separator: "\n").map { line in Block.paragraph(Inline(String(line))) }
    if let diff { blocks.append(.diff(diff)) }
    if !commands.isEmpty {
      blocks += [.paragraph(Inline(Self.commandsHeading)), .command(commentedCommands)]
    }
    return Section("Untried proposal", subject: Inline("from " + program), style: .caution, blocks)
  }

  var json: JSONOutput {
    .members([
      "program": .string(program), "reason": .string(reason),
      "diff": diff.map(JSONOutput.string) ?? .null, "commands": .strings(commands),
      "warnings": .strings(warnings),
    ])
  }
}
