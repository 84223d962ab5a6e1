/// `logtriage patterns new`: a draft of a signature.
package enum PatternsNewCommand: Command {
  package static let syntax = CommandSyntax(
    "patterns", "new", summary: "draft a signature file from a log line",
    operands: .words("FILE:LINE", 1...1),
    options: [PatternFolders.option],
    examples: ["logtriage patterns new app.log:12"], statuses: PatternFolders.statuses)

  package static func run(
    _ words: CommandWords, _ commandContext: CommandContext
  ) -> CommandLineProgram.Outcome {
    SignatureDraft.run(words.operands[0])
  }
}
