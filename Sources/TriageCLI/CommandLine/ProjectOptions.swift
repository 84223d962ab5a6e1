import Monitoring

extension ProjectChoice.Options {
  /// The options that select a project, spelled as in `docker compose`.
  static let syntax: [OptionSyntax] = [
    OptionSyntax(
      "--project-name", short: "p", .text("NAME"), summary: "the compose project of this name"),
    OptionSyntax("--project", .text("NAME"), summary: "the same as --project-name"),
    OptionSyntax(
      "--file", short: "f", .file, isRepeatable: true, summary: "the project of this compose file"),
    ComposeFiles.environmentOption,
    OptionSyntax(
      "--profile", .text("NAME"), isRepeatable: true, summary: "count this profile as active"),
  ]

  init(_ words: CommandWords) {
    self.init(
      name: words["--project-name"] ?? words["--project"], files: words.all("--file"),
      environmentFiles: words.all("--env-file"), profiles: words.all("--profile"))
  }
}
