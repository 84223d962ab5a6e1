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
    "watch", operands: .words("CONTAINER", 0...200), options: optionSyntax)

  private static let optionSyntax: [OptionSyntax] =
    OptionGroup.project + [
      OptionSyntax(
        name: "--label", value: .text("KEY=VALUE"), summary: "only containers with this label",
        isRepeatable: true),
      OptionSyntax(
        name: "--compose", value: .file,
        summary: "the compose file (default: the path in the container labels)", isRepeatable: true),
      OptionSyntax(
        name: "--tail", value: .text("LINES"),
        summary: "number of earlier log lines to read, or all (default 20000)"),
      OptionSyntax(
        name: "--since", value: .text("TIME"),
        summary: "read log lines since TIME (as in docker logs --since)"),
      OptionSyntax(
        name: "--for", value: .text("TIME"), summary: "stop after a duration such as 90s, 10m or 2h"
      ),
      OptionSyntax(name: "--until", value: .text("TIME"), summary: "stop at this time (RFC 3339)"),
      OptionSyntax(
        name: "--exit-on", value: .choice("CONFIDENCE", ["possible", "likely", "confirmed"]),
        summary: "stop when a cause reaches this confidence"),
      OptionSyntax(
        name: "--report", short: "o", value: .file,
        summary: "write the report to FILE on exit and on SIGUSR1; the extension (.md, .html "
          + "or .json) selects the format"),
      OptionSyntax(name: "--output", value: .file, summary: "the same as --report"),
      OptionSyntax(
        name: "--format", value: .choice("FORM", ["terminal", "jsonl"]),
        summary: "output format (jsonl prints one JSON line per finding, diagnosis and state)"),
      OptionSyntax(name: "--plain", summary: "print lines instead of the interactive screen"),
      OptionSyntax(
        name: "--on-finding", value: .text("COMMAND"),
        summary: "run a program for each finding, with the finding as JSON on standard input"),
      OptionSyntax(
        name: "--notify", value: .text("COMMAND"),
        summary: "run a program when an incident is confirmed, changes its cause or ends, "
          + "with a short message on standard input"),
      OptionSyntax(
        name: "--notify-test", summary: "send one message through --notify now, and exit"),
      OptionSyntax(
        name: "--settle", value: .text("TIME"),
        summary: "how long a fault must last before --notify reports it (default 30s)"),
      OptionSyntax(name: "--verbose", summary: "also show informational findings"),
      OptionSyntax(name: "--no-api", summary: "do not query Weaviate nodes"),
      OptionSyntax(
        name: "--patterns", value: .folder, summary: "add signatures and causes", isRepeatable: true
      ),
      .ignore,
      OptionSyntax(name: "--no-redact", summary: "do not hide passwords and keys"),
      .keyFile,
      .noContainerKey,
      .noRemember,
    ]

  static func run(_ words: CommandWords, _ commandContext: CommandContext) throws -> Outcome {
    let environment = commandContext.environment
    let options = try WatchOptions(words, environment)
    if words.has("--notify-test"), let line = options.notifyCommand {
      let command = NotifyCommand(line, environment: environment)
      return command.sendTest(project: options.choice.project).map(ExitStatus.incomplete.error)
        ?? ("The test message was delivered.\n", "", 0)
    }
    var knowledge = try TriageKnowledge(
      environment, adding: words.all("--patterns"), inputs: .running(options.composeFiles))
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
