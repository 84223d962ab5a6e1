import Findings
import Analysis
import LogStream
import Monitoring

#if canImport(Glibc)
import Glibc
#elseif canImport(Musl)
import Musl
#else
import Darwin
#endif

#if canImport(FoundationEssentials)
import FoundationEssentials
#else
import Foundation
#endif

/// The program as started from a shell: the only place that reads the process's environment.
package enum CommandLineProgram {
  /// What a command writes and ends with.
  package typealias Outcome = (output: String, errors: String, status: Int32)

  /// Runs the command and ends the process with its status.
  ///
  /// - Parameter words: The name that the program was started by, and its arguments.
  package static func run(_ words: [String]) {
    let window = window()
    var terminal = Terminal(
      environment: ProcessInfo.processInfo.environment,
      outputIsTerminal: isatty(STDOUT_FILENO) == 1, columns: window?.columns,
      errorsAreTerminal: isatty(STDERR_FILENO) == 1)
    terminal.rows = window?.rows
    terminal.inputIsTerminal = isatty(STDIN_FILENO) == 1
    terminal.inputIsPiped = inputIsPiped()
    terminal.isInputEmpty = { isInputEmpty() }
    let outcome: Outcome =
      switch DockerPlugin.call(words) {
      case .outcome(let response): response
      case .arguments(let arguments):
        dispatch(arguments, terminal: terminal, put: { write($0, to: STDOUT_FILENO) })
      }
    write(outcome.errors, to: STDERR_FILENO)
    if let reason = write(outcome.output, to: STDOUT_FILENO) {
      write("error: the output cannot be written: \(reason)\n", to: STDERR_FILENO)
      exit(ExitStatus.incomplete.rawValue)
    }
    exit(outcome.status)
  }

  /// Runs one command line; nothing is printed and the process goes on.
  package static func dispatch(
    _ arguments: [String], terminal: Terminal,
    readFile: @escaping @Sendable (String) throws -> [UInt8] = Self.readFile,
    put: (@Sendable ([UInt8]) -> String?)? = nil
  ) -> Outcome {
    var words = arguments
    if words == ["help", "all"] { return (HelpPage.overview(ofAll: true), "", 0) }
    if words.first == "help", words.count > 1 { words = Array(words.dropFirst()) + ["--help"] }
    guard let first = words.first else {
      let isPlain = (try? AnalyzeInput.of([], terminal)) == nil
      return isPlain ? (HelpPage.overview(), "", 2) : analyze([], terminal, readFile, put)
    }
    if ["help", "--help", "-h"].contains(first) { return (HelpPage.overview(), "", 0) }
    if ["--version", "version"].contains(first) {
      return ("logtriage \(Release.version)\n", "", 0)
    }
    if let (command, rest) = CommandRegistry.find(words) {
      let commandContext = CommandContext(
        terminal: terminal, readFile: readFile, put: put, isInterrupted: { Interruption.isAsked })
      return command.run(arguments: rest, commandContext)
    }
    guard CommandRegistry.group(first).isEmpty, isInput(first, terminal) else {
      return group(first, Array(words.dropFirst()))
    }
    return analyze(words, terminal, readFile, put)
  }

  /// Runs `analyze`, which is meant where no command is named.
  private static func analyze(
    _ words: [String], _ terminal: Terminal,
    _ readFile: @escaping @Sendable (String) throws -> [UInt8],
    _ put: (@Sendable ([UInt8]) -> String?)?
  ) -> Outcome {
    AnalyzeCommand.run(
      arguments: words, CommandContext(terminal: terminal, readFile: readFile, put: put))
  }

  /// Whether a first word that is no command is something to analyse, or an option of `analyze`.
  private static func isInput(_ word: String, _ terminal: Terminal) -> Bool {
    // No command has a slash in its name, so a path that is not there is told as one.
    if word.hasPrefix("-") || word.contains("/") || FileManager.default.fileExists(atPath: word) {
      return true
    }
    // A slip of the pen is no reason to ask the engine.
    guard Spelling.hint(word, among: CommandRegistry.firstWords).isEmpty,
      AnalyzeInput.mayBeName(word)
    else { return false }
    return (try? RunningStack(named: word, terminal.environment)) != nil
  }

  /// A first word that is no whole command.
  private static func group(_ first: String, _ rest: [String]) -> Outcome {
    let members = CommandRegistry.group(first)
    guard !members.isEmpty else {
      let hint = Spelling.hint(first, among: CommandRegistry.firstWords + ["help", "version"])
      let help =
        hint.isEmpty
        ? ", and no file or container of this name was found; check `docker ps -a`, "
          + "or see logtriage --help" : hint
      return ("", "error: unknown command `\(first)`\(help)\n", ExitStatus.usage.rawValue)
    }
    guard let second = rest.first else {
      let text = "error: `\(first)` needs a subcommand\n\(HelpPage.group(first))"
      return ("", text, ExitStatus.usage.rawValue)
    }
    if second == "--help" || second == "-h" { return (HelpPage.group(first), "", 0) }
    let hint = Spelling.hint(second, among: members.compactMap { $0.syntax.name.last })
    let help = hint.isEmpty ? "; see logtriage \(first) --help" : hint
    return (
      "", "error: unknown command `\(first) \(second)`\(help)\n", ExitStatus.usage.rawValue
    )
  }

  /// Reads a file for commands that take one; `-` is standard input.
  package static func readFile(_ path: String) throws -> [UInt8] {
    if path == "-" {
      let input = DescriptorSource(descriptor: STDIN_FILENO, path: "-", owned: false)
      return try input.bytes(limit: .max)
    }
    guard let data = try? Data(contentsOf: URL(filePath: path)) else { throw Unreadable() }
    return Array(data)
  }

  /// Foundation describes its errors for programmers.
  private struct Unreadable: Error, CustomStringConvertible {
    let description = "cannot be read"
  }

  /// Writes to standard error at once, for what must be seen before the command ends.
  static func writeError(_ text: String) {
    write(WorkflowCommands.defused(text), to: STDERR_FILENO)
  }

  /// Writes to standard output at once.
  static func writeOutput(_ text: String) {
    write(WorkflowCommands.defused(text), to: STDOUT_FILENO)
  }

  private static func window() -> (columns: Int, rows: Int)? {
    var size = winsize()
    guard ioctl(STDOUT_FILENO, UInt(TIOCGWINSZ), &size) == 0, size.ws_col > 0 else { return nil }
    return (Int(size.ws_col), Int(size.ws_row))
  }

  /// Whether somebody gives something to standard input; a device such as `/dev/null` does not.
  private static func inputIsPiped() -> Bool {
    var status = stat()
    guard fstat(STDIN_FILENO, &status) == 0 else { return false }
    return [S_IFIFO, S_IFREG].contains(status.st_mode & S_IFMT)
  }

  /// Waits until standard input has a byte or ends, and takes nothing from it.
  private static func isInputEmpty() -> Bool {
    var status = stat()
    guard fstat(STDIN_FILENO, &status) == 0 else { return false }
    if status.st_mode & S_IFMT == S_IFREG { return status.st_size == 0 }
    var request = pollfd(fd: STDIN_FILENO, events: Int16(POLLIN), revents: 0)
    return poll(&request, 1, -1) == 1 && request.revents & Int16(POLLIN) == 0
  }

  /// Writes all of a text; gives why that was not possible.
  @discardableResult
  private static func write(_ text: String, to descriptor: Int32) -> String? {
    write(Array(text.utf8), to: descriptor)
  }

  private static func write(_ all: [UInt8], to descriptor: Int32) -> String? {
    var bytes = all[...]
    while !bytes.isEmpty {
      let written = bytes.withUnsafeBytes { buffer in
        #if canImport(Glibc)
        Glibc.write(descriptor, buffer.baseAddress, buffer.count)
        #elseif canImport(Musl)
        Musl.write(descriptor, buffer.baseAddress, buffer.count)
        #else
        Darwin.write(descriptor, buffer.baseAddress, buffer.count)
        #endif
      }
      if written < 0, errno == EINTR { continue }
      guard written > 0 else { return String(cString: strerror(errno)) }
      bytes = bytes.dropFirst(written)
    }
    return nil
  }
}
