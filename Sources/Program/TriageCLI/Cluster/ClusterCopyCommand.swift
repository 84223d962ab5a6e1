import Platform
import Weaviate
import WeaviateCopy
import WeaviateTriage

/// `logtriage cluster copy`: copies what some nodes hold into a cluster, and compares both sides.
enum ClusterCopyCommand: Command {
  static let syntax = CommandSyntax(
    "cluster", "copy", refused: ClusterArguments.refused, options: optionSyntax)

  private static let optionSyntax: [OptionSyntax] = [
    OptionSyntax(
      name: "--from", value: .text("URL"),
      summary:
        "a source node, as http://HOST:PORT; of several, the newest version of an object wins",
      isRepeatable: true),
    OptionSyntax(
      name: "--to", value: .text("URL"),
      summary: "a node of the target cluster; data is sent to the first one, and replicas are"
        + " compared through all of them", isRepeatable: true),
    OptionSyntax(
      name: "--collection", value: .text("NAME"), summary: "copy only this collection",
      isRepeatable: true),
    OptionSyntax(name: "--yes", summary: "copy the data (default: only show what would be copied)"),
    OptionSyntax(
      name: "--source-key-file", value: .file,
      summary: "read the key of the sources from FILE (default: use "
        + "$WEAVIATE_SOURCE_API_KEY, else the target's key)"),
    .keyFile,
    .caFile,
    .responseTimeout,
    .outputWidth,
  ]

  static func run(_ words: CommandWords, _ commandContext: CommandContext) throws -> Outcome {
    let (sources, targets) = (words.all("--from"), words.all("--to"))
    guard !sources.isEmpty, !targets.isEmpty else {
      return usageError("--from URL and --to URL are required")
    }
    let terminal = commandContext.terminal
    let arguments = try ClusterArguments(words, timeout: 120)
    let bases = (sources + targets).compactMap { NodeEndpoint($0)?.base }
    guard bases.count == sources.count + targets.count else {
      return usageError("--from and --to must be http://HOST:PORT without a password")
    }
    guard Set(bases).count == bases.count else { return usageError("an address is given twice") }
    var copy = ClusterCopy(
      from: Array(bases.prefix(sources.count)), to: Array(bases.suffix(targets.count)),
      transport: arguments.transport(commandContext, perHost: 16), sleep: Poller.sleep(seconds:),
      isInterrupted: commandContext.isInterrupted)
    copy.collections = words.all("--collection")
    copy.responseTimeout = arguments.timeout
    copy.bearer = try commandContext.apiKey(file: arguments.keyFile)
    let sourceKey = try commandContext.apiKey(
      file: words["--source-key-file"], variables: ["WEAVIATE_SOURCE_API_KEY"])
    for base in copy.from { copy.ownBearers[base] = sourceKey }
    let report = words.has("--yes") ? run(copy, terminal) : copy.plan()
    let page = CopyPage(report, copy, width: arguments.width ?? terminal.width)
    return (page.text, "", status(report).rawValue)
  }

  private static func run(_ copy: ClusterCopy, _ terminal: Terminal) -> CopyReport {
    // From here on a signal ends it between two pages, with tenants in the state that they had.
    Interruption.holdEverySignal()
    let progress = CopyProgress(columns: terminal.errorsAreTerminal ? terminal.width : nil)
    defer { progress.finish() }
    CommandLineProgram.writeError("\(CopyPage.pauseWriters)\n\(CopyPage.deletedObjectsReturn)\n")
    CommandLineProgram.writeError("\(CopyPage.clocksDecide)\nUsers and roles are not copied.\n")
    return copy.run(progress.update)
  }

  private static func status(_ report: CopyReport) -> ExitStatus {
    if report.stopped != nil { return .incomplete }
    if report.isPlan { return report.hasWork ? .found : .nothingFound }
    return report.isComplete ? .nothingFound : .found
  }
}
