import Rules

/// `logtriage patterns list`: ids and titles.
package enum PatternsListCommand: Command {
  package static let redactsItself = true

  package static let syntax = CommandSyntax(
    "patterns", "list", summary: "list the rules whose ID or title contains all the given words",
    operands: .words("WORD", 0...Int.max),
    options: [PatternFolders.option],
    examples: ["logtriage patterns list raft leader"], statuses: PatternFolders.statuses)

  package static func run(
    _ words: CommandWords, _ commandContext: CommandContext
  ) -> CommandLineProgram.Outcome {
    PatternFolders(words, commandContext).withLibrary { list($0, words.operands) }
  }

  private static func list(_ library: RuleLibrary, _ words: [String])
    -> CommandLineProgram.Outcome
  {
    let words = words.map { $0.lowercased() }
    let rows = library.rules.filter { rule in
      let text = "\(rule.id) \(rule.summary)".lowercased()
      return words.allSatisfy { text.contains($0) }
    }
    let lines = rows.map { "\($0.label.padded(to: 8)) \($0.id)  \($0.summary)\n" }
    return (lines.joined(), "", 0)
  }
}
