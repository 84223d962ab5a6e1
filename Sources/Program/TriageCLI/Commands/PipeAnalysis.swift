import Analysis
import Collecting
import Diagnosis
import EvidenceFiles
import Findings
import Fixing
import Intake
import Monitoring
import Platform
import Redaction
import Rendering
import ReportModel
import Synchronization

/// `analyze` of standard input, which may never end, and may come from this folder's project.
struct PipeAnalysis: Sendable {
  private let command: AnalyzeCommand
  private let paths: [String]
  private let context: CommandContext
  private let origin: PipeOrigin?
  private let stack: RunningStack?
  /// Whether a person looks on, and so gets answers before the report.
  private let showsAnswers: Bool
  /// Nil where the terminal cannot move its cursor, or another program writes to it.
  private let screen: PipeScreen?
  private let lastFault = LastFault()

  /// The last analysis of the project while the pipe was followed, if that has found a fault.
  private final class LastFault: Sendable {
    /// The threads only read it.
    struct Shared: @unchecked Sendable {
      let reading: BundleReading
    }

    let analysis = Mutex<Shared?>(nil)
  }

  /// Prepares the analysis; `configured` applies the command's options to a running stack.
  init(
    _ command: AnalyzeCommand, _ paths: [String], _ words: CommandWords, _ context: CommandContext,
    _ configured: (RunningStack) -> RunningStack
  ) {
    (self.command, self.paths, self.context) = (command, paths, context)
    // Other files, a filter or a baseline ask about exactly this input.
    let isPlainPipe =
      paths == ["-"] && command.analysis.selection == nil && command.analysis.baseline == nil
      && FileDescriptor.standardInput.metadata?.kind == .pipe
    let project =
      isPlainPipe && !words.has("--no-project")
      ? ProjectChoice(from: ".", context.environment) : nil
    origin = project.map { PipeOrigin($0, context.environment) }
    stack = project.map { configured(RunningStack($0, context.environment)) }
    let terminal = context.terminal
    let isFormatForPeople = command.options.format == .terminal || (command.output ?? "-") != "-"
    showsAnswers =
      isPlainPipe && (terminal.outputIsTerminal || terminal.errorsAreTerminal) && isFormatForPeople
      && !words.has("--quiet")
    let hasScreen =
      showsAnswers && terminal.outputIsTerminal && terminal.environment["TERM"] != "dumb"
    screen = hasScreen ? Self.makeScreen(command, context) : nil
  }

  private static func makeScreen(_ command: AnalyzeCommand, _ context: CommandContext) -> PipeScreen
  {
    var redactor = Redactor()
    redactor.hidesUsers = false
    ProjectChoice(from: ".", context.environment)?.learn(into: &redactor, context.environment)
    let terminal = context.terminal
    return PipeScreen(
      redactor: command.options.redacts ? redactor : nil, rules: command.knowledge.index,
      usesColor: terminal.usesColor
    ) {
      let window = FileDescriptor.standardOutput.windowSize
      return (window?.columns ?? terminal.width, max(window?.rows ?? 24, 12))
    } write: {
      _ = context.writeOutput?($0)
    }
  }

  func run() throws(AnalysisError) -> CommandLineProgram.Outcome {
    let watch = showsAnswers ? makeWatch() : nil
    let piped = try read(watch)
    let project = finalProject()
    var reading = project ?? piped
    let shown = watch?.notes(beside: reading.outcome.report.assessment) ?? []
    reading.outcome.report.notes += shown
    if project != nil { return command.deliver(reading, context.terminal) }
    // The lines may be those of the folder's project even if the engine has not confirmed that.
    reading.learnOtherSecrets = { [environment = context.environment] redactor in
      ProjectChoice(from: ".", environment)?.learn(into: &redactor, environment)
    }
    var outcome = command.deliver(reading, of: paths, context.terminal)
    if paths == ["-"], piped.outcome.mayLackStandardError {
      outcome.errors += "note: if this is docker logs without 2>&1, its errors are missing\n"
    }
    return outcome
  }

