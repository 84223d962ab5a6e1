import Basics
import WeaviateCopy
import JSON
import Synchronization
import Weaviate

/// The requests that repairs share.
extension ClusterRepair {
  /// Sends a request with each key that the node may take, and last without one.
  ///
  /// With `isOptional`, a forbidden endpoint is returned like any other failure. A read above
  /// consistency ONE needs a `permit`.
  func send(
    _ node: RepairNode, _ path: String, _ method: HTTPRequest.Method = .get, body: String? = nil,
    headers: [String] = [], isOptional: Bool = false, permit: RepairingReader.Permit? = nil
  ) throws -> HTTPResponse {
    guard !host.isInterrupted else { throw RepairError.interrupted }
    guard permit != nil || !RepairingReader.isRepairing(method, path, body: body) else {
      throw RepairError.failed(
        "\(path) was not sent, because it could change replicas",
        next: "Report this as a bug in logtriage")
    }
    var request = HTTPRequest(
      method, try base(of: node) + path, headers: headers, body: body, timeout: 60)
    var denial: HTTPResponse?
    for key in try keys(of: node).map(Optional.some) + [nil] {
      request.bearer = key
      let response = transport.response(to: request)
      guard response.isDenied, !response.isUnavailable else { return response }
      denial = denial ?? response
      // This server error refuses every key, and a limited one would add a denial to the node's log.
      if response.message.contains("invalid domain") { break }
    }
    if isOptional, let denial { return denial }
    throw refusal(
      .keyRefused, "\(node.service) refuses \(path) (\(denial?.message ?? ""))",
      next: "Put an administrator's key into WEAVIATE_API_KEY, or name its file with --key-file")
  }

  /// The highest limit that all nodes accept.
  var maxResults: Int {
    nodes.map { NodeReader.maxResults(setting: $0.environment["QUERY_MAXIMUM_RESULTS"]) }.min() ?? 1
  }

  /// The keys to try, the user's first.
  ///
  /// One that may not see the cluster goes last, since its lists would silently omit things.
  private func keys(of node: RepairNode) throws -> [String] {
    let all: [String] = options.keys(node).distinct()
    guard node.hasRBAC, all.count > 1 else { return all }
    if let known = memory.keys.withLock({ $0[node.service] }) { return known }
    let url: String = try base(of: node) + KeyPermissions.path
    let response = transport.response(to: HTTPRequest(.get, url, bearer: all[0], timeout: 60))
    guard !response.isUnavailable else { return all }
    let info = JSONValue(response.body)
    let isFit: Bool = info?["roles"]?.elements.isEmpty == false && KeyPermissions(info).seesCluster
    let ordered: [String] = isFit ? all : all.dropFirst() + [all[0]]
    memory.keys.withLock { $0[node.service] = ordered }
    return ordered
  }

  /// The first key that may see the cluster; nil for a node that needs none, or else a refusal.
  func acceptedKey(of node: RepairNode) throws -> String? {
    let path: String = node.hasRBAC ? "/v1/cluster/statistics" : "/v1/schema"
    _ = try send(node, path)
    let url: String = try base(of: node) + path
    return try keys(of: node).first { key in
      let response = transport.response(to: HTTPRequest(.get, url, bearer: key, timeout: 60))
      return !response.isDenied || response.isUnavailable
    }
  }

  /// The body of a response that must have status 200.
  @discardableResult
  func require(
    _ node: RepairNode, _ path: String, _ method: HTTPRequest.Method = .get, body: String? = nil
  ) throws -> JSONValue {
    let response = try send(node, path, method, body: body)
    guard response.status == 200 else {
      throw RepairError.unexpected(node.answer(response, to: method, path))
    }
    return JSONValue(response.body) ?? .null
  }

  /// Repeats a request for half a minute, and fails unless it gets an expected response.
  @discardableResult
  func sendUntilAnswered(
    _ node: RepairNode, _ path: String, _ method: HTTPRequest.Method = .get, body: String? = nil,
    permit: RepairingReader.Permit? = nil, isExpected: (HTTPResponse) -> Bool
  ) throws -> HTTPResponse {
    var response = HTTPResponse(status: 0)
    let problem: String? = try poll(for: 30) {
      response = try send(node, path, method, body: body, permit: permit)
      return isExpected(response) ? nil : node.answer(response, to: method, path)
    }
    if let problem { throw RepairError.unexpected(problem) }
    return response
  }

