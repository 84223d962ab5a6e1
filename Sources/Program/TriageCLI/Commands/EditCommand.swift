import Essentials
import Basics
import Fixing
import Platform

/// `logtriage edit`: makes the edits of a script of `fix` that no diff can carry.
enum EditCommand: Command {
  static let redactsItself = true

  static let syntax = CommandSyntax(
    "edit", summary: "make the edits that a script of logtriage fix lists",
    operands: .none, options: [],
    discussion: [
      "The script of logtriage fix calls it for a running stack, where a line holds a secret, or "
        + "where a file has Windows line ends."
        + " It reads the edits from standard input: @ FILE:LINE, and below it lines marked as in "
        + "a diff. {{*}} matches any text; {{1}} matches it too, and writes it into a new line. "
        + "@ FILE:LF gives a file Unix line ends.",
      "It changes all files or none, and only below the current folder. They keep their line ends, "
        + "owner and mode. logtriage fix --undo restores them.",
      "Lines that begin with = are the plan of a script. It checks them against the running stack, "
        + "and stops or asks where logtriage fix --apply would.",
    ],
    examples: ["logtriage edit < edits.txt"],
    statuses: [
      .init(.nothingFound, "the files have the edits"),
      .init(.found, "an edit does not fit; nothing was changed"), .init(.usage, "usage error"),
      .init(.incomplete, "a file cannot be read or written"),
    ])

  static func run(_ words: CommandWords, _ commandContext: CommandContext) throws -> Outcome {
    let input = try commandContext.terminal.inputIsTerminal ? [] : commandContext.readFile("-")
    let folder = FileManager.default.currentDirectoryPath
    if let plan = ScriptPlan(parsing: input) {
      return (try ScriptGuard.check(plan, in: folder, commandContext), "", 0)
    }
    let list = try EditList(parsing: input)
    guard !list.paths.isEmpty else { return usageError("standard input has no edits") }
    var before: [String: [UInt8]] = [:]
    for name in list.paths {
      guard !name.hasPrefix("/"), let path = FileSystem.resolved(name), path.isWithin(folder),
        FileSystem.kind(of: path) == .file
      else {
        throw FixFailure(
          reason: "\(name) is no file below this folder; run this in the folder of the compose file"
        )
      }
      before[name] = try commandContext.readFile(path)
    }
    let after = try list.applied(to: before)
    let files = list.paths.filter { before[$0] != after[$0] }.map {
      FixJournal.Entry.File(
        path: "\(folder)/\($0)", before: before[$0] ?? [], after: after[$0] ?? [])
    }
    guard !files.isEmpty else { return ("the edits are there already\n", "", 0) }
    try FixJournal(commandContext.environment).edit(files, in: folder)
    return ("edited \(files.count.counting("file"))\n", "", 0)
  }
}
