import YAML
import BuiltInPatterns
import Analysis

/// The manual page `logtriage(1)`, made from the commands' syntax; man(7) macros.
struct ManualPage {
  var text: String {
    let page = BuiltInPatterns.table("manual").first?.text ?? ""
    let commands = CommandRegistry.commands.map { Self.section($0.syntax) }.joined()
    return page.replacing("{version}", with: Release.version).replacing(
      "{commands}\n", with: commands)
  }

  private static func section(_ syntax: CommandSyntax) -> String {
    var text = ".SS \"logtriage \(escaped(syntax.title)) \(escaped(syntax.operands.usage))\"\n"
    text += paragraph(syntax.summary.prefix(1).uppercased() + syntax.summary.dropFirst() + ".")
    for part in syntax.discussion { text += ".PP\n" + paragraph(part) }
    for option in syntax.allOptions {
      let short = option.short.map { "\\fB\\-\($0)\\fR, " } ?? ""
      let value = option.value.map { " \\fI\(escaped($0.label))\\fR" } ?? ""
      text += ".TP\n\(short)\\fB\(escaped(option.name))\\fR\(value)\n"
      text += paragraph(HelpPage.summary(option) + ".")
    }
    if !syntax.statuses.isEmpty {
      let list = syntax.statuses.map { "\($0.status): \($0.meaning)" }
      text += ".PP\n" + paragraph("Exit status: \(list.joined(separator: "; ")).")
    }
    if !syntax.examples.isEmpty {
      text += ".PP\nExamples:\n.PP\n.nf\n.RS\n"
      text += syntax.examples.map { paragraph($0) }.joined() + ".RE\n.fi\n"
    }
    return text
  }

  /// Escapes a line of text so that it cannot start a macro.
  private static func paragraph(_ text: some StringProtocol) -> String {
    let line = escaped(String(text))
    return (line.hasPrefix(".") || line.hasPrefix("'") ? "\\&" : "") + line + "\n"
  }

  private static func escaped(_ text: String) -> String {
    text.replacing("\\", with: "\\e").replacing("-", with: "\\-").replacing("\"", with: "\\(dq")
  }
}
