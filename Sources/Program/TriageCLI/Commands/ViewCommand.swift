import Analysis
import Collecting
import Diagnosis
import EvidenceFiles
import Findings
import Intake
import LogStream
import Platform
import Viewing

/// `logtriage view`: the log lines of anything that `analyze` reads.
struct ViewCommand: Command {
  static let redactsItself = true

  static let syntax = CommandSyntax(
    "view", summary: "show the log lines of all services in the order of time",
    operands: .paths("SOURCE", 0...Int.max),
    options: RecordSource.syntax + [
      OptionSyntax(
        "--errors", summary: "only errors, stack traces, failed requests and jobs, and crashes"),
      OptionSyntax(
        "--context", .integer("N", 0...1000),
        summary: "show N records before and after each that a filter chooses"),
      OptionSyntax(
        "--tail", short: "n", .integer("N", 0...100_000),
        summary: "only the last N chosen records; with --follow, the last N lines of each log"),
      OptionSyntax("--follow", short: "f", summary: "go on with new lines, until Ctrl-C"),
      OptionSyntax("--raw", summary: "print the lines as the programs wrote them"),
      OptionSyntax(
        "--format", .choice("FORMAT", ["terminal", "json"]),
        summary: "output format (default terminal); json is one object for each record"),
      OptionSyntax("--no-fold", summary: "on a terminal, show each repeat of a line"),
      OptionSyntax("--no-pager", summary: "on a terminal, do not use PAGER or less"),
      OptionSyntax("--output", short: "o", .file, summary: "write the lines to FILE"),
    ] + projectOptions,
    discussion: [
      RecordSource.discussion,
      "A stack trace stays whole. Starts, exits and kills stand between the lines, marked ***. "
        + "A request is one row; other JSON and logfmt are message and fields. Times are in UTC; "
        + "a line without one stays behind the line before it.",
      "--follow takes containers and uncompressed log files. A pipe that stays open is always "
        + "followed.",
    ],
    examples: [
      "logtriage view samples/postgres-wrong-password --errors",
      "logtriage view bundle.tar.gz --service db --since 14:03 --until 14:05",
      "logtriage view -f --grep timeout --context 2",
    ],
    statuses: [
      .init(.nothingFound, "success"), .init(.usage, "usage error"),
      .init(.incomplete, "an input was missing or damaged, or has no line in that time"),
    ])

  /// As in `docker compose logs`, `-f` means `--follow`.
  private static var projectOptions: [OptionSyntax] {
    ProjectChoice.Options.syntax.map { option in
      var option = option
      if option.short == "f" { option.short = nil }
      return option
    }
  }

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
    var piped: ReplayedText?
    if source.isPiped {
      piped = try readOrFollowInput(mayFollow: words.operands.count <= 1)
      if piped == nil { return }
    }
    let intake = try source.open(piped: piped)
    guard words.has("--follow"), !source.isPiped, intake.hasEvidence else {
      return try show(intake)
    }
    switch source.input {
    case .paths: try follow(files: intake)
    case .running: try follow(containers: intake)
    }
  }

  private mutating func show(_ intake: EvidenceIntake) throws {
    let (records, chosen) = try source.records(of: intake, withEvents: !words.has("--raw"))
    var printer = self.printer(chosen, services: records.services.filter(chosen.isWanted))
    var tail = words["--tail"].flatMap(Int.init).map { printer.last($0, of: records) }
    output.write(isPaged: !words.has("--no-pager")) {
      while !printer.isFull, let record = records.next() { printer.take(record) }
      while !printer.isFull, let chosen = tail?.popFirst() { printer.show(chosen) }
      return printer.takeBytes(isPause: !printer.isFull)
    }
    source.notes += records.notes
    source.problems += records.problems + printer.filter.problems
    guard printer.count == 0, words["--tail"] != "0", source.problems.isEmpty,
      source.selection.hasTimes
    else {
      return
    }
    throw AnalysisError.noEvidence(["no log line was chosen\(chosen.extent)"])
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