  /// Analyses the input up to its end, or up to an interruption.
  private func read(_ watch: PipeWatch?) throws(AnalysisError) -> BundleReading {
    let terminal = context.terminal
    var analysis = command.analysis
    analysis.input = PipeSource(isInterrupted: context.isInterrupted) { bytes, pace in
      origin?.take(bytes)
      if showsAnswers ? pace.isFollowed : pace.staysOpen { origin?.follow() }
      watch?.take(bytes, pace)
      screen?.take(bytes, pace)
    }
    if paths == ["-"], command.usesProject, analysis.selection?.hasTimes != false,
      SavedLogProject(at: ".", context.environment)?.hasFiles == true
    {
      analysis.projectOfPipe = { [environment = context.environment] intake, tail in
        SavedLogProject(at: ".", environment)?.files(for: intake, pipedTail: tail)
      }
    }
    Interruption.holdAll()
    defer {
      screen?.close()
      watch?.stop()
      origin?.stop()
      if showsAnswers, analysis.input.pace.isFollowed { writeHeading("the report") }
    }
    return try command.knowledge.analyze(
      paths.map(EvidenceSource.path), analysis, terminal: terminal, yieldsToAnswers: showsAnswers)
  }

  private var isStackStopped: Bool {
    origin?.isStackStopped(isInterrupted: context.isInterrupted()) == true
  }

  /// The analysis of the project for the report; of a stack that Compose has stopped, the last before.
  private func finalProject() -> BundleReading? {
    guard !isStackStopped else { return lastFault.analysis.withLock { $0 }?.reading }
    return project(context.terminal, awaitsStart: origin?.isStart == true)
  }

  /// The analysis of the project for an answer while the pipe is followed.
  private func followedProject(_ terminal: Terminal) -> BundleReading? {
    guard !isStackStopped, let reading = project(terminal, awaitsStart: false), !isStackStopped
    else { return nil }
    let isBroken = reading.outcome.report.assessment.isBroken
    let shared = isBroken ? LastFault.Shared(reading: reading) : nil
    lastFault.analysis.withLock { $0 = shared }
    return reading
  }

  /// The analysis of the folder's project; nil unless the pipe is proven to come from it.
  private func project(_ terminal: Terminal, awaitsStart: Bool) -> BundleReading? {
    guard let stack, let origin, let name = origin.provenName(),
      var reading = try? command.reading(
        of: stack, history: origin.history, awaitsStart: awaitsStart, terminal),
      // An engine that does not answer must not hide what the pipe shows.
      !reading.outcome.containers.isEmpty, !reading.outcome.logs.isEmpty || origin.isStart
    else { return nil }
    reading.outcome.report.notes.append(
      "Used the files and containers of project \"\(name)\" too (disable with --no-project).")
    return reading.reviewed(context.environment)
  }

  private func makeWatch() -> PipeWatch {
    var (command, terminal) = (command, context.terminal)
    (command.output, command.analysis.explained) = (nil, nil)
    (command.options.format, command.options.redactionMap) = (.terminal, nil)
    if screen != nil || !terminal.outputIsTerminal { command.options.detail = .brief }
    command.ask = nil
    terminal.errorsAreTerminal = false
    return PipeWatch(command.loading, context.environment, origin: origin) { [terminal] in
      followedProject(terminal)
    } show: { [command, terminal] reading in
      // Ctrl-C also ends the commands that were asking the engine.
      guard !context.isInterrupted() else { return }
      let paths = reading.outcome.containers.isEmpty ? paths : []
      let answer = command.deliver(reading, of: paths, terminal).output
      if let screen { return screen.show(answer, of: reading) }
      writeHeading("the diagnosis so far; press Ctrl-C for the report")
      // Standard output that goes elsewhere gets only the report.
      if terminal.outputIsTerminal {
        CommandLineProgram.writeOutput(answer)
      } else {
        CommandLineProgram.writeError(answer)
      }
    } announce: { verdict in
      if let screen { screen.show(verdict) } else { writeHeading(verdict) }
    }
  }

  private func writeHeading(_ text: String) {
    context.terminal.showProgress("")
    CommandLineProgram.writeError("\n-- \(Phrase.zonedTime(.systemTime)): \(text)\n")
  }
}

extension TriageRun.Outcome {
  /// Whether a log decides nothing and has no sign of standard error; compose joins both streams.
  var mayLackStandardError: Bool {
    report.assessment.verdict == .unknown && !report.assessment.isFaultSeen && problems.isEmpty
      && !report.inputs.contains { $0.format.contains("compose") }
      && logs.allSatisfy { Set($0.levels.keys).isDisjoint(with: ["warning", "error", "fatal"]) }
  }
}
