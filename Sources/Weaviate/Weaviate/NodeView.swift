import Findings
import JSON

/// The parsed responses of one node.
package struct NodeView: Sendable {
  /// A request that failed.
  struct Failure: Sendable {
    var source: String
    /// The HTTP status; 0 without a connection.
    var status: Int
    /// The server's error message, truncated.
    var message: String

    var isOfDisabledAPI: Bool { message.contains("api is disabled") }
  }

  package var service: String
  /// The node's own name, where known (CLUSTER_HOSTNAME).
  package var node: String?
  package var version: String?
  /// The status of the readiness request; nil when it was not queried.
  package var ready: Int?
  package var nodes: [NodeStatus]?
  var statistics: [RaftStatistics]?
  /// The schema that this node itself holds.
  package var localSchema: [CollectionSchema]?
  /// The schema with the default consistency, which is the leader's.
  package var schema: [CollectionSchema]?
  /// Shard name → status, per collection.
  var shardStatuses: [String: [String: String]] = [:]
  /// Shard name → node → status of its replica, per collection; from 1.40 on.
  var replicaStatuses: [String: [String: [String: String]]] = [:]
  /// Shard name → assigned nodes, per collection.
  var assigned: [String: [String: [String]]] = [:]
  /// Objects per collection as counted through this node.
  package var counts: [String: Int] = [:]
  /// Objects per collection that this node holds itself, where it was queried with a filter.
  package var ownCounts: [String: Int] = [:]
  /// The later count of each collection whose first counts differed.
  var recounts: [String: Int] = [:]
  /// By collection; one node has them for all.
  var comparisons: [String: ReplicaComparison] = [:]
  /// Per collection, how many objects all nodes list with the same ids and versions.
  var equalObjects: [String: Int] = [:]
  /// Whether a request for one object returned one, per collection; missing if it failed.
  var hasObject: [String: Bool] = [:]
  /// Nil unless its vector indexes were tested.
  package var indexes: [IndexReading]?
  /// State of each tenant (`HOT`, `COLD`, `FROZEN`, …), per collection.
  package var tenantStates: [String: [String: String]] = [:]
  /// Moves and copies of replicas that have not ended; nil where the node was not queried.
  var operations: [ReplicaOperation]?
  /// The names of the loaded modules; nil if unknown.
  var modules: Set<String>?
  /// Modules whose meta call failed, with the error.
  var moduleFailures: [String: String] = [:]
  var failures: [SavedResponse.APIRequest: Failure] = [:]
  /// The path of each response.
  var sources: [SavedResponse.APIRequest: String] = [:]

  /// The node's name, or else its service.
  package var displayName: String { node ?? service }

  /// The names in its list of nodes; nil without a list.
  var memberNames: Set<String>? { nodes.map { Set($0.map(\.name)) } }

  /// The names of the collections in its own schema; nil without that schema.
  package var localCollections: Set<String>? { localSchema.map { Set($0.map(\.name)) } }

  /// Whether a count without a filter is local; from 1.37 on it covers all replicas.
  var countsLocally: Bool { VersionRange("<1.37")?.admits(version) ?? true }

  /// Whether any request got an HTTP response.
  package var isReachable: Bool {
    ready.map { $0 != 0 } ?? false || nodes != nil || statistics != nil
      || failures.values.contains { $0.status != 0 }
  }

  /// Whether the API refused because of missing or wrong credentials.
  ///
  /// A 403 with `leader not found` does not count: 1.25 to 1.38 return it for the schema
  /// (`weaviate/weaviate adapters/handlers/rest/handlers_schema.go @v1.32.0`).
  /// Nor does one for the optional replication API: with RBAC, 1.32.5 forbids it even to root.
  package var isUnauthorized: Bool {
    failures.contains { request, failure in
      guard failure.status == 403 else { return failure.status == 401 }
      return !request.path.hasPrefix("/v1/replication/")
        && !failure.message.contains("leader not found")
    }
  }

  /// The collections in which this node counts objects but returns none, sorted.
  var unreadable: [String] {
    ownCounts.filter { $0.value > 0 && hasObject[$0.key] == false }.keys.sorted()
  }

  /// The path of a response, for evidence.
  func source(_ request: SavedResponse.APIRequest) -> String {
    sources[request] ?? failures[request]?.source ?? "api/\(service)"
  }
}

extension NodeView {
  /// The largest parts of a schema, which only the check of several named vectors needs.
  private static let unread: Set<String> = ["invertedIndexConfig", "vectorIndexConfig"]

