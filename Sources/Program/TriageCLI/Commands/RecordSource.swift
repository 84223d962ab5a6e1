import Analysis
import Basics
import Collecting
import EvidenceFiles
import Findings
import Intake
import Live
import Platform
import Redaction
import ReportModel
import Rules
import Viewing
import WeaviateTriage

/// The logs that a command line names, with its filters, for the commands that read single records.
struct RecordSource {
  let input: AnalyzeInput
  private(set) var selection: LineSelection
  /// What was lost of the input, and warnings that leave the exit status as it is.
  var problems: [String] = []
  var notes: [String] = []
  /// The log files that running containers write to this machine.
  private(set) var mountedLogs: [(path: String, service: String)] = []
  private let words: CommandWords
  private let context: CommandContext
  private let conditions: [FieldCondition]
  private let knowledge: Background<TriageKnowledge>
  /// It knows the secrets of the settings that were read.
  private var redactor = Redactor()
  /// Whether an analysis has read the logs, and taught it the secrets that they label.
  private var isAnalysed = false
  /// Whether the output goes into a file, which is passed on and so hides what a ticket hides.
  private let isForOthers: Bool

  init(_ words: CommandWords, _ context: CommandContext) throws {
    (self.words, self.context) = (words, context)
    selection = try LineSelection(words) ?? LineSelection()
    conditions = try words.all("--where").map { text in
      if let condition = FieldCondition(text) { return condition }
      throw UsageError(
        "--where \(text): write a field, one of = != ~ !~ and a text, or one of < <= > >= and a "
          + "number, all in quotes: 'status>=500'")
    }
    input = try AnalyzeInput.of(words.operands, context.terminal, options: .init(words))
    let sources = try TriageKnowledge.sources(
      context.environment, adding: words.all("--patterns"),
      inputs: input.ruleLocations(operands: words.operands))
    knowledge = Background { TriageKnowledge(sources) }
    notes = ([selection.syntaxHint] + conditions.map(\.syntaxHint)).compactMap { $0 }
    notes += sources.ofSender.map { folder in
      "the sender's rules in \(folder) were not used; if you trust them, name that folder with --patterns"
    }
    isForOthers = words["--output"] ?? "-" != "-"
    redactor.hidesUsers = !context.terminal.outputIsTerminal || isForOthers
    redactor.hidesAddresses = isForOthers
    if isPiped {
      ProjectChoice(from: ".", context.environment)?.learn(into: &redactor, context.environment)
    }
  }

  var isPiped: Bool {
    if case .paths(let paths) = input { paths.contains("-") } else { false }
  }

  /// Opens the files, or asks the engine; `piped` is what standard input held.
  mutating func open(piped: EvidenceEntry?) throws -> EvidenceIntake {
    let intake: EvidenceIntake
    switch input {
    case .paths(let paths):
      intake = EvidenceIntake(
        SavedLogProject.sources(paths, context.environment), input: piped,
        temporaryFolder: context.environment["TMPDIR"], keepsPipes: !words.has("--follow"))
    case .running(var stack, _):
      stack.isForViewing = true
      let collected = try stack.collect(progress: context.terminal.showProgress)
      context.terminal.showProgress("")
      (notes, mountedLogs) = (notes + collected.gaps, collected.mountedLogs)
      selection.now = Timestamp(rfc3339: Clock.now(context.environment))
      for text in collected.formerTexts { redactor.learn(text) }
      redactor.formerSecrets = collected.formerSecrets
      intake = EvidenceIntake([.collected(collected)])
    }
    intake.learn(into: &redactor)
    if isForOthers { EnvironmentValues(intake)?.learn(into: &redactor) }
    problems += intake.problems
    return intake
  }

  /// The records of the wanted services, not yet filtered.
  mutating func records(of intake: EvidenceIntake, withEvents: Bool, withRemarks: Bool = false)
    throws
    -> (records: MergedRecords, chosen: ChosenLogs)
  {
    let logs = LogView(intake, temporaryFolder: context.environment["TMPDIR"])
    guard !logs.isEmpty else { throw noLog }
    let chosen = logs.resolving(selection)
    notes += chosen.notices
    let records = logs.records(
      withEvents: withEvents, withRemarks: withRemarks, of: chosen.isWanted)
    if let error = chosen.missingService(among: records.services) { throw error }
    redactor.keep(records.services)
    if !isAnalysed, !words.has("--no-redact") { redactor.learn(logged: logs.labelledSecrets()) }
    return (records, chosen)
  }

  /// Learns the secrets that logs have labelled before they are followed.
  mutating func learnPast(of intake: EvidenceIntake) {
    guard !words.has("--no-redact") else { return }
    redactor.learn(logged: LogView(intake).labelledSecrets(isFollowed: true))
  }

  /// A printer with the filters and the redaction of the command line.
  func printer(_ writer: RecordWriter, _ chosen: ChosenLogs) -> RecordPrinter {
    var printer = RecordPrinter(
      writer, redaction: words.has("--no-redact") ? nil : RecordRedaction(redactor),
      rules: knowledge.value.index)
    printer.filter = RecordFilter(chosen, context: words["--context"].flatMap(Int.init) ?? 0)
    printer.filter.wantsErrorsOnly = words.has("--errors")
    printer.filter.conditions = conditions
    return printer
  }

  /// Opens the input so that it can be read again; Ctrl-C ends a pipe that stays open.
  mutating func openToEnd() throws -> EvidenceIntake {
    var piped: EvidenceEntry?
    if isPiped {
      Interruption.holdAll()
      piped = try EvidenceEntry(
        rereading: "-", folder: context.environment["TMPDIR"],
        input: PipeSource(isInterrupted: context.isInterrupted))
    }
    return try open(piped: piped)
  }

  /// The errors that a report on the whole input lists, redacted.
  mutating func errors(in intake: EvidenceIntake) throws -> ErrorList {
    var run = TriageRun(intake, knowledge.value, product: WeaviateAnalyzer())
    run.recallsOldIncidents = selection.hasTimes
    let outcome = run.run()
    problems += outcome.problems
    notes += outcome.readingNotes
    guard !outcome.logs.isEmpty || !intake.viewedLogs.isEmpty else { throw noLog }
    redactor.keep(outcome.report.meaningfulNames)
    redactor.learn(logged: outcome.secrets)
    if isForOthers {
      BundleReading(intake: intake, outcome: outcome).learnForReport(into: &redactor)
    }
    isAnalysed = true
    return (words.has("--no-redact") ? outcome.report : outcome.report.redacted(by: &redactor))
      .errors
  }

  private var noLog: AnalysisError {
    .noEvidence(problems.isEmpty ? ["there is no log in this input"] : problems.distinct())
  }

  /// Lets `body` take all records through a printer with the filters of the command line.
  mutating func read(
    _ intake: EvidenceIntake, _ body: (inout RecordPrinter, MergedRecords) -> Void
  ) throws -> ChosenLogs {
    let (records, chosen) = try records(of: intake, withEvents: false)
    var printer = printer(RecordWriter(.columns), chosen)
    body(&printer, records)
    notes += records.notes + printer.filter.hints
    problems += records.problems + printer.filter.problems
    return chosen
  }

  /// A command's output with the warnings and the exit status of its input.
  func outcome(_ output: String) -> CommandLineProgram.Outcome {
    let status: ExitStatus = problems.isEmpty ? .nothingFound : .incomplete
    return (output, (notes + problems).distinct().warningLines, status.rawValue)
  }
}
