import Diagnosis
import Collecting
import Findings
import Fixing
import Redaction
import ReportModel

/// `logtriage fix`: prints the repair as a script, applies it, or takes its edits back.
struct FixCommand: Command {
  static let redactsItself = true

  static let syntax = CommandSyntax(
    "fix", summary: "print the repair as a script, or apply it and check it",
    operands: .paths("INPUT", 0...Int.max),
    options: [
      OptionSyntax(
        "--apply", summary: "edit the files, recreate or restart what must be, and check the result"
      ),
      OptionSyntax("--yes", summary: "correct mistakes without asking"),
      OptionSyntax(
        "--revert", summary: "with --yes, or for the script: also revert changes of your own"),
      OptionSyntax(
        "--repair-cluster",
        summary: "with --yes: agree to stop a Weaviate cluster and move its data"),
      OptionSyntax(
        "--with-other-changes",
        summary: "go on although a new container gets other edits or another image too"),
      OptionSyntax(
        "--discard-unsaved", summary: "go on although the service loses data outside of volumes"),
      OptionSyntax("--undo", summary: "restore the files that the last repair edited"),
      OptionSyntax(
        "--timeout", .seconds(1...3600),
        summary:
          "how long to wait for the result (default: 60, and up to 300 while a service starts)"),
      OptionSyntax.exec, OptionSyntax.noRemember,
      OptionSyntax("--no-redact", summary: "print passwords and keys in diffs and commands"),
      OptionSyntax.patterns, OptionSyntax.ignore,
    ] + ProjectChoice.Options.syntax,
    discussion: [
      "INPUT is what analyze takes; without it, the compose project in the current folder. Without "
        + "--apply nothing is changed.",
      "--apply needs a running compose project whose files are on this machine. It applies only "
        + "confirmed and likely causes, one at a time. It stops where a new container would also get "
        + "other changes, or would lose data, and says how to continue. It rolls back an edit "
        + "that has not helped, and also after Ctrl-C, SIGTERM or a closed terminal.",
      "--yes only corrects how a server is reached, a misspelling or broken syntax, or raises a "
        + "limit. To remove or restore a setting, answer the question or add --revert. Another "
        + "server, database or user, a job that runs again, the restart of a running database and a "
        + "new owner of files always need your answer. So does any change to a service that does "
        + "not fail.",
    ],
    examples: [
      "logtriage fix samples/postgres-wrong-password", "logtriage fix --apply",
      "logtriage fix --undo",
    ],
    statuses: [
      .init(.nothingFound, "the script was printed, the stack is repaired, or nothing is broken"),
      .init(.found, "no repair is known or was applied, or the stack is still broken"),
      .init(.usage, "usage error"),
      .init(.incomplete, "an input cannot be read, or the repair has not shown itself yet"),
    ])

  static func run(_ words: CommandWords, _ commandContext: CommandContext) throws -> Outcome {
    let terminal = commandContext.terminal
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
    let diagnosis = try source.diagnose(isReviewed: true)
    guard words.has("--apply") else {
      let isKnown = !diagnosis.shown.remedies.isEmpty || !diagnosis.isBroken
      let status: ExitStatus = isKnown ? .nothingFound : .found
      return (
        FixScript(diagnosis, fixCommand: source.commandLine).text, diagnosis.problems.warningLines,
        (diagnosis.problems.isEmpty ? status : .incomplete).rawValue
      )
    }
    let session = FixSession(source, commandContext)
    return session.conclude(
      try session.apply(diagnosis, timeout: words["--timeout"].flatMap(Double.init)))
  }
}

extension FixFailure {
  var status: ExitStatus { kind.status }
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
