import Analysis
import Intake
import Rendering
import ReportModel

/// `logtriage compare BEFORE AFTER`: whether the fix helped.
struct CompareCommand: Command {
  static let redactsItself = true

  static let syntax = CommandSyntax(
    "compare", operands: .paths("BEFORE AFTER", 2...2), wanted: "two bundles, folders or logs",
    options: optionSyntax)

  private static let optionSyntax: [OptionSyntax] = [
    OptionSyntax(
      name: "--format", value: .choice("FORMAT", ["terminal", "markdown", "json"]),
      summary: "output format (default terminal)"),
    OptionSyntax(
      name: "--output", short: "o", value: .file, summary: "write the comparison to FILE"),
    .patterns,
    .brief,
    .verbose,
    .reportWidth,
    .unredactedReport,
    .redactAddresses,
    .redactionMap,
  ]

  static func run(_ words: CommandWords, _ commandContext: CommandContext) throws -> Outcome {
    let inputs = try words.sources.map { source -> Input in
      let name = source.name
      let knowledge = try TriageKnowledge(
        commandContext.environment, adding: words.all("--patterns"),
        inputs: words.ruleLocations[name].map(RuleLocations.running) ?? [name])
      return (name, knowledge, try knowledge.analyze([source], terminal: commandContext.terminal))
    }
    return outcome(words, inputs, commandContext.terminal)
  }

  /// One side of the comparison, analysed with the same rules as by `analyze`.
  private typealias Input = (name: String, knowledge: TriageKnowledge, reading: BundleReading)

  private static func outcome(
    _ words: CommandWords, _ inputs: [Input], _ terminal: Terminal
  ) -> Outcome {
    let readings = inputs.map(\.reading)
    let options = ReportOptions(words)
    var redaction = options.redaction
    for reading in readings { redaction.learn(from: reading) }
    let runs = inputs.map { name, _, reading in
      var run = ComparedRun(
        name: name, report: reading.outcome.report, logs: reading.outcome.logs,
        composeSettings: reading.outcome.composeSettings,
        runningSettings: reading.outcome.runningSettings, kinds: reading.outcome.kinds)
      for (file, bytes) in reading.intake.projectTexts
      where [.mounted, .inMountedFolder].contains(file.role) && !file.isSecret {
        run.files[file.name] = String(decoding: bytes, as: UTF8.self)
      }
      return redaction.redacted(run)
    }
    let comparison = ReportComparison(before: runs[0], after: runs[1])
    var status = readings.contains { $0.status == .incomplete } ? .incomplete : readings[1].status
    var messages = inputs[0].knowledge.problems
    messages += inputs[1].knowledge.problems.filter { !messages.contains($0) }
    for (name, _, reading) in inputs {
      messages += (reading.outcome.problems + reading.outcome.notices).map { "\(name): \($0)" }
    }
    messages = redaction.redacted(lines: messages) + redaction.warnings
    if let problem = redaction.writeMap() {
      messages.append(problem)
      status = .incomplete
    }
    let text = text(comparison, options, terminal, isFile: words.has("--output"))
    let notes = inputs.flatMap { name, _, reading in
      reading.outcome.projectFolders.map { "note: \(name): the rules in \($0) were used\n" }
    }
    let errors = messages.warningLines + notes.joined()
    return OutputFile.deliver(text, errors: errors, status, to: words["--output"])
  }

  private static func text(
    _ comparison: ReportComparison, _ options: ReportOptions, _ terminal: Terminal, isFile: Bool
  ) -> String {
    switch options.format {
    case .markdown:
      ComparisonPage(comparison, detail: .verbose).document
        .markdown(budget: MarkdownRenderer.defaultBudget)
    case .json: ComparisonJSON().render(comparison)
    default:
      ComparisonPage(comparison, detail: options.detail).document.text(
        columns: options.width ?? terminal.width, usesColor: !isFile && terminal.usesColor)
    }
  }
}
