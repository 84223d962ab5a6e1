import YAML

/// `logtriage yaml FILE [--events]`: shows how a YAML file is read.
enum YAMLCommand: Command {
  static let syntax = CommandSyntax("yaml", operands: .paths("FILE", 1...1), options: optionSyntax)

  private static let optionSyntax: [OptionSyntax] = [
    OptionSyntax(
      name: "--events", summary: "print parser events in yaml-test-suite notation instead of JSON"),
    OptionSyntax(name: "--no-redact", summary: "do not hide passwords and keys"),
  ]

  static func run(_ words: CommandWords, _ commandContext: CommandContext) -> Outcome {
    let file = words.operands[0]
    do {
      let bytes = try commandContext.readFile(file)
      let stream = try YAMLStream(bytes)
      guard words.has("--events") else {
        return (stream.documents.map { $0.json() + "\n" }.joined(), "", 0)
      }
      return (try YAMLStream.events(of: bytes).map { "\($0)\n" }.joined(), "", 0)
    } catch let error as YAMLError {
      return ("", "\(file):\(error)\n", ExitStatus.incomplete.rawValue)
    } catch {
      return ExitStatus.incomplete.error("\(file): \(error)")
    }
  }
}
