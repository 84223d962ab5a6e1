import Rules

/// `logtriage patterns path`: the folders in use.
enum PatternsPathCommand: Command {
  static let redactsItself = true

  static let syntax = CommandSyntax("patterns", "path", options: [.patternFolders])

  static func run(_ words: CommandWords, _ commandContext: CommandContext) throws -> Outcome {
    let sources = try PatternFolders(words, commandContext).sources
    let folders = [sources.replacement ?? "(built in)"] + sources.added + sources.ofProject
    return (folders.map { $0 + "\n" }.joined(), "", 0)
  }
}
