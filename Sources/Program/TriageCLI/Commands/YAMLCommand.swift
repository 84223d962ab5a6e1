import YAML

/// `logtriage yaml FILE [--events]`: shows how a YAML file is read.
enum YAMLCommand: Command {
  static let syntax = CommandSyntax(
    "yaml", summary: "show how a YAML file is read", operands: .paths("FILE", 1...1),
    options: [
      OptionSyntax(
        "--events", summary: "print parser events in yaml-test-suite notation instead of JSON"),
      OptionSyntax("--no-redact", summary: "do not hide passwords and keys"),
    ],
    discussion: ["Prints each document as JSON on one line."],
    examples: ["logtriage yaml docker-compose.yml"],
    statuses: [
      .init(.nothingFound, "success"), .init(.usage, "usage error"),
      .init(.incomplete, "the file cannot be read or is not valid YAML"),
    ])

  static func run(_ words: CommandWords, _ commandContext: CommandContext) -> Outcome {
    let file = words.operands[0]
    let bytes: [UInt8]
    do {
      bytes = try commandContext.readFile(file)
    } catch {
      return ExitStatus.incomplete.error("\(file): \(error)")
    }
    do throws(YAMLError) {
      let stream = try YAMLStream(bytes)
      guard words.has("--events") else {
        return (stream.documents.map { $0.json() + "\n" }.joined(), "", 0)
      }
      return (try YAMLStream.events(of: bytes).map { "\($0)\n" }.joined(), "", 0)
    } catch {
      return ("", "\(file):\(error.line):\(error.column): \(error.message)\n", 3)
    }
  }
}
