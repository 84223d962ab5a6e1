import JSON
import Redaction

/// One call of a tool, inside the process that answers it.
struct ToolCall {
  /// Why a call has no answer, in words that let the caller correct it.
  struct Failure: Error {
    let reason: String

    init(_ reason: String) { self.reason = reason }
  }

  let arguments: [String: JSONValue]
  /// The options of the server.
  let options: CommandWords
  let commandContext: CommandContext
  /// The private folder of this call, inside that of the server.
  let folder: String

  /// The argument as a text; nil where it is missing or empty.
  subscript(_ name: String) -> String? {
    arguments[name]?.string.flatMap { $0.isEmpty ? nil : $0 }
  }

  /// Answers the parameters of `tools/call`; any status but 0 means a failed call.
  static func outcome(
    of request: [UInt8], in folder: String, _ options: CommandWords,
    _ commandContext: CommandContext
  ) -> CommandLineProgram.Outcome {
    let parameters = JSONValue(request)?.members ?? [:]
    // Some clients send null for every argument that the model left out.
    let arguments = (parameters["arguments"]?.members ?? [:]).filter { $0.value != .null }
    var commandContext = commandContext
    commandContext.writeOutput = nil
    commandContext.terminal = Terminal(
      environment: commandContext.environment, outputIsTerminal: false, columns: 100, color: "never"
    )
    let call = ToolCall(
      arguments: arguments, options: options, commandContext: commandContext, folder: folder)
    var answer: ToolAnswer
    do {
      let tools = MCPTool.all(allowingFix: options.has("--allow-fix"))
      guard let tool = tools.first(where: { $0.name == parameters["name"]?.string }) else {
        throw Failure("unknown tool")
      }
      try tool.check(arguments)
      answer = try tool.run(call)
    } catch {
      var redactor = Redactor(isNumbered: false)
      let reason = (error as? Failure).map { "error: \($0.reason)" }
      let text = redactor.redact(reason ?? MCPCommand.outcome(of: error).errors)
      answer = ToolAnswer(sections: [.init(text: text, more: "correct these first")], isError: true)
    }
    return (answer.text, "", answer.isError ? ExitStatus.incomplete.rawValue : 0)
  }
}
