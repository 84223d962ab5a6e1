import Analysis
import Collecting
import Diagnosis
import EvidenceFiles
import Findings
import Intake
import Live
import LogStream
import Platform
import Redaction
import Viewing

/// `logtriage view`: the log lines of anything that `analyze` reads.
struct ViewCommand: Command {
  static let redactsItself = true

  static let syntax = CommandSyntax(
    "view", summary: "show the log lines of all services in the order of time",
    operands: .paths("SOURCE", 0...Int.max),
    options: LineSelection.syntax + [
      OptionSyntax(
        "--errors", summary: "only errors, stack traces, failed requests and jobs, and crashes"),
      OptionSyntax(
        "--where", .text("CONDITION"), isRepeatable: true,
        summary: "only records with status>=500, duration>1s, route~cart or the like; all must hold"
      ),
      PatternFolders.option,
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
      OptionSyntax("--no-redact", summary: "do not hide passwords and keys"),
      OptionSyntax("--no-fold", summary: "on a terminal, show each repeat of a line"),
      OptionSyntax("--no-pager", summary: "on a terminal, do not use PAGER or less"),
      OptionSyntax("--output", short: "o", .file, summary: "write the lines to FILE"),
    ] + projectOptions,
    discussion: [
      "SOURCE is what analyze takes: a folder, a bundle, a log file, - for standard input, or the "
        + "name of a container, a service or a project. Without one, it is piped input or else the "
        + "compose project of this folder.",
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
  var selection: LineSelection
  /// It knows the secrets of the settings that were read.
  var redactor = Redactor()
  private var problems: [String] = []
  private let conditions: [FieldCondition]
  private var knowledge: Background<TriageKnowledge>?

  private init(_ words: CommandWords, _ context: CommandContext) throws {
    guard !words.has("--raw") || words["--format"] != "json" else {
      throw UsageError("--raw and --json cannot be combined")
    }
    self.words = words
    self.context = context
    selection = try LineSelection(words) ?? LineSelection()
    conditions = try words.all("--where").map { text in
      if let condition = FieldCondition(text) { return condition }
      throw UsageError(
        "--where \(text): write a field, one of = != ~ !~ and a text, or one of < <= > >= and a "
          + "number, all in quotes: 'status>=500'")
    }
    output = try ViewOutput(path: words["--output"], context)
    redactor.hidesUsers = !output.isTerminal
  }

  static func run(
    _ words: CommandWords, _ commandContext: CommandContext
  ) throws -> CommandLineProgram.Outcome {
    var command = try ViewCommand(words, commandContext)
    let options = ProjectChoice.Options(words)
    let input = try AnalyzeInput.of(words.operands, commandContext.terminal, options: options)
    let sources = try TriageKnowledge.sources(
      commandContext.environment, adding: words.all("--patterns"),
      inputs: input.ruleLocations(operands: words.operands))
    command.knowledge = Background { TriageKnowledge(sources) }
    switch input {
    case .paths(let paths): try command.view(paths)
    case .running(let stack, _): try command.view(stack)
    }
    return try command.output.finish(problems: command.problems)
  }

  private mutating func view(_ paths: [String]) throws {
    var input: EvidenceTree?
    if paths.contains("-") {
      ProjectChoice(from: ".", context.environment)?.learn(into: &redactor, context.environment)
      guard let ended = try readOrFollowInput(mayFollow: paths.count == 1) else { return }
      input = ended.tree
    }
    let intake = EvidenceIntake(
      paths.map(EvidenceSource.path), input: input, temporaryFolder: context.environment["TMPDIR"])
    try view(intake) { try $0.follow(files: intake) }
  }

  private mutating func view(_ stack: RunningStack) throws {
    var stack = stack
    stack.isForViewing = true
    let collected = try stack.collect(progress: context.terminal.showProgress)
    context.terminal.showProgress("")
    output.notes = collected.gaps
    selection.now = Timestamp(rfc3339: Clock.now(context.environment))
    for text in collected.formerTexts { redactor.learn(text) }
    let intake = EvidenceIntake([.collected(collected)])
    try view(intake) { try $0.follow(containers: intake, mountedLogs: collected.mountedLogs) }
  }

  private mutating func view(_ intake: EvidenceIntake, follow: (ViewCommand) throws -> Void) throws
  {
    intake.learn(into: &redactor)
    problems += intake.problems
    if words.has("--follow"), !words.operands.contains("-"), intake.hasEvidence {
      return try follow(self)
    }
    let logs = LogView(intake, temporaryFolder: context.environment["TMPDIR"])
    guard !logs.isEmpty else {
      throw AnalysisError.noEvidence(
        problems.isEmpty ? ["there is no log in this input"] : problems)
    }
    let chosen = logs.resolving(selection)
    let records = logs.records(withEvents: !words.has("--raw"), of: chosen.isWanted)
    if let error = chosen.missingService(among: records.services) { throw error }
    redactor.keep(records.services)
    var printer = self.printer(chosen, services: records.services.filter(chosen.isWanted))
    var tail = words["--tail"].flatMap(Int.init).map { printer.last($0, of: records) }
    output.write(isPaged: !words.has("--no-pager")) {
      while !printer.isFull, let record = records.next() { printer.take(record) }
      while !printer.isFull, let chosen = tail?.popFirst() { printer.show(chosen) }
      return printer.takeBytes(isPause: !printer.isFull)
    }
    problems += records.problems + printer.filter.problems
    guard printer.count == 0, words["--tail"] != "0", problems.isEmpty, selection.hasTimes else {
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
    var printer = RecordPrinter(
      writer, redaction: words.has("--no-redact") ? nil : RecordRedaction(redactor),
      rules: knowledge?.value.index)
    printer.folds = form == .columns && output.isTerminal && !words.has("--no-fold")
    printer.filter = RecordFilter(chosen, context: words["--context"].flatMap(Int.init) ?? 0)
    printer.filter.wantsErrorsOnly = words.has("--errors")
    printer.filter.conditions = conditions
    return printer
  }
}

extension ViewCommand {
  /// The command line that prints the lines of some inputs; nil for one that cannot be read again.
  static func commandLine(reading operands: [String], _ project: ProjectChoice.Options) -> String? {
    guard !operands.contains(where: { $0.hasPrefix("-") || $0.hasPrefix("/dev/") }) else {
      return nil
    }
    return ShellWord.line(["logtriage", "view"] + operands + project.words)
  }
}
