import Platform
import Weaviate
import WeaviateCopy
import WeaviateTriage

/// `logtriage cluster copy`: copies what some nodes hold into a cluster, and compares both sides.
enum ClusterCopyCommand: Command {
  static let syntax = CommandSyntax(
    "cluster", "copy", summary: "copy the data of one node into a Weaviate cluster",
    options: [
      OptionSyntax(
        "--from", .text("URL"), isRepeatable: true,
        summary: "a source node, as http://HOST:PORT; of several, the newest version of an object "
          + "wins"),
      OptionSyntax(
        "--to", .text("URL"), isRepeatable: true,
        summary: "a node of the target cluster; data is sent to the first one, and objects are "
          + "counted on each one at the end"),
      OptionSyntax(
        "--collection", .text("NAME"), isRepeatable: true, summary: "copy only this collection"),
      OptionSyntax("--yes", summary: "copy the data (default: only show what would be copied)"),
      OptionSyntax(
        "--source-key-file", .file,
        summary: "read the key of the sources from FILE (default: use $WEAVIATE_SOURCE_API_KEY, "
          + "else the target's key)"),
    ] + ClusterArguments.options.filter { sharedOptions.contains($0.name) },
    discussion: [
      "Use this to recover data from a detached node, or to move collections. It creates "
        + "missing collections and tenants, copies objects with their IDs and vectors, then "
        + "references, then aliases. At the end it compares every object and every setting.",
      "Pause all writes to the sources and the target while it runs. It deletes nothing, "
        + "replaces older versions, and keeps what the cluster wrote later than the source. If you "
        + "run it again it continues where it stopped, and objects that were deleted on the target "
        + "come back.",
      "All replicas must be running. Inactive tenants are activated while they are read. "
        + "Roles and users are not copied. An object's creation and update times become the time "
        + "of the copy, so name all sources in one command to let the newest version win.",
    ],
    examples: [
      "logtriage cluster copy --from localhost:18080 --to localhost:8080",
      "logtriage cluster copy --from localhost:18080 --to localhost:8080 --yes",
    ],
    statuses: [
      .init(.nothingFound, "the comparison found all of the sources' data in the cluster"),
      .init(
        .found, "something differs, could not be seen or cannot be kept, or --yes was not given"),
      .init(.usage, "usage error"),
      .init(.incomplete, "the copy stopped early (run the same command again)"),
    ],
    refused: ClusterArguments.refused)

  private static let sharedOptions = ["--key-file", "--ca-file", "--timeout", "--width"]

  static func run(_ words: CommandWords, _ commandContext: CommandContext) -> Outcome {
    let (sources, targets) = (words.all("--from"), words.all("--to"))
    guard !sources.isEmpty, !targets.isEmpty else {
      return usageError("--from URL and --to URL are required")
    }
    let terminal = commandContext.terminal
    let arguments: ClusterArguments
    do {
      arguments = try ClusterArguments(words, timeout: 120)
    } catch {
      return usageError("\(error)")
    }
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
    do {
      copy.bearer = try commandContext.apiKey(file: arguments.keyFile)
      let sourceKey = try commandContext.apiKey(
        file: words["--source-key-file"], variables: ["WEAVIATE_SOURCE_API_KEY"])
      for base in copy.from { copy.ownBearers[base] = sourceKey }
    } catch {
      return error.outcome
    }
    let report = words.has("--yes") ? run(copy, terminal) : copy.plan()
    let page = CopyPage(report, copy, width: arguments.width ?? terminal.width)
    return (page.text, "", status(report).rawValue)
  }

  private static func run(_ copy: ClusterCopy, _ terminal: Terminal) -> CopyReport {
    // From here on a signal ends it between two pages, with tenants in the state that they had.
    Interruption.holdEverySignal()
    let progress = CopyProgress(columns: terminal.errorsAreTerminal ? terminal.width : nil)
    defer { progress.finish() }
    CommandLineProgram.writeError(CopyPage.pauseWriters + "\n")
    return copy.run(progress.update)
  }

  private static func status(_ report: CopyReport) -> ExitStatus {
    if report.stopped != nil { return .incomplete }
    if report.isPlan { return report.hasWork ? .found : .nothingFound }
    return report.isComplete ? .nothingFound : .found
  }
}
