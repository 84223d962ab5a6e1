import Rendering

/// `logtriage schema`: the JSON Schema of the JSON report.
enum SchemaCommand: Command {
  static let redactsItself = true

  static let syntax = CommandSyntax("schema")

  static func run(_ words: CommandWords, _ commandContext: CommandContext) -> Outcome {
    (JSONRenderer.jsonSchema, "", 0)
  }
}
