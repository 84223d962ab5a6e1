import Basics
import Findings
import JSON
import Platform

/// Queries every node of a cluster, with read-only requests.
///
/// Readiness comes first, so that a dead node costs one timeout; then the cluster; then each
/// collection. Failing requests take one and a half timeouts in all; then nothing more is asked.
package struct NodeQuery: Sendable {
  package let endpoints: [NodeEndpoint]
  /// The API key or OIDC token; nil for none.
  package var bearer: String?
  /// The keys that single nodes are known to accept; they take the place of `bearer`.
  package var acceptedKeys: [NodeEndpoint: String] = [:]
  /// The services whose vector indexes are tested.
  package var indexTestServices: Set<String> = []
  /// By service, what is known before that test.
  package var indexHistories: [String: IndexTest.History] = [:]
  /// The lowest QUERY_MAXIMUM_RESULTS of the nodes.
  package var maxResults: Int = NodeReader.maxResults(setting: nil)
  /// The seconds for those tests; nil for one timeout.
  package var indexTestSeconds: Double?
  /// The seconds for comparing the objects of replicas; nil for a part of the timeout.
  package var comparisonSeconds: Double?
  /// By collection, the id after which that comparison goes on.
  package var comparisonStarts: [String: String] = [:]
  /// Whether replicas are compared although they count alike.
  package var comparesEqualCounts: Bool = false
  /// Gives the keys of the nodes that refuse `bearer`, or would.
  package var ownKeys: @Sendable ([NodeEndpoint]) -> [NodeEndpoint: String] = { _ in [:] }
  /// Seconds for one response; a server gives up on its peers after 30.
  package var timeout = 15.0
  /// Is told before each round which nodes it waits for.
  package var progress: @Sendable (String) -> Void = { _ in }
  /// The seconds that failing requests may still take.
  private var remainingSeconds = 0.0
  /// The nodes that let all requests of one round time out.
  private var silent: Set<NodeEndpoint> = []
  private let transport: any NodeTransport
  /// The maximum number of collections that are queried individually.
  private static let maxCollections = 60
  /// Above this size, a count with a filter takes a busy node several seconds.
  private static let maxFilteredCount = 50_000

  package init(_ endpoints: [NodeEndpoint], transport: any NodeTransport, bearer: String? = nil) {
    self.endpoints = endpoints
    self.transport = transport
    self.bearer = bearer
  }

  /// The responses, and notes about skipped requests.
  package struct Outcome: Sendable {
    package var responses: [SavedResponse] = []
    /// The skipped requests, with reasons.
    package var notes: [String] = []
    /// The nodes that refuse a request because it carries a key.
    package var keyless: Set<NodeEndpoint> = []
  }

  package func run() -> Outcome {
    var query = self
    query.remainingSeconds = timeout * 1.5
    return query.ask()
  }

  private mutating func ask() -> Outcome {
    var outcome = Outcome()
    let ready = send(endpoints.map { Exchange($0, .ready, bearer: nil) })
    outcome.responses += ready.map(\.saved)
    // A node with status 503 still handles other requests; one without a response is skipped.
    let alive = ready.filter { $0.saved.status != 0 }.map(\.endpoint)
    acceptedKeys.merge(keysInsteadOfLimitedOne(alive)) { known, _ in known }
    let general: [SavedResponse.APIRequest] = [.meta, .nodes, .statistics, .schema, .schemaLocal]
    var completed = send(
      alive.flatMap { node in
        general.map { Exchange(node, $0, bearer: acceptedKeys[node] ?? bearer) }
      })
    if bearer != nil {
      let keyless = Set(completed.filter(\.response.refusesAnyKey).map(\.endpoint))
      resend(&completed, to: keyless) { _ in nil }
    }
    let own = keysOfRefusingNodes(completed)
    resend(&completed, to: Set(own.keys)) { own[$0] }
    let keys = Dictionary(completed.map { ($0.endpoint, $0.bearer) }) { first, _ in first }
    outcome.responses += completed.map(\.saved)
    outcome.keyless = Set(alive.filter { bearer != nil && keys[$0] == .some(nil) })
    let details = details(completed, &outcome.notes)
    let surveyed = send(
      details.map { Exchange($0.endpoint, $0.request, bearer: keys[$0.endpoint] ?? nil) })
    let detailed: [Exchange] = withOwnCounts(surveyed, general: completed)
    outcome.responses += (detailed + send(detailed.compactMap(Self.readAfterCount))).map(\.saved)
    let recounted: [SavedResponse] = recounts(of: detailed, schemas: completed)
    outcome.responses += recounted
    if comparesEqualCounts || !recounted.isEmpty {
      outcome.responses += comparisons(after: outcome.responses, keys)
    }
    let tested = ready.filter { $0.saved.status == 200 }.map(\.endpoint).filter {
      indexTestServices.contains($0.service) && !silent.contains($0)
    }
    let isDenied: Bool = completed.contains(where: \.response.isDenied)
    outcome.responses += indexTests(of: tested, after: outcome.responses, keys, isDenied: isDenied)
    return outcome
  }

  private func indexTests(
    of nodes: [NodeEndpoint], after responses: [SavedResponse], _ keys: [NodeEndpoint: String?],
    isDenied: Bool
  ) -> [SavedResponse] {
    guard !nodes.isEmpty else { return [] }
    let cluster = ClusterView(expected: [], responses: responses)
    // A read would wait for replicas that do not exist, and their nodes would log that.
    guard !cluster.isSplit else { return [] }
    let deadline: ContinuousClock.Instant = .now + .seconds(indexTestSeconds ?? timeout)
    return nodes.enumerated().map { number, node in
      progress("testing the vector indexes of \(node.service)")
      let share: Double = (deadline - .now) / .seconds(nodes.count - number)
      var test = IndexTest(
        reader(of: node, keys, seconds: share), after: indexHistories[node.service])
      if let view = cluster.view(ofService: node.service) {
        test.mayQuery = LoadedShards(view).include
      }
      var readings: [IndexReading] = test.run()
      // A key without any role gets an empty schema.
      if readings.isEmpty, isDenied {
        readings = [IndexReading(collection: "", result: .unknown(.hidden))]
      }
      return result(.indexTest, ["indexes": .array(readings.map(\.json))], node)
    }
  }

  private func reader(of node: NodeEndpoint, _ keys: [NodeEndpoint: String?], seconds: Double)
    -> NodeReader
  {
    var reader = NodeReader(
      base: node.base, bearer: keys[node] ?? nil, transport: transport, seconds: seconds)
    reader.maxResults = maxResults
    return reader
  }

  /// The result of a test, in the form in which responses are saved.
  private func result(
    _ request: SavedResponse.APIRequest, _ members: [String: JSONValue], _ node: NodeEndpoint
  ) -> SavedResponse {
    SavedResponse(
      request, text: JSONValue.object(members).line, service: node.service,
      source: node.base + request.path)
  }

  /// Compares the ids of replicas for some seconds in all, and a sample of their content for as many.
  private func comparisons(after responses: [SavedResponse], _ keys: [NodeEndpoint: String?])
    -> [SavedResponse]
  {
    guard endpoints.count > 1 else { return [] }
    let seconds: Double = comparisonSeconds ?? max(0, remainingSeconds) / 5
    let cluster = ClusterView(expected: [], responses: responses)
    func timed() -> TimedComparisons {
      // A page that has begun in time may be read to its end.
      let readers = endpoints.map { ($0.service, reader(of: $0, keys, seconds: 2 * seconds)) }
      return TimedComparisons(
        cluster: cluster, readers: Dictionary(readers) { first, _ in first },
        starts: comparisonStarts, includesEqualCounts: comparesEqualCounts)
    }
    var comparisons: [String: ReplicaComparison] = timed().run(seconds: seconds, progress: progress)
    timed().addSamples(to: &comparisons, seconds: seconds, progress: progress)
    return comparisons.sorted { $0.key < $1.key }
      .map { name, comparison in result(.comparison(name), comparison.json.members, endpoints[0]) }
  }

  /// Counts again where the counts differ, until writes explain that or a second has passed.
  private mutating func recounts(of detailed: [Exchange], schemas: [Exchange]) -> [SavedResponse] {
    let counted = detailed.filter { $0.request.countedCollection != nil && $0.saved.status == 200 }
    var latest: [SavedResponse] = []
    for round in 0..<3 {
      let view = ClusterView(expected: [], responses: (schemas + counted).map(\.saved) + latest)
      let open: [String] = Placement(view).collections
        .filter { round == 0 ? Set($0.counts.values).count > 1 : $0.countsDiffer }.map(\.name)
      let again = counted.compactMap { item -> Exchange? in
        guard let name = item.request.countedCollection, open.contains(name) else { return nil }
        return Exchange(
          item.endpoint, .recount(name, isOwn: item.request != .count(name)), bearer: item.bearer)
      }
      guard !again.isEmpty else { break }
      Poller.sleep(seconds: 0.3)
      latest.removeAll { saved in again.contains { $0.request == saved.request } }
      latest += send(again).map(\.saved)
    }
    return latest
  }

  // MARK: Sending

  private struct Exchange {
    var endpoint: NodeEndpoint
    var request: SavedResponse.APIRequest
    var bearer: String?
    var response = HTTPResponse(status: 0, failure: .broken(reason: "not asked, after timeouts"))

    init(_ endpoint: NodeEndpoint, _ request: SavedResponse.APIRequest, bearer: String?) {
      (self.endpoint, self.request, self.bearer) = (endpoint, request, bearer)
    }

    var saved: SavedResponse {
      SavedResponse(
        service: endpoint.service, request: request, status: response.status,
        body: response.status == 0 ? Array(response.problem.utf8) : response.body,
        source: endpoint.base + request.path)
    }
  }

  /// Sends in rounds of as many requests as a node gets at once, so that timeouts do not add up.
  private mutating func send(_ exchanges: [Exchange]) -> [Exchange] {
    var result = exchanges
    var queues = Dictionary(grouping: exchanges.indices) { exchanges[$0].endpoint }
    while remainingSeconds > timeout / 10 {
      let round: [Int] = queues.filter { !silent.contains($0.key) }.flatMap { $0.value.prefix(4) }
      guard !round.isEmpty else { break }
      progress(
        "waiting for the API of "
          + Set(round.map { exchanges[$0].endpoint.service }).sorted().listed(max: 2))
      queues = queues.mapValues { Array($0.dropFirst(4)) }
      let (limit, start) = (remainingSeconds / 1.5, ContinuousClock.now)
      let responses = transport.send(
        round.map { exchanges[$0] }.map { item in
          item.request.httpRequest(
            at: item.endpoint.base, bearer: item.bearer,
            timeout: item.request == .ready ? min(5, limit) : limit)
        })
      for (index, response) in zip(round, responses) { result[index].response = response }
      if responses.contains(where: { $0.status == 0 || $0.status >= 500 && $0.seconds > 1 }) {
        remainingSeconds -= (ContinuousClock.now - start) / .seconds(1)
      }
      for (node, own) in Dictionary(grouping: round.map { result[$0] }, by: \.endpoint)
      where own.count > 2 && own.allSatisfy({ $0.response.failure == .timedOut }) {
        silent.insert(node)
      }
    }
    return result
  }

  /// Repeats the requests of some nodes with another key.
  private mutating func resend(
    _ exchanges: inout [Exchange], to nodes: Set<NodeEndpoint>, key: (NodeEndpoint) -> String?
  ) {
    guard !nodes.isEmpty else { return }
    let indices = exchanges.indices.filter { nodes.contains(exchanges[$0].endpoint) }
    let again = indices.map { exchanges[$0] }.map {
      Exchange($0.endpoint, $0.request, bearer: key($0.endpoint))
    }
    for (index, item) in zip(indices, send(again)) { exchanges[index] = item }
  }

  /// The own keys of the nodes that would deny `bearer`, and log that like the error of a client.
  private func keysInsteadOfLimitedOne(_ nodes: [NodeEndpoint]) -> [NodeEndpoint: String] {
    guard bearer != nil else { return [:] }
    let responses: [HTTPResponse] = transport.send(
      nodes.map {
        HTTPRequest(.get, $0.base + KeyPermissions.path, bearer: bearer, timeout: timeout / 5)
      })
    let limited = zip(nodes, responses).filter { !KeyPermissions(JSONValue($1.body)).seesCluster }
    return limited.isEmpty ? [:] : ownKeys(limited.map(\.0))
  }

  /// The own key of each node that refused a request, unless that key was sent.
  private func keysOfRefusingNodes(_ exchanges: [Exchange]) -> [NodeEndpoint: String] {
    let views = ClusterView(expected: [], responses: exchanges.map(\.saved)).views
    let services = Set(views.filter(\.isUnauthorized).map(\.service))
    let refusing = endpoints.filter { services.contains($0.service) }
    guard !refusing.isEmpty else { return [:] }
    return ownKeys(refusing).filter { refusing.contains($0.key) && $0.value != bearer }
  }

  // MARK: Collections

  private func details(
    _ completed: [Exchange], _ notes: inout [String]
  ) -> [(endpoint: NodeEndpoint, request: SavedResponse.APIRequest)] {
    let view = ClusterView(expected: [], responses: completed.map(\.saved))
    let schemas = view.views.flatMap { ($0.localSchema ?? []) + ($0.schema ?? []) }
    var collections = Dictionary(schemas.map { ($0.name, $0) }) { first, _ in first }
      .values.filter { Self.isPlain($0.name) }.sorted { $0.name < $1.name }
    if collections.count > Self.maxCollections {
      notes.append(
        "\(collections.count - Self.maxCollections) collections were not checked individually")
      collections = Array(collections.prefix(Self.maxCollections))
    }
    let alive = endpoints.filter { endpoint in completed.contains { $0.endpoint == endpoint } }
    let isIntact: Bool = ClusterIntactCheck(view).objection == nil && alive == endpoints
    var result: [(NodeEndpoint, SavedResponse.APIRequest)] = []
    for (index, endpoint) in alive.enumerated() {
      let node = view.view(ofService: endpoint.service)
      let hasReplicationAPI = VersionRange(">=1.31")?.admits(node?.version) ?? true
      let loads = Self.loadsLazyShards(node?.version) && collections.contains(where: \.hasTenants)
      if loads {
        notes.append(
          "\(endpoint.service): the shards of tenants were not listed: that would load all of them")
      } else {
        result.append((endpoint, .nodesVerbose))
      }
      for collection in collections {
        if collection.hasTenants {
          if index == 0 { result.append((endpoint, .tenants(collection.name))) }
        } else {
          // From 1.37 on, a plain count would wait for the replicas that are out of reach.
          let isPlain: Bool = isIntact || node?.countsLocally != false
          result.append((endpoint, isPlain ? .count(collection.name) : .ownCount(collection.name)))
          result.append((endpoint, .shards(collection.name)))
          if loads { result.append((endpoint, .nodesOf(collection.name))) }
        }
        if hasReplicationAPI { result.append((endpoint, .shardingState(collection.name))) }
      }
      if index == 0, hasReplicationAPI { result.append((endpoint, .operations)) }
    }
    return result
  }

  /// Replaces the plain counts that cover all replicas by each node's own count.
  ///
  /// That reads every id, so a large collection gets it only if the files of its replicas differ.
  private mutating func withOwnCounts(_ surveyed: [Exchange], general: [Exchange]) -> [Exchange] {
    let versions: [Exchange] = general.filter { $0.request == .meta }
    let cluster = ClusterView(expected: [], responses: (versions + surveyed).map(\.saved))
    var own: [(index: Int, exchange: Exchange)] = []
    for (index, item) in surveyed.enumerated() where item.response.status != 0 {
      guard case .count(let name) = item.request,
        cluster.view(ofService: item.endpoint.service)?.countsLocally == false
      else { continue }
      let size: Int = cluster.views.compactMap { $0.counts[name] }.max() ?? 0
      guard size <= Self.maxFilteredCount || cluster.mayHaveUnevenReplicas(of: name) else {
        continue
      }
      own.append((index, Exchange(item.endpoint, .ownCount(name), bearer: item.bearer)))
    }
    var result: [Exchange] = surveyed
    for (index, item) in zip(own.map(\.index), send(own.map(\.exchange))) { result[index] = item }
    return result
  }

  /// The request for one object that follows a filtered count above 0; see `ReadCheck`.
  private static func readAfterCount(_ counted: Exchange) -> Exchange? {
    guard case .ownCount(let collection) = counted.request else { return nil }
    var view = NodeView(service: counted.endpoint.service)
    view.add(counted.saved)
    guard view.ownCounts[collection, default: 0] > 0 else { return nil }
    return Exchange(counted.endpoint, .firstObject(collection), bearer: counted.bearer)
  }

  /// Whether a name is valid for a collection, and so needs no escaping in a path or in GraphQL.
  package static func isPlain(_ name: String) -> Bool {
    !name.isEmpty && name.utf8.count <= 255 && name.utf8.allSatisfy { $0.isAlphanumeric(or: "_") }
  }

  /// Whether listing shards in this version loads all that are lazy
  /// (`weaviate/weaviate adapters/repos/db/shard_lazyloader.go @v1.30.0`).
  private static func loadsLazyShards(_ version: String?) -> Bool {
    guard let version = version.flatMap(SoftwareVersion.init) else { return false }
    return VersionRange("<1.30.18, >=1.31 <1.31.11, >=1.32 <1.32.4")?.contains(version) ?? false
  }
}
