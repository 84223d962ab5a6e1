import Analysis
import Diagnosis
import Findings
import Live
import Monitoring
import ReportModel
import Rules
import Templates

/// `logtriage analyze`: from inputs to a report.
package struct AnalyzeCommand: Command {
  package static let redactsItself = true

  package static let syntax = CommandSyntax(
    "analyze", summary: "diagnose logs, bundles, API responses and compose files",
    operands: .paths("PATH", 0...Int.max),
    options: LineSelection.syntax + [
      OptionSyntax(
        "--context", .integer("N", 0...SurroundingLines.most),
        summary: "show N lines before and after each quoted log line")
    ] + ReportOptions.syntax + [
      OptionSyntax(
        "--output", short: "o", .file,
        summary: "write the report to FILE; the extension (.md, .json, .html, .sarif or .xml) "
          + "selects the format"),
      OptionSyntax(
        "--patterns", .folder, isRepeatable: true,
        summary: "add rules and causes; later folders override earlier ones"),
      OptionSyntax(
        "--baseline", .file,
        summary: "show what is new, gone or changed since a healthy run (see logtriage baseline)"),
      OptionSyntax(
        "--threads", .integer("N", 1...LogReading.maxThreads),
        summary: "number of threads that read logs (default: one per CPU); does not affect the "
          + "report"),
      OptionSyntax.exec,
      OptionSyntax(
        "--wait", .text("TIME"), impliedValue: "2m",
        summary: "wait until the running stack is well (status 0), has failed for good, or TIME is "
          + "over (status 1); default 2m"),
      OptionSyntax.ignore,
      OptionSyntax(
        "--explain", .text("NAME"),
        summary: "instead of the report, show which rules gave a service its state, or how the "
          + "probability of a cause was calculated"),
    ] + ClusterKeyOptions.syntax,
    discussion: [
      "PATH is a folder, a bundle, a log file, a compose file, a folder of saved API "
        + "responses, or - for a log on standard input. It can also be the name of a container, a "
        + "service or a compose project; logtriage then reads its logs, state and settings.",
      "Without PATH, logtriage reads piped input. If there is none, it analyses the compose "
        + "project in the current folder. You can omit the word analyze.",
      "--since, --until, --service and --grep filter log lines. They do not apply to the "
        + "compose file, container states or saved API responses. A filtered report says what was "
        + "left out and never calls the stack healthy. Times are in UTC. A duration such as 10m "
        + "counts back from the newest line in any log, or from now for running containers.",
    ],
    examples: [
      "docker logs -t db 2>&1 | logtriage analyze", "logtriage analyze shop-db-1",
      "logtriage analyze samples/async-replication-disabled",
      "logtriage analyze logs/ docker-compose.yaml --format json",
      "logtriage analyze logs/ --service db --since 10m --context 3",
    ],
    statuses: [
      .init(.nothingFound, "nothing found"), .init(.found, "something is broken or unexplained"),
      .init(.usage, "usage error"),
      .init(.incomplete, "an input was missing, unreadable or damaged"),
    ])

  private let paths: [String]
  private var ruleLocations: [String] = []
  private var options: ReportOptions
  private let output: String?
  private let patterns: [String]
  private let explained: String?
  private let baseline: String?
  private let threads: Int
  private var selection: LineSelection?
  private let linesAround: Int
  private let ignored: [String]
  /// In seconds; nil without `--wait`.
  private let timeout: Double?
  /// The logs of running containers that could not be read, one message each.
  private var lostLogs: [String] = []
  /// The logs of running containers that were read while they arrived, and by what.
  private var streamedLogs: [LogPart] = []
  private var loaded: TriageKnowledge?

  private init(_ words: CommandWords) throws(UsageError) {
    paths = words.operands
    options = ReportOptions(words)
    output = words["--output"]
    patterns = words.all("--patterns")
    explained = words["--explain"]
    baseline = words["--baseline"]
    threads = words["--threads"].flatMap(Int.init) ?? LogReading.processors
    selection = try LineSelection(words)
    linesAround = words["--context"].flatMap(Int.init) ?? 0
    ignored = words.all("--ignore")
    timeout = words["--wait"].flatMap(WaitTime.seconds)
    if words.has("--wait"), timeout == nil {
      throw UsageError("--wait needs a time such as 90s or 5m")
    }
    // `fix` has no filters, so it would diagnose something else.
    if selection == nil, ignored.isEmpty {
      options.fix = FixInvocation(operands: paths, patterns: patterns)
    }
  }

  package static func run(
    _ words: CommandWords, _ commandContext: CommandContext
  ) -> CommandLineProgram.Outcome {
    let terminal = commandContext.terminal
    var command: AnalyzeCommand
    let keys: ClusterKeyOptions
    do throws(UsageError) {
      keys = try ClusterKeyOptions(words, commandContext)
      command = try AnalyzeCommand(words)
    } catch {
      return refusal("\(error)")
    }
    do throws(AnalyzeInput.Missing) {
      let input = try AnalyzeInput.of(command.paths, terminal)
      command.ruleLocations = input.ruleLocations(operands: command.paths)
      switch input {
      case .paths where command.timeout != nil:
        return refusal(
          "--wait needs a running stack: run it beside a compose file, or name a project")
      case .paths(let paths): return command.run(paths, terminal)
      case .running(var stack, let file):
        stack.allowsExec = words.has("--exec")
        return command.waitAndRun(
          stack.using(key: keys.key, usesContainerKeys: keys.usesContainerKeys), orElse: file,
          terminal)
      }
    } catch {
      return refusal(error.reason)
    }
  }

  // MARK: Running

  private func waitAndRun(
    _ stack: RunningStack, orElse composeFile: String?, _ terminal: Terminal
  ) -> CommandLineProgram.Outcome {
    guard let timeout,
      var knowledge = try? TriageKnowledge(
        terminal.environment, adding: patterns, inputs: ruleLocations)
    else { return run(stack, orElse: composeFile, terminal) }
    knowledge.ignored = ignored
    var wait = StackWait(timeout: timeout)
    let result = wait.run(stack, knowledge, terminal.environment)
    var outcome = run(stack, orElse: composeFile, terminal)
    if result == .timedOut {
      outcome.errors += "error: the stack was not well after \(Int(timeout)) s\n"
    }
    if result != .well { outcome.status = max(outcome.status, ExitStatus.found.rawValue) }
    return outcome
  }

  private func run(
    _ stack: RunningStack, orElse composeFile: String?, _ terminal: Terminal
  ) -> CommandLineProgram.Outcome {
    let isSeen = terminal.errorsAreTerminal
    let clear = "\r\u{1b}[2K"
    let loaded =
      selection == nil && baseline == nil
      ? try? TriageKnowledge(terminal.environment, adding: patterns, inputs: ruleLocations) : nil
    do {
      return try stack.withBundle(
        analysingBy: loaded?.index,
        progress: { if isSeen { CommandLineProgram.writeError("\(clear)\($0)") } },
        { path, problems, streamed in
          if isSeen { CommandLineProgram.writeError(clear) }
          var command = self
          (command.loaded, command.streamedLogs) = (loaded, streamed)
          command.options.fix?.isRunningStack = true
          // For a running stack, relative times count from now.
          command.selection?.now = Timestamp(rfc3339: Clock.now(terminal.environment))
          command.lostLogs = problems.filter { $0.hasPrefix("logs/") }
          var outcome = command.run([path], terminal)
          outcome.errors += problems.map { "warning: \($0)\n" }.joined()
          return outcome
        })
    } catch {
      guard let composeFile else {
        return ("", "error: \(error.reason)\n", ExitStatus.incomplete.rawValue)
      }
      var outcome = run([composeFile], terminal)
      outcome.errors += "warning: only \(composeFile) was read: \(error.reason)\n"
      outcome.status = ExitStatus.incomplete.rawValue
      return outcome
    }
  }

  private func run(_ paths: [String], _ terminal: Terminal) -> CommandLineProgram.Outcome {
    var options = options
    if paths.contains("-") { options.fix = nil }
    if paths.contains("-"), terminal.inputIsTerminal {
      CommandLineProgram.writeError("reading from standard input; press Ctrl-D to finish\n")
    }
    var knowledge: TriageKnowledge
    do throws(PatternSources.Missing) {
      knowledge =
        if let loaded { loaded } else {
          try TriageKnowledge(terminal.environment, adding: patterns, inputs: ruleLocations)
        }
    } catch {
      return ("", "error: \(error.message)\n", ExitStatus.usage.rawValue)
    }
    knowledge.ignored = ignored
    var good: TemplateBaseline?
    do throws(BaselineFile.Unreadable) {
      good = try baseline.map { path throws(BaselineFile.Unreadable) in
        try BaselineFile.read(path)
      }
    } catch {
      return ("", "error: \(error.reason)\n", ExitStatus.usage.rawValue)
    }
    var analysis = AnalysisOptions()
    (analysis.explained, analysis.baseline, analysis.threads) = (explained, good, threads)
    (analysis.selection, analysis.linesAround) = (selection, linesAround)
    analysis.streamedLogs = streamedLogs
    let result = knowledge.analyze(paths, analysis, terminal: terminal)
    switch result {
    case .failure(let nothing): return nothing.outcome
    case .success(var reading):
      reading.outcome.report.markIncomplete(by: lostLogs)
      let delivery = ReportDelivery(
        options: options, output: output, explained: explained, paths: paths)
      var outcome = delivery.outcome(reading, knowledge, terminal)
      if paths == ["-"], !reading.outcome.report.assessment.isFaultSeen {
        outcome.errors +=
          "note: most errors are missing without 2>&1; use: docker logs NAME 2>&1 | logtriage\n"
      }
      return outcome
    }
  }
}
