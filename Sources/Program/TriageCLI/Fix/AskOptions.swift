import Analysis
import Diagnosis
import Findings
import Fixing
import Platform
import ReportModel

/// `--ask`: the program that gets the briefing; only a command line can make logtriage run it.
struct AskOptions: Sendable {
  /// The most bytes of a prompt.
  let budget: Int
  private let command: String
  private let seconds: Double

  private static let variable = "LOGTRIAGE_ASK"
  private static let defaultSeconds = 300.0

  static let syntax: [OptionSyntax] = [
    OptionSyntax(
      name: "--ask", value: .text("COMMAND"),
      summary: "send the prompt, without secrets, to a program that asks a language model for a "
        + "repair (default: $\(variable))",
      impliedValue: "", takesValue: { word in !word.hasPrefix("-") }),
    OptionSyntax(
      name: "--ask-timeout", value: .seconds(1...3600),
      summary: "time limit for each answer of that program (default \(Int(defaultSeconds)))"),
  ]

  /// Nil without `--ask`.
  init?(_ words: CommandWords, _ environment: [String: String]) throws(UsageError) {
    guard let given = words["--ask"] else { return nil }
    command = given.isEmpty ? environment[Self.variable] ?? "" : given
    guard !command.allSatisfy(\.isWhitespace) else {
      throw UsageError("--ask needs a command such as 'llm -m MODEL', here or in \(Self.variable)")
    }
    let kind = command.contains(where: "./".contains) ? FileSystem.kind(of: command) : nil
    if kind == .folder || kind == .file && !FileSystem.isExecutable(command) {
      throw UsageError(
        "--ask: \(command) is not a program; if it is the input, write it before --ask")
    }
    guard !words.has("--quiet") || words.has("--output") && !words.has("--apply") else {
      throw UsageError("--quiet would hide the answer to --ask")
    }
    budget = words["--budget"].flatMap(Int.init) ?? Briefing.defaultBudget
    seconds = words["--ask-timeout"].flatMap(Double.init) ?? Self.defaultSeconds
  }

  func dialogue(_ terminal: Terminal, isInterrupted: @escaping () -> Bool = { false })
    -> ModelDialogue
  {
    var program = ModelProgram(command, environment: terminal.environment, seconds: seconds)
    program.isInterrupted = isInterrupted
    program.showProgress = { [name = program.name] elapsed in
      terminal.showProgress(elapsed.map { seconds in "waiting for \(name): \(seconds) s" } ?? "")
    }
    return ModelDialogue(program) { reading, files, task in
      // `--no-redact` is about the user's own screen, and never about what is sent.
      var redaction = OutputRedaction(hidesAddresses: true)
      redaction.learn(from: reading)
      return reading.prompt(budget: budget, adding: files, extraTask: task, redaction: &redaction)
    }
  }

  /// The reading with the program's proposal, or with one line on why there is none.
  func addingProposal(
    to analysed: BundleReading, _ terminal: Terminal, isInterrupted: @escaping () -> Bool
  ) -> BundleReading {
    var reading = analysed
    guard !isInterrupted() else {
      reading.outcome.notices.append("--ask: the wait was interrupted, so the model was not asked")
      return reading
    }
    guard reading.outcome.report.listsErrors else {
      reading.outcome.notices.append("--ask: the input shows no error, so the model was not asked")
      return reading
    }
    do {
      reading.outcome.report.proposal = try dialogue(terminal, isInterrupted: isInterrupted)
        .proposal(about: analysed)
    } catch {
      reading.outcome.notices.append("--ask: " + SanitizedText.line(error.reason))
    }
    return reading
  }
}

extension ReportOptions.Format {
  var showsProposal: Bool { [.terminal, .markdown, .html, .json].contains(self) }
}
