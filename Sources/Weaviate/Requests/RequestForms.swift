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
    case .count, .ownCount, .firstObject: "/v1/graphql"
    }
  }

  /// The maximum response size; it is small for requests that are sent per collection.
  private var maxResponseBytes: Int {
    switch self {
    case .ready, .live, .firstObject: 1 << 16
    case .meta, .count, .ownCount, .shards, .shardingState, .nodesOf: 1 << 20
    case .tenants, .operations: 4 << 20
    case .nodes, .nodesVerbose, .statistics, .schema, .schemaLocal: 32 << 20
    }
  }

  /// The HTTP request; the collection's name must be plain.
  func httpRequest(at base: String, bearer: String?, timeout: Double) -> HTTPRequest {
    var request = HTTPRequest(.get, base + path, bearer: bearer, timeout: timeout)
    request.maxResponseBytes = maxResponseBytes
    if self == .schemaLocal { request.headers = ["consistency: false"] }
    switch self {
    case .count(let collection):
      request.method = .post
      request.body = #"{"query":"{ Aggregate { \#(collection) { meta { count } } } }"}"#
    case .ownCount(let collection):
      let filter = #"where:{path:[\"id\"],operator:Like,valueText:\"*\"}"#
      request.method = .post
      request.body = #"{"query":"{ Aggregate { \#(collection)(\#(filter)) { meta { count } } } }"}"#
    case .firstObject(let collection):
      request.method = .post
      request.body = #"{"query":"{ Get { \#(collection)(limit:1) { _additional { id } } } }"}"#
    default: break
    }
    return request
  }
}
