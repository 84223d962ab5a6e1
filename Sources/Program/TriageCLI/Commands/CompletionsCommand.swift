/// `logtriage completions SHELL`: the completion script of a shell.
enum CompletionsCommand: Command {
  static let redactsItself = true

  static let syntax = CommandSyntax(
    "completions", summary: "print a shell completion script",
    operands: .choice("SHELL", ["bash", "zsh", "fish"]),
    discussion: [
      "To enable completion in bash, run: source <(logtriage completions bash)",
      "To install the scripts for all three shells, use logtriage install-docs.",
    ],
    examples: ["logtriage completions zsh > _logtriage"],
    statuses: [.init(.nothingFound, "success"), .init(.usage, "usage error")])

  static func run(_ words: CommandWords, _ commandContext: CommandContext) -> Outcome {
    switch words.operands[0] {
    case "zsh": (ZshCompletion().text, "", 0)
    case "fish": (FishCompletion().text, "", 0)
    default: (BashCompletion().text, "", 0)
    }
  }
}
