import Basics
import ComposeFile
import Diagnosis
import Docker
import EvidenceFiles
import Findings
import Intake
import Live
import Collecting
import StackModel
import Weaviate
import WeaviateTriage
import YAML

/// The source of a cluster's API responses: live nodes or saved files.
struct ClusterSource {
  /// The nodes that should be there.
  var expected: [ExpectedNode] = []
  /// The nodes that can be queried.
  var endpoints: [NodeEndpoint] = []
  var responses: [SavedResponse] = []
  /// False if a node refuses every request that has a key.
  private(set) var acceptsKey = true
  /// The lowest QUERY_MAXIMUM_RESULTS in the compose file; a node logs an error for a higher limit.
  private var maxResults: Int = NodeReader.maxResults(setting: nil)
  /// Missing or damaged input.
  var problems: [String] = []
  /// Informational messages that do not affect the result.
  var notices: [String] = []

  /// The cluster view of all responses, with node names where they are known.
  var cluster: ClusterView {
    ClusterView(expected: NodeNaming.named(expected, responses: responses), responses: responses)
  }

  // MARK: Saved responses

  /// Reads saved responses, and compose files and `docker inspect` beside them.
  init(saved paths: [String]) {
    let intake = EvidenceIntake(paths: paths)
    problems = intake.problems
    let reader = EvidenceReader(intake)
    var inputs = intake.refused
    let engine = reader.engineRecords(&inputs, &problems).records
    let project = reader.composeProject(
      ProjectLabels(engine.inspections.values), &inputs, &notices)
    var weaviate = WeaviateAnalyzer()
    let files = reader.responseFiles(&inputs, &problems)
    problems += weaviate.read(responses: files) { _, _ in nil }.problems
    let oneOff = Set(engine.inspections.values.filter(\.isOneOff).map(\.service))
    responses = weaviate.responses.filter { !oneOff.contains($0.service) }
    let inspections = engine.inspections.values
    let choice = ClusterChoice(project, inspections: inspections, responses: responses)
    responses.removeAll { choice.otherServices.contains($0.service) }
    notices += choice.clusters.dropFirst().map {
      "skipped a separate cluster: \($0.joined(separator: ", "))"
    }
    expected = ClusterLayout(choice, inspections: inspections).expected
    if responses.isEmpty {
      problems.append(
        "\(paths.joined(separator: ", ")): no saved Weaviate API responses found "
          + "(such as api/<service>/nodes-verbose.json)")
    }
  }

  // MARK: Live nodes

  /// Finds the nodes of a compose file by their published ports, and adds those that were named.
  ///
  /// Without options it uses the compose file in the current folder; nil if there is none.
  init?(live arguments: ClusterArguments, _ commandContext: CommandContext) {
    endpoints = arguments.endpoints
    var files = arguments.composeFiles
    if let choice = arguments.project {
      let project = choice.project(commandContext.environment)
      addNodes(
        of: project, file: project.mainFiles.first ?? choice.folder, commandContext.environment)
    } else if files.isEmpty, endpoints.isEmpty {
      let found = ProjectFiles.names.first { (try? commandContext.readFile($0)) != nil }
      guard let file = found else { return nil }
      files = [file]
    }
    if !files.isEmpty { readCompose(files, commandContext) }
    for endpoint in endpoints where !expected.contains(where: { $0.service == endpoint.service }) {
      expected.append(ExpectedNode(service: endpoint.service, node: nil))
    }
  }

  private mutating func readCompose(_ files: [String], _ commandContext: CommandContext) {
    let environment = commandContext.environment
    do {
      let read = try ComposeFiles(files).project(
        environmentFiles: [], shell: environment, commandContext)
      addNodes(of: read.project, file: files[0], environment)
    } catch {
      problems.append(error.description)
    }
  }

  private mutating func addNodes(
    of project: ComposeProject, file: String, _ environment: [String: String]
  ) {
    notices += project.warnings.prefix(5).map { "\($0)" }
    let clusters = project.weaviateClusters.sorted { $0.count > $1.count }
    guard let members = clusters.first else {
      problems.append("\(file): no Weaviate service found")
      return
    }
    for other in clusters.dropFirst() {
      let names = other.map(\.service).joined(separator: ", ")
      notices.append("skipped a separate cluster: \(names); use --node to check it")
    }
    for service in project.services {
      let setting: String? = service[environment: "QUERY_MAXIMUM_RESULTS"]?.value
      maxResults = min(maxResults, NodeReader.maxResults(setting: setting))
    }
    let isNamed = !endpoints.isEmpty
    let location = EngineLocation(environment: environment)
    for member in members {
      expected.append(
        ExpectedNode(service: member.service, node: member.name, version: member.version))
      guard let port = member.restPort else {
        if !isNamed {
          notices.append("\(member.service): its REST port is not published; add it with --node")
        }
        continue
      }
      if let index = endpoints.firstIndex(where: { $0.base.hasSuffix(":\(port)") }) {
        endpoints[index].service = member.service
        endpoints[index].node = member.name
      } else if !isNamed {
        let address = project.services.first { $0.name == member.service }?.ports
          .first { $0.published?.contains(port) == true }?.hostAddress
        guard let host = location.host(boundTo: address ?? "") else {
          notices.append("\(member.service): no route to it on the engine's machine; use --node")
          continue
        }
        let base = "http://\(host == "127.0.0.1" ? "localhost" : host):\(port)"
        endpoints.append(NodeEndpoint(service: member.service, node: member.name, base: base))
      }
    }
  }

  /// Queries the nodes.
  mutating func query(
    _ transport: any NodeTransport, key: String?, timeout: Double, comparesReplicas: Bool = false,
    ownKeys: @escaping @Sendable ([NodeEndpoint]) -> [NodeEndpoint: String] = { _ in [:] }
  ) {
    var nodeQuery = NodeQuery(endpoints, transport: transport, bearer: key)
    nodeQuery.ownKeys = ownKeys
    nodeQuery.timeout = timeout
    nodeQuery.comparesEqualCounts = comparesReplicas
    nodeQuery.maxResults = maxResults
    let outcome = nodeQuery.run()
    responses = outcome.responses
    acceptsKey = outcome.keyless.isEmpty
    notices += outcome.notes
  }
}
