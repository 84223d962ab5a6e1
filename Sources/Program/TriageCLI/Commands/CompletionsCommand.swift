/// `logtriage completions SHELL`: the completion script of a shell.
enum CompletionsCommand: Command {
  static let redactsItself = true

  static let syntax = CommandSyntax(
    "completions", operands: .choice("SHELL", ["bash", "zsh", "fish"]))

  static func run(_ words: CommandWords, _ commandContext: CommandContext) -> Outcome {
    switch words.operands[0] {
    case "zsh": (ZshCompletion().text, "", 0)
    case "fish": (FishCompletion().text, "", 0)
    default: (BashCompletion().text, "", 0)
    }
  }
}
