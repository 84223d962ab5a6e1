import Findings
import Monitoring
import Weaviate
import WeaviateTriage

/// `logtriage cluster`: compares the API responses of the nodes of a Weaviate cluster.
package enum ClusterCommand: Command {
  package static let syntax = CommandSyntax(
    "cluster", summary: "query the nodes of a Weaviate cluster and compare them",
    options: [
      OptionSyntax(
        "--saved", .folder, isRepeatable: true,
        summary: "read saved responses (api/SERVICE/NAME.json) instead of querying nodes"),
      OptionSyntax(
        "--threshold", .choice("LEVEL", ["warning", "error"]),
        summary: "lowest severity that causes exit status 1 (default warning)"),
      ClusterKeyOptions.noContainerKey,
    ] + ClusterArguments.options,
    discussion: [
      "Shows which node is the leader, which collections each node has, and how the nodes "
        + "differ. Does not change the cluster.",
      "Without --node or --saved, it queries the nodes whose REST port is published in the "
        + "compose file. It uses the compose file in the current folder unless you pass "
        + "--compose. You cannot pass an API key on the command line. The default timeout is 15 "
        + "seconds per response.",
    ],
    examples: [
      "logtriage cluster",
      "logtriage cluster --node a=http://10.0.0.1:8080 --node b=http://10.0.0.2:8080",
      "logtriage cluster --saved bundle/ --format markdown",
    ],
    statuses: [
      .init(.nothingFound, "nothing at or above the threshold"), .init(.found, "problems found"),
      .init(.usage, "usage error"),
      .init(.incomplete, "a request was refused, or a response is missing or damaged"),
    ],
    refused: ClusterArguments.refused)

  package static func run(
    _ words: CommandWords, _ commandContext: CommandContext
  ) -> CommandLineProgram.Outcome {
    let terminal = commandContext.terminal
    let arguments: ClusterArguments
    do {
      arguments = try ClusterArguments(words, timeout: 15)
    } catch {
      return refusal("\(error)")
    }
    if !arguments.saved.isEmpty, !arguments.endpoints.isEmpty {
      return refusal("--saved and --node cannot be used together")
    }
    let source: ClusterSource
    if arguments.saved.isEmpty {
      do {
        guard let live = try live(arguments, terminal, commandContext.readFile) else {
          return refusal("no nodes to query; use --node, --compose or --saved DIR")
        }
        source = live
      } catch {
        return ("", "error: \(arguments.keyFile ?? ""): cannot be read\n", 3)
      }
    } else {
      source = ClusterSource(saved: arguments.saved + arguments.composeFiles)
    }
    return outcome(source, arguments, terminal)
  }

  private static let usualFiles = [
    "compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml",
  ]

  /// The compose files that were named; without them and without nodes, the one in this folder.
  static func composeFiles(
    _ arguments: ClusterArguments, _ readFile: (String) throws -> [UInt8]
  ) -> [String] {
    guard arguments.composeFiles.isEmpty, arguments.endpoints.isEmpty else {
      return arguments.composeFiles
    }
    return usualFiles.first { (try? readFile($0)) != nil }.map { [$0] } ?? []
  }

  private static func live(
    _ arguments: ClusterArguments, _ terminal: Terminal, _ readFile: (String) throws -> [UInt8]
  ) throws -> ClusterSource? {
    let files = composeFiles(arguments, readFile)
    guard !files.isEmpty || !arguments.endpoints.isEmpty else { return nil }
    let key = try arguments.key(terminal.environment, readFile: readFile)
    var source = ClusterSource(
      compose: files, named: arguments.endpoints, environment: terminal.environment,
      readFile: readFile)
    let transport = WebTransport(
      environment: terminal.environment, authorityFile: arguments.authorityFile)
    let environment = terminal.environment
    let usesContainerKeys = arguments.usesContainerKeys
    source.query(transport, key: key, timeout: arguments.timeout) { refusing in
      usesContainerKeys ? ClusterContainerKeys.keys(for: refusing, environment) : [:]
    }
    return source
  }

  private static func outcome(
    _ source: ClusterSource, _ arguments: ClusterArguments, _ terminal: Terminal
  ) -> CommandLineProgram.Outcome {
    let survey = ClusterSurvey(source.cluster)
    let text: String
    switch arguments.format {
    case .terminal:
      let page = ClusterPage(survey, width: arguments.width ?? terminal.width)
      text = source.responses.isEmpty ? "" : page.text
    case .markdown: text = ClusterMarkdown(survey).text
    case .json: text = ClusterDocument(survey).text
    }
    let messages =
      source.problems.map { "warning: \($0)\n" } + source.notices.map { "note: \($0)\n" }
    return (text, messages.joined(), status(source, survey, arguments.threshold).rawValue)
  }

  private static func status(
    _ source: ClusterSource, _ survey: ClusterSurvey, _ threshold: Severity
  ) -> ExitStatus {
    let isRefused = survey.findings.contains { $0.id == "weaviate/api/unauthorized" }
    if !source.problems.isEmpty || source.responses.isEmpty || isRefused { return .incomplete }
    let bad = survey.findings.contains { $0.severity >= threshold }
    return bad ? .found : .nothingFound
  }
}
