import Findings
import Rendering

/// `logtriage explain ID`: the page of a cause or a finding.
enum ExplainCommand: Command {
  static let redactsItself = true

  static let syntax = CommandSyntax(
    "explain", operands: .words("ID", 1...1), wanted: "an ID such as postgres/auth-failed",
    options: [.patternFolders])

  static func run(_ words: CommandWords, _ commandContext: CommandContext) throws -> Outcome {
    let id = words.operands[0].filter { $0 != "[" && $0 != "]" }
    let catalog = try IDCatalog(commandContext.environment, adding: words.all("--patterns"))
    guard let page = catalog.page(of: id) else {
      let near = catalog.ids.filter { $0.contains(id) }.prefix(6)
      let hint =
        near.isEmpty
        ? Spelling.hint(id, among: catalog.ids) : "; similar: " + near.joined(separator: ", ")
      return usageError("unknown ID `\(id)`\(hint)")
    }
    let terminal = commandContext.terminal
    return (page.text(columns: min(100, terminal.width), usesColor: terminal.usesColor), "", 0)
  }
}
