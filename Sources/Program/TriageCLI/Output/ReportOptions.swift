import Analysis
import Basics
import Findings
import Rendering
import ReportModel

/// How a report is written: the options that every command with a report has.
struct ReportOptions: Sendable {
  enum Format: String, CaseIterable, Sendable {
    case terminal, markdown, json, html, sarif, junit, github, prompt
  }

  var format = Format.terminal
  var budget = MarkdownRenderer.defaultBudget
  var detail = TerminalRenderer.Detail.normal
  var width: Int?
  var redacts = true
  var redactionMap: String?
  var hidesAddresses = false
  var isReproducible = false
  /// How `logtriage fix` reads the same input; nil where it cannot.
  var fix: FixInvocation?
  /// How `logtriage view` reads the same input; nil where it cannot.
  var source: [String]?
  /// The URL of each input that the terminal can open.
  var links: [String: String] = [:]
  /// What an HTML report shows around each outage.
  var outageLines: [OutageLines]?
  /// The redacted excerpts of a ticket or a prompt.
  var briefing: Briefing?

  init(_ words: CommandWords) {
    format = words["--format"].flatMap(Format.init) ?? .terminal
    if format == .prompt { budget = Briefing.defaultBudget }
    budget = words["--budget"].flatMap(Int.init) ?? budget
    for option in words.options {
      if option.name == "--brief" { detail = .brief }
      if option.name == "--verbose" { detail = .verbose }
    }
    width = words["--width"].flatMap(Int.init)
    redacts = !words.has("--no-redact")
    // Only the user's own screen and programs get the addresses of other people.
    let isFile = words["--output"].map { path in path != "-" } ?? false
    hidesAddresses =
      words.has("--redact-addresses") || isFile || ![.terminal, .json].contains(format)
    redactionMap = words["--redaction-map"]
    isReproducible = words.has("--reproducible")
  }

  /// A ticket has excerpts only for errors in a known project.
  func isTicketWithExcerpts(_ reading: BundleReading) -> Bool {
    [.markdown, .html].contains(format) && reading.hasProjectFiles
      && reading.outcome.report.hasErrors
  }

  var redaction: OutputRedaction {
    OutputRedaction(isOn: redacts, hidesAddresses: hidesAddresses, mapFile: redactionMap)
  }

  /// The report as text; `isFile` when it goes to a file and not to the terminal.
  func text(_ report: TriageReport, _ terminal: Terminal, isFile: Bool) -> String {
    switch format {
    case .terminal:
      var renderer = TerminalRenderer(
        columns: width ?? terminal.width, usesColor: !isFile && terminal.usesColor, detail: detail)
      renderer.links = links
      renderer.writesLinks = terminal.outputIsTerminal
      renderer.fixCommand = fix?.commandLine
      renderer.source = source
      renderer.canAskModel = true
      renderer.canApply = fix?.isRunningStack ?? false
      return renderer.render(report)
    case .markdown:
      return MarkdownRenderer(budget: budget, isVerbose: detail == .verbose).render(
        report, briefing)
    case .prompt: return PromptRenderer(budget: budget).render(report, briefing ?? Briefing())
    case .json: return JSONRenderer().render(report)
    case .html: return HTMLRenderer().render(report, lines: outageLines, briefing)
    case .sarif: return SARIFRenderer().render(report)
    case .junit: return JUnitRenderer().render(report)
    case .github: return AnnotationRenderer().render(report)
    }
  }
}
