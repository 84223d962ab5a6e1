import Rules

/// `logtriage patterns check`: validates rules and causes, and runs their examples.
enum PatternsCheckCommand: Command {
  static let redactsItself = true

  static let syntax = CommandSyntax("patterns", "check", operands: .paths("PATH", 0...1))

  static func run(_ words: CommandWords, _ commandContext: CommandContext) throws -> Outcome {
    let sources = try PatternFolders(words, commandContext).sources
    // In a checkout its own folder is meant, not what was built into the program.
    let here = [PatternSources.projectFolder, "Patterns"].first {
      PatternFolder.isFolder($0) == true
    }
    return PatternsCheck.run(words.operands.first ?? here ?? sources.replacement, sources.added)
  }
}
