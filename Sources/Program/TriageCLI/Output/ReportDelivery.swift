import Essentials
import Analysis
import Findings
import Intake
import Platform
import Rendering
import ReportModel

/// Redacts, renders and writes a report.
struct ReportDelivery {
  let options: ReportOptions
  /// The file for the report; standard output without one.
  let output: String?
  /// The cause whose score breakdown is printed instead of the report.
  var explained: String?
  /// The files and folders that the user named.
  var paths: [String] = []

  func outcome(
    _ reading: BundleReading, _ knowledge: TriageKnowledge, _ terminal: Terminal
  ) -> CommandLineProgram.Outcome {
    var status = reading.status
    var messages = knowledge.problems + reading.outcome.problems + reading.outcome.notices
    var redaction = options.redaction
    if output == nil, options.format == .terminal, terminal.outputIsTerminal {
      redaction.keepHomeFolders()
    }
    redaction.learn(from: reading)
    var options = options
    // The briefing knows further secrets, which the report may repeat.
    if options.format == .prompt {
      let room = PromptRenderer(budget: options.budget).roomForExcerpts(
        beside: reading.outcome.report)
      options.briefing = redaction.redacted(reading.modelBriefing(budget: room))
    }
    var report = redaction.redacted(reading.outcome.report)
    if options.isTicketWithExcerpts(reading) {
      options.briefing = redaction.redacted(reading.briefing())
    }
    if options.format == .html {
      options.outageLines = redaction.addingLines(
        to: HTMLRenderer.outages(of: report), from: reading)
    }
    let explanation = redaction.redacted(lines: reading.outcome.explanation)
    messages = redaction.redacted(lines: messages) + redaction.warnings
    if !options.isReproducible { report.madeAt = Clock.now(terminal.environment) }
    // Formats that list only problems cannot show the selection.
    if [.sarif, .junit, .github].contains(options.format), let selection = report.selection {
      messages.append(selection.sentence)
    }
    if let problem = redaction.writeMap() {
      messages.append(problem)
      status = .incomplete
    }
    // A file is passed on, and the paths in the command line are not redacted.
    if output != nil { (options.fix, options.source) = (nil, nil) }
    options.links = links(report)
    let text =
      explained == nil
      ? withClosingLine(options.text(report, terminal, isFile: output != nil), terminal)
      : explanation.map { $0 + "\n" }.joined()
    var outcome = OutputFile.deliver(
      text, errors: messages.warningLines, status, to: output,
      defusing: options.format == .github ? .exceptAnnotations : .all)
    // A device such as /dev/stdout has shown the report itself.
    if let output, outcome.output.isEmpty, outcome.status == status.rawValue, explained == nil,
      !output.hasPrefix("/dev/"), FileSystem.kind(of: output) == .file
    {
      let brief = TerminalRenderer(
        columns: terminal.width, usesColor: terminal.usesColor, detail: .brief)
      outcome.output = brief.render(report) + "report: \(SanitizedText.line(output))\n"
    }
    return outcome
  }

  /// The `file:` URL of each input that is a file below a named folder, or was named itself.
  private func links(_ report: TriageReport) -> [String: String] {
    let pairs = report.inputs.filter(\.used).prefix(200).compactMap { input in
      let candidates =
        paths.map { "\($0)/\(input.path)" }
        + paths.filter { $0 == input.path || $0.hasSuffix("/" + input.path) }
      return candidates.first { FileManager.default.fileExists(atPath: $0) }
        .map { (input.path, URL(filePath: $0).absoluteURL.absoluteString) }
    }
    return Dictionary(pairs, uniquingKeysWith: { first, _ in first })
  }

  /// Repeats the verdict at the end of a report that is taller than the window.
  private func withClosingLine(_ text: String, _ terminal: Terminal) -> String {
    guard output == nil, options.format == .terminal, terminal.outputIsTerminal,
      let rows = terminal.rows
    else { return text }
    let lines = text.split(separator: "\n", omittingEmptySubsequences: false)
    guard lines.count >= rows else { return text }
    let verdict = lines.prefix(1) + lines.dropFirst().prefix { $0.hasPrefix(" ") }
    return text + "\n" + verdict.joined(separator: "\n") + "\n"
  }
}
