@testable import Weaviate
@testable import WeaviateAdmin
import Findings
import Synchronization
import Testing

/// Nodes with the objects of one collection, and their engine, for a report and for `verify`.
final class SimulatedCluster: RepairHost, NodeTransport {
  struct Replica {
    var objects: Int = 8
    var version: Int = 1
    var withoutVector: Int = 0
    var unindexed: Int = 0
    /// The last objects, which neither a filter nor a filtered search lists.
    var unfiltered: Int = 0
    /// The dead entries in its counts; by default each node has another number of them.
    var surplus: Int?
    var hasGraphQL: Bool = true
    /// The shards that have object files.
    var files: [String] = ["article/a", "article/b", "article/c"]
  }

  let files = Mutex<[String: String]>([:])
  let lines = Mutex<[String]>([])
  let damages = Mutex<[String: KnownDamage]>([:])
  /// The services whose kill only a diagnosis sees.
  let killsInEvents = Mutex<[String]>([])
  /// What the user types at a question; nil without a terminal.
  let user = Mutex<@Sendable (_ question: String) -> String?> { _ in nil }
  /// Answers a call of the engine in place of this one, unless it returns nil.
  let engine = Mutex<@Sendable (_ words: [String]) -> String?> { _ in nil }
  /// The changes after which the command is killed, so that nothing it does has an effect.
  let changesLeft = Mutex<Int>(.max)
  private let clock = Mutex(0.0)
  private let saved: [SavedResponse]
  private let replicas: [Replica]
  private let settings: String
  private let bodies: [String: String]
  private let maxResults: Int
  /// Further variables of each service.
  private let variables: [String: String]

  /// `settings` are members of the collection's schema, and `bodies` further responses by path.
  init(
    _ replicas: [Replica], _ cluster: FakeCluster? = nil,
    settings: String = #""vectorizer":"none""#,
    bodies: [String: String] = [:], maxResults: Int = 10_000, variables: [String: String] = [:]
  ) {
    self.variables = variables
    self.maxResults = maxResults
    let whole = FakeCluster(replicas.count) { nodes in
      for index in nodes.indices { nodes[index].schema = ["Article": replicas.count] }
    }
    saved = (cluster ?? whole).responses
    (self.settings, self.bodies) = (settings, bodies)
    self.replicas = replicas.enumerated().map { number, replica in
      var overcounting: Replica = replica
      overcounting.surplus = replica.surplus ?? 2 + 3 * number
      return overcounting
    }
  }

  /// The findings of a report after an unclean end.
  var report: [Finding] {
    let endpoints = (1...replicas.count).map {
      NodeEndpoint(service: "weaviate-\($0)", node: "node\($0)", base: "http://localhost:\($0)")
    }
    var query = NodeQuery(endpoints, transport: self)
    (query.indexTestServices, query.timeout) = (Set(endpoints.map(\.service)), 600)
    query.comparesEqualCounts = true
    let expected = endpoints.map { ExpectedNode(service: $0.service, node: $0.node) }
    return ClusterFindings.all(
      of: ClusterView(expected: expected, responses: query.run().responses))
  }

  func verify(_ journal: RepairJournal? = nil, lost: [String] = []) throws -> ClusterVerdict {
    let repair = try ClusterRepair(ClusterRepair.Options(), host: self, transport: self)
    if let journal { write(journal.text, to: repair.journalPath) }
    return try repair.verify(orphans: false, lost: lost)
  }

  /// The nodes have the settings of a rebuild, so that none is recreated.
  func rebuild(named: [String] = []) throws {
    var options = ClusterRepair.Options()
    options.isConfirmed = true
    let repair = try ClusterRepair(options, host: self, transport: self)
    try repair.rebuildIndexes(through: repair.nodes, named: named)
  }

  // MARK: The nodes

