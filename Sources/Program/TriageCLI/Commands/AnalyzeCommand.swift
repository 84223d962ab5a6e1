import Analysis
import Collecting
import Diagnosis
import Findings
import Fixing
import Intake
import Live
import Monitoring
import Platform
import ReportModel
import Rules
import Templates

/// `logtriage analyze`: from inputs to a report.
struct AnalyzeCommand: Command {
  static let redactsItself = true

  static let syntax = CommandSyntax(
    "analyze", operands: .paths("PATH", 0...Int.max), options: optionSyntax)

  private static let optionSyntax: [OptionSyntax] =
    OptionGroup.lineSelection + [
      OptionSyntax(
        name: "--context", value: .integer("N", 0...50),
        summary: "show N lines before and after each quoted log line")
    ] + OptionGroup.report + [
      OptionSyntax(
        name: "--output", short: "o", value: .file,
        summary: "write the report to FILE; the extension (.md, .json, .html, .sarif or .xml) "
          + "selects the format"),
      OptionSyntax(
        name: "--patterns", value: .folder,
        summary: "add rules and causes; later folders override earlier ones", isRepeatable: true),
      OptionSyntax(
        name: "--baseline", value: .file,
        summary: "show what is new, gone or changed since a healthy run (see logtriage baseline)"),
      OptionSyntax(
        name: "--threads", value: .integer("N", 1...LogReading.maxThreads),
        summary:
          "number of threads that read logs (default: one per CPU); does not affect the report"),
      .exec,
      .noRemember,
      OptionSyntax(
        name: "--no-project",
        summary:
          "analyse piped or saved logs without the project in the current folder"),
      OptionSyntax(
        name: "--wait", value: .text("TIME"),
        summary: "wait until the running stack is healthy (status 0), keeps failing, or TIME "
          + "is over (status 1); default 2m", impliedValue: "2m"),
      .noWait,
      .ignore,
      OptionSyntax(
        name: "--explain", value: .text("NAME"),
        summary: "instead of the report, show which rules gave a service its state, or why a "
          + "cause was chosen or passed over"),
    ] + AskOptions.syntax + OptionGroup.project + [.keyFile, .noContainerKey]

  private let paths: [String]
  var options: ReportOptions
  var output: String?
  var analysis = AnalysisOptions()
  /// The patterns are loaded while the engine is asked.
  let loading: Background<TriageKnowledge>
  var knowledge: TriageKnowledge { loading.value }
  private let input: AnalyzeInput
  let usesProject: Bool
  /// Nil for the answers that a followed pipe shows before its report.
  var ask: AskOptions?
  /// The time of `--wait` in seconds; nil without it.
  private let timeout: Double?

  private init(_ words: CommandWords, _ terminal: Terminal) throws {
    paths = words.operands
    options = ReportOptions(words)
    output = words["--output"]
    usesProject = !words.has("--no-project") && !words.has("--baseline")
    analysis.explained = words["--explain"]
    ask = try AskOptions(words, terminal.environment)
    if ask != nil, words.has("--explain") || !options.format.showsProposal {
      throw UsageError("--ask needs a report for the terminal, or as Markdown, HTML or JSON")
    }
    analysis.threads = words["--threads"].flatMap(Int.init) ?? LogReading.processors
    analysis.selection = try LineSelection(words)
    analysis.linesAround = words["--context"].flatMap(Int.init) ?? 0
    timeout = words["--wait"].flatMap(WaitTime.seconds)
    if words.has("--wait"), timeout == nil {
      throw UsageError("--wait needs a time such as 90s or 5m")
    }
    if words.has("--wait"), words.has("--no-wait") {
      throw UsageError("--wait and --no-wait exclude each other")
    }
    input = try AnalyzeInput.of(paths, terminal, options: ProjectChoice.Options(words))
    if case .paths = input, timeout != nil {
      throw UsageError(
        "--wait needs a running stack: run it beside a compose file, or name a project")
    }
    let patterns = words.all("--patterns")
    let sources = try TriageKnowledge.sources(
      terminal.environment, adding: patterns, inputs: input.ruleLocations(operands: paths))
    let ignored = words.all("--ignore")
    let logins = OwnLogins(terminal.environment)
    loading = Background {
      var knowledge = TriageKnowledge(sources)
      knowledge.ignored = ignored
      knowledge.ownLogins = logins.all
      knowledge.prepareInBackground()
      return knowledge
    }
    analysis.baseline = try words["--baseline"].map { try BaselineFile.read($0) }
    options.source = ViewCommand.source(reading: paths, ProjectChoice.Options(words))
    if let zone = words[ZoneChoice.option] { options.source? += [ZoneChoice.option, zone] }
    // `fix` has no filters, so it would diagnose something else.
    if analysis.selection == nil {
      options.fix = FixInvocation(
        operands: paths == ["-"] ? [] : paths, patterns: patterns, ignored: ignored,
        ProjectChoice.Options(words))
    }
  }

