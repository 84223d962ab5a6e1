import Basics
import Collecting
import Findings

/// `logtriage memory`: lists and forgets the good states.
enum MemoryCommand: Command {
  static let syntax = CommandSyntax(
    "memory", operands: .paths("PROJECT", 0...1), options: optionSyntax)

  private static let optionSyntax: [OptionSyntax] = [
    OptionSyntax(name: "--forget", summary: "delete them, with the copies of their files")
  ]

  static func run(_ words: CommandWords, _ commandContext: CommandContext) -> Outcome {
    let (store, wanted) = (MemoryStore(commandContext.environment), words.operands.first)
    let entries = (store?.entries ?? []).filter { entry in
      wanted == nil || entry.project?.name == wanted
        || entry.project?.folder == wanted.map(FolderProject.resolved)
    }
    var lines: [String] = []
    for entry in entries {
      let title = entry.project.map { "\($0.name) in \($0.folder)" } ?? "\(entry.path) (unreadable)"
      if words.has("--forget") {
        guard store?.forget(entry) == true else { return undeletable(entry.path) }
        lines.append("forgot " + title)
        continue
      }
      lines.append(title)
      lines += entry.services.map { name, states, seen, isProven in
        "  \(name): \(states.counting("state")); \(isProven ? "at work" : "without a fault") at "
          + "\(Phrase.clock(seen)) UTC"
      }
    }
    if words.has("--forget") {
      let projects = wanted.map { [$0] + entries.compactMap(\.project?.name) }
      let files = EventHistory.forget(projects: projects, commandContext.environment)
      if let left = files.first(where: { !$0.isGone }) { return undeletable(left.path) }
      if !files.isEmpty {
        lines.append("forgot the earlier runs of " + files.count.counting("container"))
      }
    }
    if lines.isEmpty { lines = ["Nothing is remembered\(wanted.map { " of " + $0 } ?? "")."] }
    return (SanitizedText.lines(lines.map { $0 + "\n" }.joined()), "", 0)
  }

  private static func undeletable(_ path: String) -> Outcome {
    ExitStatus.incomplete.error("\(path) cannot be deleted; check its owner")
  }
}
