import Rendering

/// `logtriage schema`: the JSON Schema of the JSON report.
package enum SchemaCommand: Command {
  package static let redactsItself = true

  package static let syntax = CommandSyntax(
    "schema", summary: "print the JSON Schema of the JSON report",
    examples: ["logtriage schema > report.schema.json"],
    statuses: [.init(.nothingFound, "success"), .init(.usage, "usage error")])

  package static func run(
    _ words: CommandWords, _ commandContext: CommandContext
  ) -> CommandLineProgram.Outcome {
    (JSONRenderer.jsonSchema, "", 0)
  }
}