  static func run(_ words: CommandWords, _ commandContext: CommandContext) throws -> Outcome {
    let terminal = commandContext.terminal
    let keys = try ClusterKeyOptions(words, commandContext)
    let command = try AnalyzeCommand(words, terminal)
    let allowsExec = words.has("--exec")
    @Sendable func configured(_ stack: RunningStack) -> RunningStack {
      var stack = stack.using(key: keys.key, usesContainerKeys: keys.usesContainerKeys)
      stack.allowsExec = allowsExec
      return stack
    }
    switch command.input {
    case .paths(let paths) where paths.contains("-") && terminal.inputIsPiped:
      return try PipeAnalysis(command, paths, words, commandContext, configured).run()
    case .paths(let paths): return command.run(paths: paths, terminal)
    case .running(let stack, let file):
      return command.waitAndRun(configured(stack), orElse: file, terminal)
    }
  }

  // MARK: Running

  private func waitAndRun(
    _ stack: RunningStack, orElse composeFile: String?, _ terminal: Terminal
  ) -> Outcome {
    guard let timeout else { return run(stack, orElse: composeFile, terminal) }
    let result = waitForHealth(of: stack, timeout: timeout, terminal.environment)
    var outcome = run(stack, orElse: composeFile, terminal)
    if result == .timedOut {
      outcome.errors += "error: the stack was not healthy after \(Int(timeout)) s\n"
    }
    if result == .failed, outcome.status == 0 {
      outcome.errors += "error: a service failed during the wait, although it works again now\n"
    }
    if result != .healthy { outcome.status = max(outcome.status, ExitStatus.found.rawValue) }
    return outcome
  }

  private func waitForHealth(
    of stack: RunningStack, timeout: Double, _ environment: [String: String]
  ) -> StackWait.Result {
    var stack = stack
    stack.acceptsUnstarted = false
    let silent = Terminal(environment: environment, outputIsTerminal: false)
    var wait = StackWait(until: .health(timeout: timeout))
    return wait.run {
      try? knowledge.analyze([.collected(stack.collect())], terminal: silent)
    } assessment: { reading in
      reading?.outcome.report.assessment
    }.result
  }

  private func run(
    _ stack: RunningStack, orElse composeFile: String?, _ terminal: Terminal
  ) -> Outcome {
    do {
      let reading = try reading(of: stack, awaitsStart: timeout == nil, terminal)
      return deliver(reading.reviewed(terminal.environment), terminal)
    } catch {
      guard let composeFile, let error = error as? DockerProgram.Failure else {
        return Self.outcome(of: error)
      }
      var outcome = run(paths: [composeFile], despite: error, terminal)
      outcome.status = ExitStatus.incomplete.rawValue
      return outcome
    }
  }

  private func look(at stack: RunningStack, history: ProjectHistory?, _ terminal: Terminal) throws
    -> (reading: BundleReading, problems: [String])
  {
    let canStream = self.analysis.selection == nil && self.analysis.baseline == nil
    var (stack, analysis) = (stack, self.analysis)
    // For a running stack, relative times count from now.
    analysis.selection?.now = Timestamp(rfc3339: Clock.now(terminal.environment))
    stack.selection = analysis.selection
    var collected = try stack.collect(
      analysingBy: canStream ? loading : nil, progress: terminal.showProgress)
    let deletedSecrets = history?.complete(&collected, knowledge.index) ?? []
    terminal.showProgress("")
    var reading = try knowledge.analyze([.collected(collected)], analysis, terminal: terminal)
    reading.outcome.secrets += deletedSecrets
    return (reading, collected.problems)
  }

