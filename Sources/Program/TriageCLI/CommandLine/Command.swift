import Basics
import Collecting
import Findings
import Intake
import Live
import Fixing
import Platform

/// A subcommand: its syntax and its implementation.
///
/// A new command is one new file and its name in ``CommandRegistry``.
protocol Command: SendableMetatype {
  typealias Outcome = CommandLineProgram.Outcome

  static var syntax: CommandSyntax { get }
  /// Whether the output of `run` needs no further redaction; false by default.
  static var redactsItself: Bool { get }

  /// Runs the command and returns its output, except what it has already streamed.
  ///
  /// `outcome(of:)` turns what it throws into a message and an exit status.
  static func run(_ words: CommandWords, _ commandContext: CommandContext) throws -> Outcome
}

/// The input, output and environment of a command.
package struct CommandContext: Sendable {
  var terminal: Terminal
  /// Reads a file; `-` is standard input.
  var readFile: @Sendable (String) throws -> [UInt8]
  /// Streams output and returns an error message on failure; nil if streaming is unavailable.
  var writeOutput: (@Sendable ([UInt8]) -> String?)?
  /// Whether ctrl-C was pressed; polled between steps by commands that must clean up.
  var isInterrupted: @Sendable () -> Bool = { false }

  var environment: [String: String] { terminal.environment }
}

extension Command {
  static var redactsItself: Bool { false }

  /// Runs a command line without the words that name the command.
  static func run(arguments: [String], _ commandContext: CommandContext) -> Outcome {
    do {
      var words = try CommandWords(arguments, of: syntax)
      if words.wantsBriefHelp { return (HelpPage(syntax).brief, "", 0) }
      if words.wantsHelp { return (HelpPage(syntax).text, "", 0) }
      // `redact` writes the same log again, so it may do that in place.
      let output = syntax.title == "redact" ? nil : words["--output"]
      if let output, OutputFile.isAmong(output, words.operands + words.all("--baseline")) {
        return usageError(OutputFile.refusal(output))
      }
      let possibleInput = output.flatMap(OutputFile.possibleInput)
      if let possibleInput { WatchedFiles.watch(possibleInput) }
      defer { if let possibleInput { WatchedFiles.forget(possibleInput) } }
      let zones = try ZoneChoice(words, commandContext.terminal)
      words.zone = zones.chosen
      return try ClockZone.$shown.withValue(zones.shown(by: syntax, words)) {
        guard CommandRegistry.takingStacks.contains(where: { $0 == Self.self }) else {
          return outcome(words, commandContext, zones)
        }
        return try StackOperands.resolving(words, commandContext.terminal) {
          outcome($0, commandContext, zones)
        }
      }
    } catch {
      return outcome(of: error)
    }
  }

  /// Runs the command with the common options for output file and colour.
  private static func outcome(
    _ words: CommandWords, _ commandContext: CommandContext, _ zones: ZoneChoice
  ) -> Outcome {
    var commandContext = commandContext
    commandContext.terminal.color = words["--color"] ?? "auto"
    if words.has("--no-remember") {
      commandContext.terminal.environment[MemoryStore.offVariable] = "1"
    }
    MemoryStore.active(commandContext.environment)?.tidy()
    if words.has("--no-wait") { commandContext.terminal.environment[StackWait.offVariable] = "1" }
    let writesItself = syntax.options.contains { $0.name == "--output" }
    let path = writesItself ? nil : words["--output"]
    if path != nil {
      commandContext.writeOutput = nil
      commandContext.terminal.outputIsTerminal = false
    }
    if words.has("--quiet") {
      commandContext.writeOutput = { _ in nil }
      // Progress is shown only to a terminal.
      commandContext.terminal.errorsAreTerminal = false
    }
    var notes = words.has("--quiet") ? "" : zones.notes(on: words, of: syntax)
    // What follows a log may never end; elsewhere a note is seen best below the output.
    let mayFollow =
      words.has("--follow") || self == WatchCommand.self
      || commandContext.terminal.inputIsPiped && words.operands.allSatisfy { $0 == "-" }
    if mayFollow, commandContext.writeOutput != nil {
      CommandLineProgram.writeError(exchange(&notes, with: ""))
    }
    var outcome = OutputGate.outcome(of: self, words, commandContext)
    outcome.errors += notes
    let scope = OutputGate.workflowScope(of: self, words)
    if let path, !outcome.output.isEmpty {
      let status = ExitStatus(rawValue: outcome.status) ?? .incomplete
      outcome = OutputFile.deliver(
        outcome.output, errors: outcome.errors, status, to: path, defusing: scope)
    }
    if words.has("--quiet") {
      outcome.output = ""
      outcome.errors = outcome.errors.split(separator: "\n").filter { !$0.hasPrefix("note: ") }
        .map { $0 + "\n" }.joined()
    }
    return (
      WorkflowCommands.defused(outcome.output, scope), WorkflowCommands.defused(outcome.errors),
      outcome.status
    )
  }

  /// The outcome of a usage error.
  static func usageError(_ reason: String) -> Outcome {
    ExitStatus.usage.error("\(reason)\nsee logtriage \(syntax.title) --help")
  }

  /// The message and exit status of an error that ends a command.
  static func outcome(of error: any Error) -> Outcome {
    switch error {
    case let error as UsageError: usageError(error.description)
    case let error as AnalysisError: error.outcome
    case let error as FixFailure: error.kind.status.error(error.reason)
    case let error as InvalidRequest: ExitStatus.usage.error(error.reason)
    case let error as DockerProgram.Failure: ExitStatus.incomplete.error(error.reason)
    default: ExitStatus.incomplete.error("\(error)")
    }
  }
}
