import Collecting
import Diagnosis
import EvidenceFiles
import Findings
import Intake
import LogStream
import Viewing

/// `logtriage view`: the log lines of anything that `analyze` reads.
struct ViewCommand: Command {
  static let redactsItself = true

  static let syntax = CommandSyntax(
    "view", operands: .paths("SOURCE", 0...Int.max), options: optionSyntax)

  private static let optionSyntax: [OptionSyntax] =
    OptionGroup.records + [
      OptionSyntax(
        name: "--errors",
        summary: "only errors, stack traces, failed requests and jobs, and crashes"),
      OptionSyntax(
        name: "--context", value: .integer("N", 0...1000),
        summary: "show N records before and after each match"),
      OptionSyntax(
        name: "--tail", short: "n", value: .integer("N", 0...100_000),
        summary: "only the last N matching records; with --follow, the last N lines of each log"),
      OptionSyntax(name: "--follow", short: "f", summary: "follow new lines until Ctrl-C"),
      OptionSyntax(name: "--raw", summary: "print the lines as the programs wrote them"),
      OptionSyntax(
        name: "--format", value: .choice("FORMAT", ["terminal", "json"]),
        summary: "output format (default terminal); json is one object for each record"),
      OptionSyntax(name: "--no-fold", summary: "on a terminal, show each repeat of a line"),
      OptionSyntax(name: "--no-pager", summary: "on a terminal, do not use PAGER or less"),
      OptionSyntax(name: "--output", short: "o", value: .file, summary: "write the lines to FILE"),
      .projectName,
      .project,
      // Here -f means --follow.
      OptionSyntax(
        name: "--file", value: .file, summary: "the project of this compose file",
        isRepeatable: true),
      .envFile,
      .profile,
    ]

  let words: CommandWords
  let context: CommandContext
  let output: ViewOutput
  var source: RecordSource

  private init(_ words: CommandWords, _ context: CommandContext) throws {
    guard !words.has("--raw") || words["--format"] != "json" else {
      throw UsageError("--raw and --json cannot be combined")
    }
    self.words = words
    self.context = context
    source = try RecordSource(words, context)
    output = try ViewOutput(path: words["--output"], context)
  }

  static func run(_ words: CommandWords, _ commandContext: CommandContext) throws -> Outcome {
    var command = try ViewCommand(words, commandContext)
    try command.view()
    return try command.output.finish(command.source)
  }

  private mutating func view() throws {
    var piped: EvidenceEntry?
    if source.isPiped {
      piped = try readOrFollowInput(mayFollow: words.operands.count <= 1)
      if piped == nil { return }
    }
    let intake = try source.open(piped: piped)
    guard words.has("--follow"), !source.isPiped, intake.hasEvidence else {
      return try show(intake)
    }
    source.learnPast(of: intake)
    switch source.input {
    case .paths: try follow(files: intake)
    case .running: try follow(containers: intake)
    }
  }

  private mutating func show(_ intake: EvidenceIntake) throws {
    let (records, chosen) = try source.records(
      of: intake, withEvents: !words.has("--raw"), withRemarks: true)
    var printer = self.printer(chosen, services: records.services.filter(chosen.isWanted))
    var tail = words["--tail"].flatMap(Int.init).map { printer.last($0, of: records) }
    output.write(isPaged: !words.has("--no-pager")) {
      printer.fill(from: records)
      while !printer.isFull, let chosen = tail?.popFirst() { printer.show(chosen) }
      return printer.takeBytes(isPause: !printer.isFull)
    }
    source.notes += records.notes + printer.filter.hints
    source.problems += records.problems + printer.filter.problems
    guard printer.count == 0, words["--tail"] != "0", source.problems.isEmpty,
      source.selection.hasTimes
    else {
      return
    }
    throw AnalysisError.noEvidence(["no log line matches\(chosen.extent)"] + source.notes)
  }

  /// A printer with the options of the command line.
  func printer(_ chosen: ChosenLogs, services: Set<String> = []) -> RecordPrinter {
    let form: RecordWriter.Form =
      words["--format"] == "json" ? .json : words.has("--raw") ? .raw : .columns
    let writer = RecordWriter(form, services: services)
    writer.usesColor = output.usesColor
    var printer = source.printer(writer, chosen)
    printer.folds = form == .columns && output.isTerminal && !words.has("--no-fold")
    return printer
  }
}

extension ViewCommand {
  /// The command line that prints the lines of some inputs; nil for one that cannot be read again.
  static func source(reading operands: [String], _ project: ProjectChoice.Options) -> [String]? {
    guard !operands.contains(where: { $0.hasPrefix("-") || $0.hasPrefix("/dev/") }) else {
      return nil
    }
    return ShellWord.line(operands + project.words) == nil ? nil : operands + project.words
  }
}