  /// Collects and analyses running containers; with `awaitsStart`, once they have started.
  func reading(
    of stack: RunningStack, history: ProjectHistory? = nil, awaitsStart: Bool, _ terminal: Terminal
  ) throws -> BundleReading {
    let last = try terminal.afterStart(isAwaited: awaitsStart, reportsAtInterruption: true) {
      try look(at: stack, history: history, $0)
    }
    var reading = last.reading
    reading.learnOtherSecrets = { history?.learn(into: &$0) }
    // A part of the logs may hide the end of a fault.
    if analysis.selection == nil { reading.keepIncidents(terminal.environment) }
    // A request that a node left unanswered is evidence, which the report states itself.
    reading.outcome.notices += last.problems.filter {
      !$0.hasPrefix("api/") || $0.contains("/not-asked")
    }
    let repair = analysis.selection == nil ? reading.trackRepair(terminal.environment) : nil
    if timeout != nil, let proof = repair?.proof, proof.state != .recovered,
      reading.outcome.report.assessment.verdict != .faulty
    {
      let sentences = ["the repair of the earlier fault is not verified."] + proof.sentences
      reading.outcome.notices.append(sentences.joined(separator: " "))
    }
    if timeout != nil, case let assessment = reading.outcome.report.assessment,
      assessment.isOnlyUntried
    {
      // Waiting repeats no work, so `--wait` only warns of it.
      reading.outcome.notices.append("work that failed earlier has not been tried again.")
      reading.outcome.report.assessment.judgement = Judgement(
        .unknown, assessment.summary, isFaultSeen: false)
    }
    reading.withholdRecovery(for: repair, setsExitStatus: timeout == nil)
    if options.format == .terminal { reading.outcome.report.noteFolder() }
    return reading
  }

  /// Analyses saved input; `failure` is why a compose file is read in place of its containers.
  private func run(
    paths: [String], despite failure: DockerProgram.Failure? = nil, _ terminal: Terminal
  ) -> Outcome {
    let warning = failure.map { "only \(paths[0]) was read: \($0.reason)" }
    let warnings = [warning].compactMap(\.self).warningLines
    if paths.contains("-"), terminal.inputIsTerminal {
      CommandLineProgram.writeError("reading from standard input; press Ctrl-D to finish\n")
    }
    do {
      let sources =
        usesProject
        ? SavedLogProject.sources(paths, terminal.environment) : paths.map(EvidenceSource.path)
      var analysis = analysis
      analysis.looksBesideBundle = true
      var reading = try knowledge.analyze(sources, analysis, terminal: terminal)
      let isTold = failure.map { reading.lead(with: $0) } ?? false
      var outcome = deliver(reading, of: paths, terminal)
      if !isTold { outcome.errors += warnings }
      return outcome
    } catch {
      var outcome = error.outcome
      outcome.errors += warnings
      return outcome
    }
  }

  private var isLive: Bool { if case .running = input { true } else { false } }

  /// Writes the report of some paths; without any, that of running containers.
  func deliver(_ reading: BundleReading, of paths: [String] = [], _ terminal: Terminal) -> Outcome {
    var options = options
    options.fix?.isRunningStack = paths.isEmpty
    if paths.contains("-") { (options.fix, options.source) = (nil, nil) }
    if !paths.isEmpty { reading.keepFailedBuild(from: paths, terminal.environment) }
    let delivery = ReportDelivery(
      options: options, output: output, explained: analysis.explained, paths: paths)
    var briefed = reading
    let isForModel = options.format == .prompt || ask != nil && reading.outcome.report.listsErrors
    let note =
      usesProject && isForModel
      ? briefed.assumeProject { LocalProject.current(at: ".", terminal.environment) } : nil
    var notice = note.map { sentence in "note: \(SanitizedText.line(sentence))\n" } ?? ""
    // A person reads it before the wait for the model.
    if terminal.errorsAreTerminal { CommandLineProgram.writeError(exchange(&notice, with: "")) }
    // Ctrl-C ends a followed pipe before its report; on a live stack it also ends the wait for a model.
    let answered =
      ask?.addingProposal(to: briefed, terminal) { isLive && Interruption.isRequested } ?? briefed
    var outcome = delivery.outcome(answered, knowledge, terminal)
    outcome.errors += notice
    return outcome
  }
}
