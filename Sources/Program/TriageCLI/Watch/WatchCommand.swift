import Analysis
import Collecting
import Diagnosis
import Findings
import Live
import Monitoring
import Platform
import Redaction
import Rendering
import ReportModel
import Rules

/// `logtriage watch`: follows running containers and reports faults.
enum WatchCommand: Command {
  static let redactsItself = true

  static let syntax = CommandSyntax("watch", operands: .words("CONTAINER", 0...200))

  static func run(_ words: CommandWords, _ commandContext: CommandContext) throws -> Outcome {
    let environment = commandContext.environment
    let options = try WatchOptions(words, environment)
    if words.has("--notify-test"), let line = options.notifyCommand {
      let command = NotifyCommand(line, environment: environment)
      return command.sendTest(project: options.choice.project).map(ExitStatus.incomplete.error)
        ?? ("The test message was delivered.\n", "", 0)
    }
    var knowledge = try TriageKnowledge(
      environment, adding: words.all("--patterns"), inputs: options.composeFiles)
    let source = LiveEvidence(
      environment: environment, composeFiles: options.composeFiles,
      profiles: options.project.profiles
    )
    .using(try ClusterKeyOptions(words, commandContext))
    knowledge.ignored = words.all("--ignore")
    knowledge.ownLogins = OwnLogins(environment).all
    CommandLineProgram.writeError(SanitizedText.lines(knowledge.warnings))
    Interruption.holdAll()
    let session = WatchSession(
      options, knowledge, source: source,
      display: words.has("--quiet")
        ? ObjectDisplay { _ in } : display(options, commandContext.terminal),
      redactor: words.has("--no-redact") ? nil : Redactor())
    if let problem = session.run(
      takeReportRequest: Interruption.takeReportRequest, isEnded: commandContext.isInterrupted)
    {
      session.display.close()
      return ExitStatus.incomplete.error(problem)
    }
    return outcome(session, commandContext.terminal)
  }

  private static func display(_ options: WatchOptions, _ terminal: Terminal) -> any WatchDisplay {
    if options.showsObjects { return ObjectDisplay(writeOutput: CommandLineProgram.writeOutput) }
    let isDumb = terminal.environment["TERM"].map { $0 == "dumb" || $0.isEmpty } ?? true
    if terminal.outputIsTerminal, !isDumb, !options.isPlain, let screen = ScreenTerminal() {
      return ScreenDisplay(screen, usesColor: terminal.usesColor)
    }
    let page = WatchPage(
      columns: terminal.width, usesColor: terminal.usesColor,
      showsStatus: terminal.errorsAreTerminal && !isDumb)
    return PlainDisplay(page)
  }

  private static func outcome(_ session: WatchSession, _ terminal: Terminal) -> Outcome {
    guard let last = session.present, let report = session.report else {
      return ("", "", ExitStatus.incomplete.rawValue)
    }
    var redactor = session.redactor ?? Redactor()
    let problems = last.outcome.problems.map { "warning: \(redactor.redact($0))\n" }.joined()
    let status: ExitStatus = report.assessment.isBroken ? .found : .nothingFound
    let final = session.problem == nil ? status : .incomplete
    guard !session.options.showsObjects else { return ("", problems, final.rawValue) }
    // With the full report in a file, the terminal needs only the summary.
    var renderer = TerminalRenderer(
      columns: terminal.width, usesColor: terminal.usesColor,
      detail: session.options.report == nil ? .normal : .brief)
    let watched = session.options.choice.project.map { [$0] } ?? session.options.names
    renderer.fixCommand =
      FixInvocation(operands: watched.count == 1 ? watched : [], patterns: [])?.commandLine
    let page = WatchPage(
      columns: terminal.width, usesColor: terminal.usesColor, showsStatus: false)
    let text = "\n" + renderer.render(report) + page.history(session.history.reversed())
    return (text, problems, final.rawValue)
  }
}
