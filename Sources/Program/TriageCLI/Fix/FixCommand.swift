import Diagnosis
import Collecting
import Findings
import Fixing
import Redaction

/// `logtriage fix`: prints the repair as a script, applies it, or takes its edits back.
struct FixCommand: Command {
  static let redactsItself = true

  static let syntax = CommandSyntax(
    "fix", operands: .paths("INPUT", 0...Int.max), options: optionSyntax)

  private static let optionSyntax: [OptionSyntax] =
    [
      OptionSyntax(
        name: "--apply",
        summary: "edit the files, recreate or restart the affected services, and verify the result"),
      OptionSyntax(
        name: "--patch", value: .file,
        summary:
          "with --apply: try this diff, or the edits in a chat's answer; - is standard input"),
      OptionSyntax(name: "--yes", summary: "apply corrections without asking for confirmation"),
      OptionSyntax(
        name: "--revert", summary: "with --yes, or for the script: also revert changes of your own"),
      OptionSyntax(
        name: "--repair-cluster",
        summary: "with --yes: agree to stop several Weaviate nodes, or move data"),
      OptionSyntax(
        name: "--with-other-changes",
        summary: "also deploy other pending changes to the service"),
      OptionSyntax(
        name: "--discard-unsaved",
        summary: "continue even if the service loses data outside of volumes"),
      OptionSyntax(
        name: "--no-backup", summary: "repair although some data cannot be copied first"),
      OptionSyntax(name: "--undo", summary: "restore the files that the last repair edited"),
      OptionSyntax(
        name: "--timeout", value: .seconds(1...3600),
        summary:
          "how long to wait for the result (default: 60, and up to 300 while a service starts)"),
      .exec,
      .noRemember,
      .noWait,
      OptionSyntax(name: "--no-redact", summary: "print passwords and keys in diffs and commands"),
      .patterns,
      .ignore,
    ] + AskOptions.syntax + [briefingBudget] + OptionGroup.project

  private static let briefingBudget = OptionSyntax(
    name: "--budget", value: .integer("BYTES", 2000...Int.max),
    summary: "maximum size of the prompt for --ask (default \(Briefing.defaultBudget))")

  static func run(_ words: CommandWords, _ commandContext: CommandContext) throws -> Outcome {
    let terminal = commandContext.terminal
    if let option = ["--patch", "--ask"].first(where: words.has), !words.has("--apply") {
      return usageError("\(option) needs --apply, which shows the diff and asks before any change")
    }
    if words.has("--undo") {
      guard !words.has("--apply"), words.operands.count <= 1 else {
        return usageError("--undo takes at most one folder or project, and no --apply")
      }
      do {
        let project = ProjectChoice(from: ".", options: .init(words), terminal.environment)
        let lines = try FixJournal(terminal.environment)
          .undo(words.operands.first ?? words["--project-name"] ?? project?.folder ?? ".") {
            words.has("--yes") || !commandContext.canAsk || FixSession.confirms("Undo \($0)?")
          }
        return (SanitizedText.lines(lines.map { $0 + "\n" }.joined()), "", 0)
      } catch {
        return ExitStatus.found.error(error.reason)
      }
    }
    guard words.has("--apply") || !words.has("--yes") else {
      return usageError("--yes needs --apply")
    }
    let source = try FixSource(words, terminal)
    let session = FixSession(source, commandContext)
    try session.chooseProposer(words)
    let diagnosis = try source.firstDiagnosis()
    guard !commandContext.isInterrupted() else {
      return session.concludeInterruption(of: diagnosis, isScript: !words.has("--apply"))
    }
    guard words.has("--apply") else {
      let isKnown = !diagnosis.shown.remedies.isEmpty || !diagnosis.isBroken
      let status: ExitStatus = isKnown ? .nothingFound : .found
      return (
        FixScript(diagnosis, fixCommand: source.commandLine).text, diagnosis.problems.warningLines,
        (diagnosis.problems.isEmpty ? status : .incomplete).rawValue
      )
    }
    return session.conclude(
      try session.apply(diagnosis, timeout: words["--timeout"].flatMap(Double.init)))
  }
}

extension FixFailure.Kind {
  var status: ExitStatus {
    switch self {
    case .unavailable: .incomplete
    case .usage: .usage
    case .notApplied: .found
    }
  }
}
