import Basics
import Collecting
import Findings
import Fixing

/// `logtriage memory`: lists and deletes what the state folder holds.
enum MemoryCommand: Command {
  static let syntax = CommandSyntax(
    "memory", operands: .paths("PROJECT", 0...1), options: optionSyntax)

  private static let optionSyntax: [OptionSyntax] = [
    OptionSyntax(
      name: "--forget", summary: "delete what was saved; asks before it deletes a backup"),
    OptionSyntax(
      name: "--delete-backups",
      summary: "with --forget: also delete snapshots, dumps and rescued files without asking"),
  ]

  static func run(_ words: CommandWords, _ commandContext: CommandContext) -> Outcome {
    guard words.has("--forget") || !words.has("--delete-backups") else {
      return usageError("--delete-backups needs --forget")
    }
    let (environment, wanted) = (commandContext.environment, words.operands.first)
    let all = StateFolder.items(environment, repairs: FixJournal(environment).items)
    var lines: [String] = []
    for item in wanted.map({ items(of: $0, among: all) }) ?? all {
      if !words.has("--forget") {
        lines += [item.title] + item.details.map { "  " + $0 }
      } else if case .kept(let end) = item.retention {
        lines.append("kept \(item.title), until \(end)")
      } else if case .onlyCopy = item.retention, !words.has("--delete-backups"),
        !(commandContext.canAsk && confirmsDeletion(of: item))
      {
        let wayOn = commandContext.canAsk ? "" : "; --delete-backups deletes such copies too"
        lines.append("kept " + item.title + wayOn)
      } else if let path = item.delete() {
        return ExitStatus.incomplete.error("\(path) cannot be deleted; check its owner")
      } else {
        lines.append("forgot " + item.title)
      }
    }
    if lines.isEmpty { lines = ["Nothing is remembered\(wanted.map { " of " + $0 } ?? "")."] }
    let shared = all.filter(\.owners.isEmpty)
    if wanted != nil, !shared.isEmpty {
      lines += ["Kept for all projects together:"] + shared.map { "  " + $0.title }
    }
    return (SanitizedText.lines(lines.map { $0 + "\n" }.joined()), "", 0)
  }

  private static func confirmsDeletion(of item: StateItem) -> Bool {
    let lines = ["There may be no other copy of \(item.title):"] + item.details.map { "  " + $0 }
    return FixSession.confirms(lines.joined(separator: "\n") + "\nDelete this copy?")
  }

  /// The items of a name or folder, and those that know only the other of the two.
  private static func items(of project: String, among all: [StateItem]) -> [StateItem] {
    let wanted: Set<String> = [project, FolderProject.resolved(project)]
    let owners = Set(all.map(\.owners).filter { !$0.isDisjoint(with: wanted) }.joined())
    return all.filter { !$0.owners.isEmpty && $0.owners.isSubset(of: owners) }
  }
}
