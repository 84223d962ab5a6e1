/// `logtriage patterns new`: a draft of a rule.
enum PatternsNewCommand: Command {
  static let syntax = CommandSyntax("patterns", "new", operands: .words("FILE:LINE", 1...1))

  static func run(_ words: CommandWords, _ commandContext: CommandContext) -> Outcome {
    RuleDraft.run(words.operands[0])
  }
}
