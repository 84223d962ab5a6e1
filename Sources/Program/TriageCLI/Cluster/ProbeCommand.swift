import Findings
import Platform
import ReportModel
import Weaviate
import WeaviateAdmin
import WeaviateTriage

/// `logtriage probe`: writes, checks and deletes one test record.
enum ProbeCommand: Command {
  static let syntax = CommandSyntax(
    "probe", summary: "write, read and delete a test record in a Weaviate cluster",
    options: [
      OptionSyntax(
        "--collection", .text("NAME"), summary: "the collection to write to; it must exist"),
      OptionSyntax("--yes", summary: "confirm the write (required)"),
      OptionSyntax(
        "--consistency", .choice("LEVEL", ["ONE", "QUORUM", "ALL"]),
        summary: "consistency level of the write (default QUORUM)"),
      OptionSyntax(
        "--tenant", .text("NAME"),
        summary: "an active tenant to write to, for multi-tenant collections"),
      OptionSyntax(
        "--allow-vectorizer", summary: "write even if this calls a vectorizer module"),
      OptionSyntax("--force", summary: "write even if the cluster is split"),
      OptionSyntax("--via", .text("NAME"), summary: "write through this node"),
      OptionSyntax(
        "--wait", .seconds(0...600),
        summary: "how long to wait for the record to reach the replicas (default 10)"),
    ] + ClusterArguments.options,
    discussion: [
      "Measures how long the cluster takes to acknowledge the write, and when the record "
        + "appears on each node. Then deletes the record and checks that it is gone from every "
        + "node.",
      "The record always has the same ID, so if a run is killed, the next run cleans up. The "
        + "probe does not run if the cluster is split, there is no leader, or the nodes disagree.",
    ],
    examples: ["logtriage probe --collection Article --yes"],
    statuses: [
      .init(.nothingFound, "the record reached all replicas and was deleted"),
      .init(.found, "a step failed, or the probe was refused"),
      .init(.usage, "usage error"), .init(.incomplete, "no node answers"),
    ],
    refused: ClusterArguments.refused)

  static func run(_ words: CommandWords, _ commandContext: CommandContext) -> Outcome {
    var arguments: ClusterArguments
    do {
      arguments = try ClusterArguments(words, timeout: 35)
      try arguments.selectProject(words, commandContext.environment)
    } catch {
      return usageError("\(error)")
    }
    guard let collection = words["--collection"] else {
      let known = collections(arguments, commandContext)
      return usageError(
        "--collection NAME is required"
          + (known.isEmpty ? "" : "; available collections: " + known.joined(separator: ", ")))
    }
    guard words.has("--yes") else {
      return usageError(
        "this writes one record to `\(collection)` and deletes it again; add --yes to confirm"
      )
    }
    var settings = settings(words, arguments)
    do {
      settings.bearer = try commandContext.apiKey(file: arguments.keyFile)
    } catch {
      return error.outcome
    }
    guard var source = ClusterSource(live: arguments, commandContext) else {
      return usageError("no nodes to probe; use --node or --compose")
    }
    // From here on the record is deleted even if ctrl-C is pressed.
    Interruption.hold()
    let transport = arguments.transport(commandContext)
    source.query(transport, key: settings.bearer, timeout: min(15, arguments.timeout))
    if !source.acceptsKey { settings.bearer = nil }
    let notes = (source.problems + source.notices).map { "note: \($0)\n" }.joined()
    var endpoints = source.endpoints
    if let via = words["--via"] {
      endpoints = endpoints.filter { $0.service == via || $0.node == via }
      guard !endpoints.isEmpty else { return usageError("--via \(via): no such node") }
    }
    switch ProbePlan(collection, in: source.cluster, endpoints: endpoints, settings) {
    case .refused(let reason):
      let isUnreachable = source.responses.allSatisfy { $0.status == 0 }
      let status = isUnreachable ? ExitStatus.incomplete : .found
      return ("", notes + "not probed: \(SanitizedText.line(reason))\n", status.rawValue)
    case .ready(let record, let through, let nodes, let factor):
      let report = Probe(
        record, through: through, nodes: nodes, factor: factor, settings: settings,
        transport: transport, isInterrupted: commandContext.isInterrupted
      ).run()
      let page = ProbePage(report, width: arguments.width ?? commandContext.terminal.width)
      let status = report.isGood ? ExitStatus.nothingFound : .found
      return (page.text(arguments.format), notes, status.rawValue)
    }
  }

  /// The collections that any node has.
  private static func collections(
    _ arguments: ClusterArguments, _ commandContext: CommandContext
  ) -> [String] {
    guard var source = ClusterSource(live: arguments, commandContext) else { return [] }
    let key = try? commandContext.apiKey(file: arguments.keyFile)
    source.query(arguments.transport(commandContext), key: key, timeout: 5)
    let names: [String] = Placement(source.cluster).collections.map(\.name)
    return names.prefix(20).map(SanitizedText.line) + (names.count > 20 ? ["…"] : [])
  }

  private static func settings(
    _ words: CommandWords, _ arguments: ClusterArguments
  ) -> ProbeSettings {
    var settings = ProbeSettings()
    settings.timeout = arguments.timeout
    settings.isForced = words.has("--force")
    settings.allowsVectorizer = words.has("--allow-vectorizer")
    settings.tenant = words["--tenant"]
    if let level = words["--consistency"].flatMap({ ProbeLevel(rawValue: $0.uppercased()) }) {
      settings.level = level
    }
    if let seconds = words["--wait"].flatMap(Double.init) { settings.wait = seconds }
    return settings
  }
}
