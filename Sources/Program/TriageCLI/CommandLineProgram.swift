import Basics
import Essentials
import Analysis
import Findings
import Fixing
import Intake
import LogStream
import Collecting
import Platform

/// The program as started from a shell: the only place that reads the process's environment.
package enum CommandLineProgram {
  /// The output, error output and exit status of a command.
  package typealias Outcome = (output: String, errors: String, status: Int32)

  /// Runs the command and ends the process with its status.
  ///
  /// - Parameter words: The name that the program was started by, and its arguments.
  package static func run(_ words: [String]) {
    let (input, output) = (FileDescriptor.standardInput, FileDescriptor.standardOutput)
    let window = output.windowSize
    var terminal = Terminal(
      environment: ProcessInfo.processInfo.environment,
      outputIsTerminal: output.isTerminal, columns: window?.columns,
      errorsAreTerminal: FileDescriptor.standardError.isTerminal)
    terminal.rows = window?.rows
    terminal.systemZoneFile = "/etc/localtime"
    terminal.inputIsTerminal = input.isTerminal
    // A device such as /dev/null gives nothing.
    terminal.inputIsPiped = [.pipe, .file].contains(input.metadata?.kind)
    terminal.isInputEmpty = { input.waitAndCheckEmpty() }
    let outcome: Outcome =
      switch DockerPlugin.call(words) {
      case .outcome(let response): response
      case .arguments(let arguments):
        dispatch(arguments, terminal: terminal, writeOutput: { write($0, to: .standardOutput) })
      }
    write(outcome.errors, to: .standardError)
    if let reason = write(outcome.output, to: .standardOutput) {
      write("error: the output cannot be written: \(reason)\n", to: .standardError)
      exitProcess(ExitStatus.incomplete.rawValue)
    }
    exitProcess(outcome.status)
  }

  /// Runs one command line without printing or exiting.
  static func dispatch(
    _ arguments: [String], terminal: Terminal,
    readFile: @escaping @Sendable (String) throws -> [UInt8] = Self.readFile,
    writeOutput: (@Sendable ([UInt8]) -> String?)? = nil
  ) -> Outcome {
    var words = arguments
    let commandContext = CommandContext(
      terminal: terminal, readFile: readFile, writeOutput: writeOutput,
      isInterrupted: { Interruption.isRequested })
    if words == ["help", "all"] { return (HelpPage.overview(ofAll: true), "", 0) }
    // Their scripts run without this program, so this is the only occasion to make them safe.
    SnapshotStore(commandContext.environment).updateScripts()
    if words.first == "help", words.count > 1 { words = Array(words.dropFirst()) + ["--help"] }
    guard let first = words.first else {
      // In a project, `analyze` says what is wrong with it, such as a missing env file.
      let folder = FileManager.default.currentDirectoryPath
      let isInProject = ProjectChoice(from: folder, terminal.environment) != nil
      guard isInProject || (try? AnalyzeInput.of([], terminal)) != nil else {
        return (HelpPage.overview(), "", 2)
      }
      return AnalyzeCommand.run(arguments: [], commandContext)
    }
    if ["help", "--help", "-h"].contains(first) { return (HelpPage.overview(), "", 0) }
    if ["--version", "version"].contains(first) {
      return ("logtriage \(Release.version)\n", "", 0)
    }
    if let (command, rest) = CommandRegistry.find(words) {
      return command.run(arguments: rest, commandContext)
    }
    guard CommandRegistry.group(first).isEmpty, isInput(first, terminal) else {
      return group(first, Array(words.dropFirst()))
    }
    return AnalyzeCommand.run(arguments: words, commandContext)
  }

  /// Whether a first word that is no command is something to analyse, or an option of `analyze`.
  private static func isInput(_ word: String, _ terminal: Terminal) -> Bool {
    // No command name has a slash, so this is reported as a missing path.
    if word.hasPrefix("-") || word.contains("/") || FileManager.default.fileExists(atPath: word) {
      return true
    }
    let folder = FileManager.default.currentDirectoryPath
    if AnalyzeInput.isService(word, of: ProjectChoice(from: folder, terminal.environment), terminal)
    {
      return true
    }
    // Nor has one a dot, and a container is looked for before the file is called missing.
    if word.dropFirst().contains(".") { return true }
    // A mistyped command should not query the engine.
    guard Spelling.hint(word, among: CommandRegistry.firstWords).isEmpty,
      AnalyzeInput.mayBeName(word)
    else { return false }
    // `analyze` reports an engine that cannot be asked.
    do { return try RunningStack.find([word], terminal) != nil } catch { return true }
  }

  /// Handles a first word that is not a complete command.
  private static func group(_ first: String, _ rest: [String]) -> Outcome {
    let members = CommandRegistry.group(first)
    guard first != "logs" else {
      return ExitStatus.usage.error(
        "there is no folder `logs` here to analyse; to see log lines, use logtriage view")
    }
    guard !members.isEmpty else {
      let hint = Spelling.hint(first, among: CommandRegistry.firstWords + ["help", "version"])
      let help =
        hint.isEmpty
        ? ", and no file or container of this name was found; check `docker ps -a`, "
          + "or see logtriage --help" : hint
      return ExitStatus.usage.error("unknown command `\(first)`\(help)")
    }
    guard let second = rest.first else {
      let text = "error: `\(first)` needs a subcommand\n\(HelpPage.group(first))"
      return ("", text, ExitStatus.usage.rawValue)
    }
    if second == "--help" || second == "-h" { return (HelpPage.group(first), "", 0) }
    let hint = Spelling.hint(second, among: members.compactMap { $0.syntax.name.last })
    let help = hint.isEmpty ? "; see logtriage \(first) --help" : hint
    return ExitStatus.usage.error("unknown command `\(first) \(second)`\(help)")
  }

  /// Reads a file for commands that take one; `-` is standard input.
  static func readFile(_ path: String) throws -> [UInt8] {
    if path == "-" { return try DescriptorSource(.standardInput).bytes(limit: .max) }
    guard let bytes = try? FileDescriptor(reading: path).contents() else {
      throw PlainError("cannot be read")
    }
    return bytes
  }

  /// Writes to standard error at once, for what must be seen before the command ends.
  static func writeError(_ text: String) {
    write(WorkflowCommands.defused(text), to: .standardError)
  }

  /// Writes to standard output at once.
  static func writeOutput(_ text: String) {
    write(WorkflowCommands.defused(text), to: .standardOutput)
  }

  /// Writes a whole text; returns an error message on failure.
  @discardableResult
  private static func write(_ text: String, to file: FileDescriptor) -> String? {
    write(Array(text.utf8), to: file)
  }

  private static func write(_ bytes: [UInt8], to file: FileDescriptor) -> String? {
    do {
      try file.write(bytes)
      return nil
    } catch {
      return error.reason
    }
  }
}
