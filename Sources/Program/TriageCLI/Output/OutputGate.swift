import Findings
import Intake
import JSON
import Redaction

/// The final filter on a command's output, which removes secrets and terminal control characters.
///
/// Reports are redacted as values by `OutputRedaction`; of those commands only messages pass here.
enum OutputGate {
  /// Runs a command and filters its output.
  static func outcome(
    of command: any Command.Type, _ words: CommandWords, _ commandContext: CommandContext
  ) -> CommandLineProgram.Outcome {
    func run(_ commandContext: CommandContext) -> CommandLineProgram.Outcome {
      do { return try command.run(words, commandContext) } catch {
        return command.outcome(of: error)
      }
    }
    guard !command.redactsItself else {
      var outcome = run(commandContext)
      guard !outcome.errors.isEmpty else { return outcome }
      var redactor = words.has("--no-redact") ? nil : redactor(words, outcome.errors)
      outcome.errors = shown(outcome.errors, &redactor)
      return outcome
    }
    let files = SeenFiles(commandContext.readFile)
    var watched = commandContext
    watched.readFile = files.read
    var outcome = run(watched)
    var redactor =
      words.has("--no-redact") ? nil : redactor(words, outcome.output + outcome.errors, files)
    outcome.output = shown(outcome.output, &redactor)
    outcome.errors = shown(outcome.errors, &redactor)
    outcome.errors += legend(redactor?.pseudonyms.originals ?? [:], files)
    return outcome
  }

  /// Which workflow commands are defused in the output of a command.
  static func workflowScope(
    of command: any Command.Type, _ words: CommandWords
  ) -> WorkflowCommands.Scope {
    if command == RedactCommand.self || command == ComposeFixCommand.self { return .nothing }
    return words["--format"] == "github" ? .exceptAnnotations : .all
  }

  private static func redactor(
    _ words: CommandWords, _ text: String, _ files: SeenFiles? = nil
  ) -> Redactor {
    var redactor = Redactor()
    redactor.keepUsers(of: (words.operands + words.options.map(\.value)).joined(separator: "\n"))
    files?.learn(into: &redactor)
    redactor.learn(text)
    return redactor
  }

  private static func shown(_ text: String, _ redactor: inout Redactor?) -> String {
    guard var hiding = redactor, let document = JSONDocument(Array(text.utf8)) else {
      return SanitizedText.lines(redactor?.redact(text) ?? text)
    }
    // A message in a value is hidden as it would be in the text format, and then by its key.
    let messages = document.serialized { message in hiding.redact(message) }
    let json = JSONDocument(messages).map(JSONFields.init)?.redacted(by: &hiding) ?? messages
    redactor = hiding
    return SanitizedText.lines(String(decoding: json, as: UTF8.self))
  }

  /// Notes the source location of each redacted value.
  private static func legend(_ originals: [String: String], _ files: SeenFiles) -> String {
    originals.sorted { $0.key < $1.key }.compactMap { name, secret in
      files.location(of: secret).map { "note: \(name) comes from \(SanitizedText.line($0))\n" }
    }.joined()
  }
}
