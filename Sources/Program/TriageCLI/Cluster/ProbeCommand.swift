import Findings
import Platform
import Weaviate
import WeaviateAdmin
import WeaviateTriage

/// `logtriage probe`: writes, checks and deletes one test record.
enum ProbeCommand: Command {
  static let syntax = CommandSyntax(
    "probe", refused: ClusterArguments.refused, options: optionSyntax)

  private static let optionSyntax: [OptionSyntax] =
    [
      OptionSyntax(
        name: "--collection", value: .text("NAME"),
        summary: "the collection to write to; it must exist"),
      OptionSyntax(name: "--yes", summary: "confirm the write (required)"),
      OptionSyntax(
        name: "--consistency", value: .choice("LEVEL", ["ONE", "QUORUM", "ALL"]),
        summary: "consistency level of the write (default QUORUM)"),
      OptionSyntax(
        name: "--tenant", value: .text("NAME"),
        summary: "an active tenant to write to, for multi-tenant collections"),
      OptionSyntax(
        name: "--allow-vectorizer", summary: "write even if this calls a vectorizer module"),
      OptionSyntax(name: "--force", summary: "write even if the cluster is split"),
      OptionSyntax(name: "--via", value: .text("NAME"), summary: "write through this node"),
      OptionSyntax(
        name: "--wait", value: .seconds(0...600),
        summary: "how long to wait for the record to reach the replicas (default 10)"),
    ] + OptionGroup.cluster

  static func run(_ words: CommandWords, _ commandContext: CommandContext) throws -> Outcome {
    var arguments = try ClusterArguments(words, timeout: 35)
    try arguments.selectProject(words, commandContext.environment)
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
    settings.bearer = try commandContext.apiKey(file: arguments.keyFile)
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

  /// The collections of the first node that responds; empty if none does.
  private static func collections(
    _ arguments: ClusterArguments, _ commandContext: CommandContext
  ) -> [String] {
    let endpoints = ClusterSource(live: arguments, commandContext)?.endpoints ?? []
    let key = try? commandContext.apiKey(file: arguments.keyFile)
    let names = CollectionNames.fetch(endpoints, arguments.transport(commandContext), bearer: key)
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
