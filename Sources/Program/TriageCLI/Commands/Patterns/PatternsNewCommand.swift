/// `logtriage patterns new`: a draft of a rule.
enum PatternsNewCommand: Command {
  static let syntax = CommandSyntax(
    "patterns", "new", summary: "draft a rule from a log line",
    operands: .words("FILE:LINE", 1...1),
    options: [PatternFolders.option],
    discussion: [
      "Fill in meaning and fix, and save the draft as .logtriage/NAME.yaml beside the compose file. "
        + "The next report shows them as headline and fix."
    ],
    examples: ["logtriage patterns new app.log:12"], statuses: PatternFolders.statuses)

  static func run(_ words: CommandWords, _ commandContext: CommandContext) -> Outcome {
    RuleDraft.run(words.operands[0])
  }
}