  /// Whether `/v1/.well-known/ready`, or `live`, returns with success.
  func isReady(_ node: RepairNode, _ state: String = "ready") throws -> Bool {
    let request = HTTPRequest(.get, try base(of: node) + "/v1/.well-known/\(state)", timeout: 5)
    return transport.response(to: request).isSuccess
  }

  /// The members that a node sees; empty before 1.25, or if the request fails.
  func statistics(of node: RepairNode) throws -> [RaftStatistics] {
    let list = JSONValue(try send(node, "/v1/cluster/statistics").body)?["statistics"]
    return (list?.elements ?? []).compactMap(RaftStatistics.init)
  }

  /// What a node says of itself in RAFT.
  func ownStatistics(of node: RepairNode) throws -> RaftStatistics? {
    try statistics(of: node).first { $0.name == node.name }
  }

  /// The members with their shards.
  func members(asking node: RepairNode) throws -> [NodeStatus] {
    NodeStatus.all(in: try require(node, "/v1/nodes?output=verbose"))
  }

  /// The leaders that these nodes name, sorted.
  func leaders(of nodes: [RepairNode]) throws -> [String] {
    Set(try nodes.flatMap { try statistics(of: $0).map(\.leader) }).subtracting([""]).sorted()
  }

  /// The collections in the schema, sorted by name.
  func collections(on node: RepairNode) throws -> [CollectionSchema] {
    guard let list = try require(node, "/v1/schema")["classes"] else {
      throw RepairError.unexpected("\(node.service) does not return its schema")
    }
    return list.elements.compactMap(CollectionSchema.init).filter { NodeQuery.isPlain($0.name) }
      .sorted { $0.name < $1.name }
  }

  func readyNodes() throws -> [RepairNode] { try nodes.filter { try isReady($0) } }

  /// A ready node, for requests about the whole cluster.
  func readyNode() throws -> RepairNode {
    guard let node = try nodes.first(where: { try isReady($0) }) else {
      throw try refusal(needing: nodes, "no node is ready")
    }
    return node
  }

  /// The option, after a space, with which a printed `curl` command sends the key; empty without one.
  private var curlKeyOption: String {
    options.keys(nodes[0]).isEmpty ? "" : #" -H "Authorization: Bearer $WEAVIATE_API_KEY""#
  }

  /// The shell command that replaces a piece of a collection's settings; no piece has `/` or `'`.
  func settingCommand(_ collection: String, replacing old: String, by new: String) throws -> String
  {
    let key: String = curlKeyOption
    let url: String = Self.shellLine(["\(printedBase(of: nodes[0]))/v1/schema/\(collection)"])
    return "curl -s\(key) \(url) | sed 's/\(old)/\(new)/' | "
      + "curl -s\(key) -X PUT -H 'Content-Type: application/json' -d @- \(url)"
  }

  /// A collection, or its active tenants.
  func partitions(of collection: CollectionSchema, on node: RepairNode) throws -> [CopyPartition] {
    try tenants(of: collection, on: node).active
  }

  /// The partitions that can be read, and the number of tenants that cannot.
  func tenants(
    of collection: CollectionSchema, on node: RepairNode
  ) throws -> (active: [CopyPartition], inactive: Int) {
    guard collection.hasTenants else { return ([CopyPartition(collection: collection.name)], 0) }
    let all = TenantList(try require(node, "/v1/schema/\(collection.name)/tenants"))
    let active = all.active.map { CopyPartition(collection: collection.name, tenant: $0) }
    return (active, all.inactive.count)
  }

  /// The count of a node's own objects, with dead entries; nil if it cannot count them.
  func upperBound(of partition: CopyPartition, on node: RepairNode) throws -> Int? {
    OwnCount.read(try send(node, "/v1/graphql", .post, body: OwnCount.query(partition)), partition)
  }
}