  /// Adds one response.
  mutating func add(_ response: SavedResponse) {
    sources[response.request] = response.source
    if response.request == .ready {
      ready = response.status
      if response.status == 0 {
        failures[.ready] = Failure(
          source: response.source, status: 0,
          message: String(String(decoding: response.body.prefix(2000), as: UTF8.self).prefix(300)))
      }
      return
    }
    if response.request == .live { return }
    if response.request == .operations, response.status == 200, response.body.isEmpty {
      operations = []
      return
    }
    let isSuccess = (200..<300).contains(response.status)
    guard isSuccess, let value = JSONValue(response.body, leavingOut: Self.unread) else {
      let body = String(decoding: response.body.prefix(2000), as: UTF8.self)
      let reason =
        isSuccess
        ? "the answer is not JSON: \(body.prefix(80))" : Self.message(response.body) ?? body
      failures[response.request] = Failure(
        source: response.source, status: response.status, message: String(reason.prefix(300)))
      return
    }
    let needsAll: Bool =
      response.request == .schema
      && (value["classes"]?.elements ?? []).contains { $0["vectorConfig"]?.members.count ?? 0 > 1 }
    add(needsAll ? JSONValue(response.body) ?? value : value, for: response)
  }

  private mutating func add(_ value: JSONValue, for response: SavedResponse) {
    let listed = value["nodes"]?.elements.compactMap(NodeStatus.init)
    switch response.request {
    case .ready, .live, .repair, .damage, .oldData, .unreadVolume, .otherData, .unusedVolumes:
      break
    case .comparison(let collection):
      comparisons[collection] = ReplicaComparison(value)
    case .equalObjects(let collection):
      equalObjects[collection] = value["count"]?.integer
    case .indexTest:
      indexes = value["indexes"]?.elements.compactMap(IndexReading.init)
    case .meta:
      version = value["version"]?.string
      modules = Set((value["modules"]?.members ?? [:]).keys)
      for (name, module) in value["modules"]?.members ?? [:] {
        if let error = module["error"]?.string { moduleFailures[name] = error }
      }
    case .nodes:
      if let listed { nodes = Self.union(nodes ?? [], listed) }
    case .nodesVerbose:
      if let listed { nodes = Self.union(listed, nodes ?? []) }
    case .nodesOf(let collection):
      addShards(listed ?? [], of: collection)
    case .statistics:
      statistics = value["statistics"]?.elements.compactMap(RaftStatistics.init)
    case .schema:
      schema = value["classes"]?.elements.compactMap(CollectionSchema.init)
    case .schemaLocal:
      localSchema = value["classes"]?.elements.compactMap(CollectionSchema.init)
    case .shards(let collection):
      for shard in value.elements {
        guard let name = shard["name"]?.string else { continue }
        shardStatuses[collection, default: [:]][name] = shard["status"]?.string ?? ""
        replicaStatuses[collection, default: [:]][name] =
          shard["per_node_status"]?.members.compactMapValues(\.string)
      }
    case .shardingState(let collection):
      for shard in value["shardingState"]?["shards"]?.elements ?? [] {
        guard let name = shard["shard"]?.string else { continue }
        assigned[collection, default: [:]][name] =
          (shard["replicas"]?.elements ?? []).compactMap(\.string)
      }
    case .tenants(let collection):
      for tenant in value.elements {
        guard let name = tenant["name"]?.string else { continue }
        tenantStates[collection, default: [:]][name] = tenant["activityStatus"]?.string ?? "HOT"
      }
    case .operations:
      operations = value.elements.compactMap(ReplicaOperation.init).filter { !$0.hasEnded }
    case .firstObject(let collection):
      let rows = value["data"]?["Get"]?[collection]
      if let rows, rows.isArray, value["errors"]?.elements.isEmpty ?? true {
        hasObject[collection] = !rows.elements.isEmpty
      } else {
        addGraphQLError(value, for: response)
      }
    case .count(let collection), .ownCount(let collection), .recount(let collection, _):
      let row = value["data"]?["Aggregate"]?[collection]?.elements.first
      guard let count = row?["meta"]?["count"]?.integer else {
        return addGraphQLError(value, for: response)
      }
      if case .ownCount = response.request {
        ownCounts[collection] = count
      } else if case .recount = response.request {
        recounts[collection] = count
      } else {
        counts[collection] = count
      }
    }
  }

  /// The first list, and members that only the other one has.
  ///
  /// Two responses are made at different times, so a member that keeps restarting may be in only
  /// one.
  private static func union(_ list: [NodeStatus], _ other: [NodeStatus]) -> [NodeStatus] {
    list + other.filter { member in !list.contains { $0.name == member.name } }
  }

  /// Adds one collection's shards to the nodes, where no whole list has them.
  private mutating func addShards(_ list: [NodeStatus], of collection: String) {
    var known = nodes ?? []
    for node in list {
      guard let index = known.firstIndex(where: { $0.name == node.name }) else {
        known.append(node)
        continue
      }
      let listed = known[index].shards ?? []
      guard !listed.contains(where: { $0.collection == collection }) else { continue }
      known[index].shards = listed + (node.shards ?? [])
    }
    nodes = known
  }

  private mutating func addGraphQLError(_ value: JSONValue, for response: SavedResponse) {
    let errors = (value["errors"] ?? value["error"])?.elements ?? []
    let message = errors.first?["message"]?.string ?? "no result"
    failures[response.request] = Failure(source: response.source, status: 200, message: message)
  }

  /// The text of an error body in either of the two shapes that servers use.
  static func message(_ body: [UInt8]) -> String? {
    let value = JSONValue(body)
    return value?["message"]?.string ?? value?["error"]?.elements.first?["message"]?.string
  }
}
