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

  static let syntax = CommandSyntax(
    "watch", summary: "follow containers and report problems as they happen",
    operands: .words("CONTAINER", 0...200),
    options: ProjectChoice.Options.syntax + WatchOptions.syntax + ClusterKeyOptions.syntax + [
      .noRemember
    ],
    discussion: [
      "Follows Docker events and the logs of all containers, or only of the containers or "
        + "compose services that you name. -p, -f, --env-file and --profile select one project, as "
        + "in docker compose. Containers created or started later are added automatically.",
      "A finding appears within a second of its log line. The diagnosis describes the current "
        + "state and is shown whenever it changes. On exit, watch prints the full diagnosis, or "
        + "writes it to the --report file.",
      "On a terminal, watch shows a screen with one line per service, the diagnosis and the "
        + "newest findings. Up and Down select a service, Enter shows its log lines, Esc goes "
        + "back, r writes the report, ? lists the keys and q quits. With --plain, or if the output is not a "
        + "terminal, it prints lines instead.",
      "--on-finding runs a program for each finding, without a shell. Any words after the "
        + "program name are passed as arguments. The limits are 4 runs at once, 10 seconds per "
        + "run and 60 runs per minute.",
      "--notify runs a program without a shell; quotes keep the words of an argument together. A "
        + "crash loop sends one message, and a deployment sends none. A delivery that fails or takes "
        + "more than 30 seconds is tried again.",
      "To read standard input, use: docker compose up | logtriage watch -",
      "watch sends only read-only commands to the engine.",
    ],
    examples: [
      "logtriage watch", "logtriage watch --project shop --report shop.html",
      "logtriage watch -f dev.yaml --env-file dev.env",
      "logtriage watch api --for 10m --exit-on likely",
      "logtriage watch --format jsonl --on-finding ./notify",
      "logtriage watch --notify 'curl -fsS --data-binary @- https://ntfy.sh/TOPIC'",
    ],
    statuses: [
      .init(.nothingFound, "nothing is broken at the end"),
      .init(.found, "something is broken or unexplained"),
      .init(.usage, "usage error"),
      .init(
        .incomplete,
        "the engine does not answer, the name was not found, the report cannot be written, or "
          + "--notify-test failed"),
    ])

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
        ? SilentDisplay() : display(options, commandContext.terminal),
      redactor: words.has("--no-redact") ? nil : Redactor())
    session.addFullAnalyses(knowledge)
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
    guard let last = session.present else { return ("", "", ExitStatus.incomplete.rawValue) }
    var report = last.outcome.report
    var redactor = session.redactor ?? Redactor()
    if session.redactor != nil {
      redactor.keep(report.meaningfulNames)
      report = report.redacted(by: &redactor)
    }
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
