import Rules

/// `logtriage patterns list`: ids and titles.
enum PatternsListCommand: Command {
  static let redactsItself = true

  static let syntax = CommandSyntax(
    "patterns", "list", operands: .words("WORD", 0...Int.max), options: [.patternFolders])

  static func run(_ words: CommandWords, _ commandContext: CommandContext) throws -> Outcome {
    try PatternFolders(words, commandContext).withLibrary { library in
      let terms = words.operands.map { $0.lowercased() }
      let rules = library.rules.filter { rule in
        let text = "\(rule.id) \(rule.summary)".lowercased()
        return terms.allSatisfy { text.contains($0) }
      }
      return (rules.map { "\($0.label.padded(to: 8)) \($0.id)  \($0.summary)\n" }.joined(), "", 0)
    }
  }
}