  func send(_ requests: [HTTPRequest]) -> [HTTPResponse] {
    requests.map { request in
      guard let address = WebAddress(request.url) else { return HTTPResponse(status: 0) }
      #expect(!request.canRepairReplicas, "\(request.url) can change data")
      let path: String =
        address.target == "/v1/nodes" || address.target.hasPrefix("/v1/nodes/")
        ? "/v1/nodes?output=verbose" : address.target
      if path.contains("sharding-state") { return HTTPResponse(status: 403) }
      if path == "/v1/graphql", !replicas[Int(address.port) - 1].hasGraphQL {
        return HTTPResponse(
          status: 422, body: Array(#"{"message":"graphql api is disabled"}"#.utf8))
      }
      if let text = bodies[path] ?? body(request, path, replicas[Int(address.port) - 1]) {
        return HTTPResponse(status: 200, body: Array(text.utf8))
      }
      let found = saved.first {
        $0.service == "weaviate-\(address.port)" && $0.request.path == path
      }
      return HTTPResponse(status: found?.status ?? 404, body: found?.body ?? [])
    }
  }

  private func body(_ request: HTTPRequest, _ path: String, _ own: Replica) -> String? {
    if path == "/v1/schema", request.headers.isEmpty {
      return """
        {"classes":[{"class":"Article","replicationConfig":{"factor":\(replicas.count)},
        "shardingConfig":{"desiredCount":3},\(settings)}]}
        """
    }
    func id(_ number: Int) -> String { "\(10_000 + number)" }
    let properties = #""properties":{"version":\#(own.version)}"#
    func object(_ number: Int) -> String {
      let vector: String =
        number < own.withoutVector ? "" : #","vector":[1],"vectors":{"title":[1],"body":[1]}"#
      return
        #"{"id":"\#(id(number))","lastUpdateTimeUnix":\#(own.version),\#(properties)\#(vector)}"#
    }
    if path.hasPrefix("/v1/objects/") {
      return (0..<own.objects).first { path.contains(id($0)) }.map(object)
    }
    if path.hasPrefix("/v1/objects") {
      let after: Substring = path.text(after: "after=").prefix(while: \.isNumber)
      let objects: [String] = (0..<own.objects).filter { id($0) > after }.map(object)
      return #"{"objects":[\#(objects.joined(separator: ","))]}"#
    }
    guard let query = request.body else { return nil }
    let isSearch: Bool = query.contains("near")
    let slice: String = query.idPrefix
    let ids: [String] = ((isSearch ? own.withoutVector + own.unindexed : 0)..<own.objects).map(id)
      .dropLast(query.contains("where") ? own.unfiltered : 0).filter { $0.hasPrefix(slice) }
    if query.contains("Get") {
      let rows: [String] = ids.map { #"{"_additional":{"id":"\#($0)"}}"# }
      return #"{"data":{"Get":{"Article":[\#(rows.joined(separator: ","))]}}}"#
    }
    let surplus: Int = own.surplus ?? 0
    let count: Int = ids.count + (isSearch || !id(0).hasPrefix(slice) ? 0 : surplus)
    return #"{"data":{"Aggregate":{"Article":[{"meta":{"count":\#(count)}}]}}}"#
  }

  // MARK: The engine

  func docker(_ call: EngineCall) throws -> String {
    let words = call.arguments
    guard !isInterrupted else { throw RepairError.interrupted }
    if let output = engine.withLock({ $0 })(words) { return output }
    if words.contains("ls") { throw RepairError.unexpected("no such folder") }
    if words.contains(where: { $0.contains(ShardCopy.listing) }),
      let number = Int(words[3].suffix(1))
    {
      return replicas[number - 1].files.map { "9 ./\($0)/lsm/objects/1.db\n" }.joined()
    }
    if words.contains(where: { $0.hasSuffix("\nls") }) { return "before-repair\n" }
    if words.contains("wget") { log("requested a rebuild") }
    if words.contains("df") { return "/dev/sda 100 10 90 10% /data" }
    if words.contains("--all") { return "id" }
    if words.first == "container" {
      return #"[{"Config":{"Env":["ASYNC_INDEXING=true","DEBUG_ENDPOINTS_ENABLED=true"]}}]"#
    }
    guard words.contains("config") else { return "" }
    let more: String = variables.map { #""\#($0.key)":"\#($0.value)","# }.joined()
    let services: [String] = (1...replicas.count).map {
      """
      "weaviate-\($0)":{"image":"a/weaviate:1","ports":[{"target":8080,"published":"\($0)"}],
      "environment":{\(more)"CLUSTER_HOSTNAME":"node\($0)","DISABLE_GRAPHQL":"\(!replicas[$0 - 1].hasGraphQL)",
      "QUERY_MAXIMUM_RESULTS":"\(maxResults)","ASYNC_INDEXING":"true","DEBUG_ENDPOINTS_ENABLED":"true"}}
      """
    }
    return #"{"services":{\#(services.joined(separator: ","))}}"#
  }

  func size(of path: String) -> Int? { read(path)?.count }
  func read(_ path: String) -> String? { files.withLock { $0[path] } }
  func write(_ text: String, to path: String) {
    guard !isInterrupted else { return }
    files.withLock { $0[path] = text }
    countChange()
  }
  func countChange() { changesLeft.withLock { $0 -= 1 } }
  func entries(of folder: String) -> [String] {
    let prefix: String = folder == "." ? "" : folder + "/"
    let paths: [String] = files.withLock { Array($0.keys) }
    return paths.filter { $0.hasPrefix(prefix) }.map { String($0.dropFirst(prefix.count)) }
  }
  var freeKilobytes: Int? { nil }
  var reachesContainers: Bool { false }
  func isTaken(_ port: PublishedPort) -> Bool { false }
  func take(_ snapshot: ClusterSnapshot) throws -> String {
    throw RepairError.unexpected("no disk")
  }
  func save(_ folder: NodeFolder, as archive: String) throws {
    throw RepairError.unexpected("no disk")
  }
  func load(_ archive: String, into folder: NodeFolder) throws {
    throw RepairError.unexpected("no disk")
  }
  func diagnose(_ project: String) -> (certain: [String], doubtful: [String]) {
    for service in killsInEvents.withLock({ $0 }) {
      _ = damage(of: service, in: project) { $0.noteKill(before: 0) }
    }
    return ([], [])
  }
  func damage(of service: String, in project: String?, _ change: (inout KnownDamage) -> Void)
    -> KnownDamage
  {
    var damage: KnownDamage = damages.withLock { $0[service] } ?? KnownDamage()
    change(&damage)
    damages.withLock { [damage] in $0[service] = damage }
    return damage
  }
  func replace(_ path: String, _ before: [UInt8], by after: [UInt8]) {}
  func rename(_ path: String, to newPath: String) {}
  func remove(_ path: String) {}
  func setEnvironment(_ values: [String: [String: String?]]) {}
  var now: Double { clock.withLock { $0 } }
  /// Nothing changes here, so one pause ends every wait.
  func pause(_ seconds: Double) { clock.withLock { $0 += 1000 } }
  var isInterrupted: Bool { changesLeft.withLock { $0 <= 0 } }
  func ask(_ question: String) -> String? { user.withLock { $0 }(question) }
  func log(_ line: String) { lines.withLock { $0.append(line) } }
  var printed: String { lines.withLock { $0.joined(separator: "\n") } }
}

extension HTTPRequest {
  /// Whether it reads an object from several replicas, and so repairs those that differ.
  var canRepairReplicas: Bool {
    if let body { return body.contains("nearObject") || body.contains("consistencyLevel") }
    return url.contains("/v1/objects/") && !url.contains("consistency_level=ONE")
      && !url.contains("node_name=")
  }
}

extension String {
  func text(after word: String) -> Substring {
    firstRange(of: word).map { self[$0.upperBound...] } ?? ""
  }

  /// What stands before the star in the filter of a GraphQL request.
  var idPrefix: String {
    guard let star = firstIndex(of: "*"), let quote = self[..<star].lastIndex(of: "\"") else {
      return ""
    }
    return String(self[quote..<star].dropFirst())
  }
}
