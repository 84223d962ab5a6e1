import Basics
import JSON

extension HTTPRequest {
  /// A GraphQL filter that every object passes; with it a node counts only its own replicas.
  package static let matchAllFilter: String = filter(idPrefix: "")

  static func filter(idPrefix: String) -> String {
    #"where:{path:["id"],operator:Like,valueText:"\#(idPrefix)*"}"#
  }

  /// The path that reads an object from one replica, and changes none.
  ///
  /// The default level, QUORUM, repairs replicas, which can bring back a deleted object.
  /// A `node` must hold the object's shard; without one, the asked node prefers its own replica.
  package static func readOnlyPath(
    ofObject id: String, in collection: String, tenant: String? = nil, includesVector: Bool = false,
    node: String? = nil
  ) -> String {
    let include: String = includesVector ? "&include=vector" : ""
    let tenantQuery: String = tenant.map { "&tenant=\($0)" } ?? ""
    let replica: String = node.map { "node_name=\($0.percentEncoded)" } ?? "consistency_level=ONE"
    return "/v1/objects/\(collection)/\(id)?\(replica)\(include)\(tenantQuery)"
  }

  /// The body of a request to `/v1/graphql`.
  package static func graphQLBody(_ query: String) -> String {
    JSONOutput.members(["query": .string(query)]).line
  }
}

extension SavedResponse.APIRequest {
  /// The path and query of the request.
  package var path: String {
    switch self {
    case .ready: "/v1/.well-known/ready"
    case .live: "/v1/.well-known/live"
    case .meta: "/v1/meta"
    case .nodes: "/v1/nodes"
    case .nodesVerbose: "/v1/nodes?output=verbose"
    case .nodesOf(let collection): "/v1/nodes/\(collection)?output=verbose"
    case .statistics: "/v1/cluster/statistics"
    case .schema, .schemaLocal: "/v1/schema"
    case .shards(let collection): "/v1/schema/\(collection)/shards"
    case .tenants(let collection): "/v1/schema/\(collection)/tenants"
    case .shardingState(let collection):
      "/v1/replication/sharding-state?collection=\(collection)"
    case .operations: "/v1/replication/replicate/list"
    case .count, .ownCount, .recount, .firstObject, .indexTest: "/v1/graphql"
    case .comparison(let collection), .equalObjects(let collection):
      "/v1/objects?class=\(collection)"
    case .repair, .damage, .oldData, .unreadVolume, .otherData, .unusedVolumes: ""
    }
  }

  /// The maximum response size; it is small for requests that are sent per collection.
  private var maxResponseBytes: Int {
    switch self {
    case .ready, .live, .firstObject, .recount, .comparison, .equalObjects, .indexTest, .repair,
      .damage,
      .oldData, .unreadVolume, .otherData, .unusedVolumes:
      1 << 16
    case .meta, .count, .ownCount, .shards, .shardingState, .nodesOf: 1 << 20
    case .tenants, .operations: 4 << 20
    case .nodes, .nodesVerbose, .statistics, .schema, .schemaLocal: 32 << 20
    }
  }

  /// The GraphQL query; nil for a request to the REST API.
  private var graphQL: String? {
    switch self {
    case .count(let collection), .recount(let collection, false):
      "{ Aggregate { \(collection) { meta { count } } } }"
    case .ownCount(let collection), .recount(let collection, true):
      "{ Aggregate { \(collection)(\(HTTPRequest.matchAllFilter)) { meta { count } } } }"
    case .firstObject(let collection): "{ Get { \(collection)(limit:1) { _additional { id } } } }"
    default: nil
    }
  }

  /// The HTTP request; the collection's name must be plain.
  func httpRequest(at base: String, bearer: String?, timeout: Double) -> HTTPRequest {
    let body = graphQL.map(HTTPRequest.graphQLBody)
    return HTTPRequest(
      body == nil ? .get : .post, base + path,
      headers: self == .schemaLocal ? ["consistency: false"] : [], bearer: bearer, body: body,
      timeout: timeout, maxResponseBytes: maxResponseBytes)
  }
}
