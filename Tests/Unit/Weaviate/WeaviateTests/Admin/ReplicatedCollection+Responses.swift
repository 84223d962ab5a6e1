import JSON

@testable import Weaviate

/// The API of a `ReplicatedCollection`, in the forms that real servers answered with.
extension ReplicatedCollection {
  private static let conflict: String =
    "cannot achieve consistency level ALL: read repair error: conflict: object has been deleted "
    + "on another replica"

  static func uuid(_ id: Int) -> String { "\(id)00000-0000-4000-8000-000000000000" }

  /// The id at the start of a UUID.
  static func id(_ text: some StringProtocol) -> Int? { Int(text.prefix(3)) }

  /// Nil for a request that is not about the collection.
  mutating func respond(to request: HTTPRequest, path: String, on node: Int) -> HTTPResponse? {
    let body: JSONValue = JSONValue((request.body ?? "").utf8) ?? .null
    switch path {
    case "/v1/schema": return Self.success(#"{"classes":[\#(settings)]}"#)
    case "/v1/schema/Article":
      if request.method == .put { updateSettings(body["replicationConfig"]) }
      return Self.success(settings)
    case "/v1/schema/Article/tenants":
      let state: String = isSecondTenantActive ? "HOT" : "COLD"
      return Self.success(#"[{"name":"a"},{"name":"b","activityStatus":"\#(state)"}]"#)
    case "/v1/graphql": return respond(toQuery: request.body ?? "", on: node)
    case "/v1/batch/objects?consistency_level=ALL":
      return Self.results((body["objects"]?.elements ?? []).map { write($0) })
    case "/v1/batch/references?consistency_level=ALL":
      return Self.results(body.elements.map { addReference($0) })
    default: break
    }
    guard path.hasPrefix("/v1/objects") else { return nil }
    if path.contains("tenant=b"), isSecondTenantActive { return Self.success(#"{"objects":[]}"#) }
    guard path.contains("tenant=a") == hasTenants else { return Self.failure(422, "wrong tenant") }
    guard let id = Self.id(path.text(after: "/Article/")) else {
      let start = String(path.text(after: "after=").prefix { $0 != "&" })
      let later: [Int: Entry] = listing(on: node).filter { Self.uuid($0.key) > start }
      // Short pages make every comparison cross several of them.
      let page = later.sorted { $0.key < $1.key }.prefix(17).map { object($0.key, $0.value) }
      return Self.success(#"{"objects":[\#(page.joined(separator: ","))]}"#)
    }
    return respond(toObject: id, request, on: node)
  }

  /// The answer of a node's data port about the ids in the body.
  mutating func digests(for request: HTTPRequest, path: String, on node: Int) -> HTTPResponse {
    let shard = String(path.text(after: "/replicas/indices/Article/shards/").prefix { $0 != "/" })
    if !shards(on: node).contains(shard) {
      misuses.append("asked node \(node) about the shard \(shard)")
      guard release.createsAskedShard else {
        let text: String = "digest objects: shard \"\(shard)\" not found locally\n"
        return HTTPResponse(status: 500, body: Array(text.utf8))
      }
    }
    let ids: [String] = (JSONValue((request.body ?? "").utf8)?.elements ?? []).compactMap(\.string)
    let rows: [String] = ids.map { uuid in
      let id: Int = Self.id(uuid) ?? 0
      let entry: Entry? = shardNames[self.shard(of: id)] == shard ? replicas[node][id] : nil
      let isDeleted: Bool = entry != nil && entry?.content == nil
      return
        #"{"ID":"\#(uuid)","Version":0,"UpdateTime":\#(entry?.time ?? 0),"Err":"","Deleted":\#(isDeleted)}"#
    }
    return Self.success("[\(rows.joined(separator: ","))]")
  }

  // MARK: Reads

  private mutating func respond(toObject id: Int, _ request: HTTPRequest, on node: Int)
    -> HTTPResponse
  {
    if request.method == .delete {
      clock += 1
      for holder in holders(of: id) { replicas[holder][id] = .deleted(time: clock) }
      return HTTPResponse(status: 204)
    }
    var asked: Int = node
    if let number = Int(request.url.text(after: "node_name=node").prefix(1)) {
      asked = number - 1
      guard holders(of: id).contains(asked) else {
        return Self.failure(500, "shard does not exist locally")
      }
    }
    if request.canRepairReplicas {
      let isKept: Bool = !earlierStrategies.isEmpty && strategy == Self.timeBased
      if isConflict(id), !isKept { misuses.append("read the conflict \(id) above ONE") }
      guard repair(id) else { return Self.failure(500, Self.conflict) }
    }
    guard let entry = listing(on: asked)[id] else { return HTTPResponse(status: 404) }
    return Self.success(object(id, entry))
  }

  private mutating func respond(toQuery query: String, on node: Int) -> HTTPResponse {
    guard hasGraphQL else { return Self.failure(422, "graphql api is disabled") }
    guard Int(query.text(after: "limit:").prefix(while: \.isNumber)) ?? 0 <= maxResults else {
      return Self.failure(422, "query maximum results exceeded")
    }
    let start = String(query.text(after: #"after:\""#).prefix { $0 != "\\" })
    let prefix: String = query.idPrefix
    var ids: [Int] = listing(on: node).keys.filter { id in
      Self.uuid(id) > start && Self.uuid(id).hasPrefix(prefix)
    }
    if query.contains(#"tenant:\"b"#) { ids = [] }
    if query.contains("Aggregate") {
      return Self.success(#"{"data":{"Aggregate":{"Article":[{"meta":{"count":\#(ids.count)}}]}}}"#)
    }
    // Search misses the leftovers of deletes, as after a kill, so that an index test reads them.
    if query.contains("nearVector") { ids.removeAll { acknowledged[$0] == nil } }
    for id in ids where query.contains("consistencyLevel:ALL") {
      if isConflict(id) || factor < 3 { misuses.append("read \(id) in a page at ALL") }
      repair(id, erasingVectors: release.erasesVectorsInPages && !holders(of: id).contains(node))
    }
    let rows: [String] = ids.sorted().map { #"{"_additional":{"id":"\#(Self.uuid($0))"}}"# }
    return Self.success(#"{"data":{"Get":{"Article":[\#(rows.joined(separator: ","))]}}}"#)
  }

  // MARK: Writes

  private mutating func updateSettings(_ replication: JSONValue?) {
    earlierStrategies.append(strategy)
    strategy = replication?["deletionStrategy"]?.string ?? ""
    isAsync = replication?["asyncEnabled"]?.bool ?? false
    propagate()
  }

  /// Returns why the object is rejected.
  private mutating func write(_ object: JSONValue) -> String? {
    guard let id = Self.id(object["id"]?.string ?? ""),
      let value = object["properties"]?["value"]?.integer,
      object["tenant"]?.string == (hasTenants ? "a" : nil)
    else { return "invalid object" }
    let references: [Int] = (object["properties"]?["see"]?.elements ?? []).compactMap { reference in
      Self.id((reference["beacon"]?.string ?? "").text(after: "/Article/"))
    }
    for target in references {
      guard repair(target), listing(on: 0)[target] != nil else {
        return "invalid cref: \(Self.conflict)"
      }
    }
    let vector: JSONValue? = hasNamedVectors ? object["vectors"]?["title"] : object["vector"]
    let content = Content(
      value: value, vector: vector?.elements.first?.integer, references: references,
      hash: object["properties"]?["file"]?.integer.map { $0 * 31 })
    clock += 1
    for node in holders(of: id) { store(.object(time: clock, content), as: id, on: node) }
    return nil
  }

  /// Only with tenants must the target exist.
  private mutating func addReference(_ item: JSONValue) -> String? {
    guard let id = Self.id((item["from"]?.string ?? "").text(after: "/Article/")),
      let target = Self.id((item["to"]?.string ?? "").text(after: "/Article/")),
      var content = listing(on: 0)[id]?.content,
      item["tenant"]?.string == (hasTenants ? "a" : nil)
    else { return "invalid reference" }
    if hasTenants, listing(on: 0)[target] == nil { return "target: object not found" }
    content.references.append(target)
    clock += 1
    for node in holders(of: id) { store(.object(time: clock, content), as: id, on: node) }
    return nil
  }

  // MARK: Bodies

  private var settings: String {
    let vectors: String = hasNamedVectors ? #""vectorConfig":{"title":{},"body":{}},"# : ""
    return """
      {"class":"Article","multiTenancyConfig":{"enabled":\(hasTenants)},\(vectors)"properties":[\
      {"name":"value","dataType":["int"]},{"name":"see","dataType":["Article"]},\
      {"name":"file","dataType":["blobHash"]}],"replicationConfig":\
      {"asyncEnabled":\(isAsync),"deletionStrategy":"\(strategy)","factor":\(factor)}}
      """
  }

  func object(_ id: Int, _ entry: Entry) -> String {
    guard let content = entry.content else { return "null" }
    var properties: [String] = [#""value":\#(content.value)"#]
    if let hash = content.hash { properties.append(#""file":"\#(hash)""#) }
    let beacons: [String] = content.references.map { target in
      #"{"beacon":"weaviate://localhost/Article/\#(Self.uuid(target))"}"#
    }
    if !beacons.isEmpty { properties.append(#""see":[\#(beacons.joined(separator: ","))]"#) }
    var members: [String] = [
      #""class":"Article","id":"\#(Self.uuid(id))","lastUpdateTimeUnix":\#(entry.time)"#,
      #""properties":{\#(properties.joined(separator: ","))}"#,
    ]
    if hasTenants { members.append(#""tenant":"a""#) }
    if let vector = content.vector {
      members.append(
        hasNamedVectors
          ? #""vectors":{"body":[\#(vector)],"title":[\#(vector)]}"# : #""vector":[\#(vector)]"#)
    }
    return "{\(members.joined(separator: ","))}"
  }

  /// A batch has status 200, whatever happened to its items.
  private static func results(_ failures: [String?]) -> HTTPResponse {
    let items: [String] = failures.map { failure in
      guard let failure else { return #"{"result":{"status":"SUCCESS"}}"# }
      return #"{"result":{"errors":{"error":[{"message":"\#(failure)"}]},"status":"FAILED"}}"#
    }
    return success("[\(items.joined(separator: ","))]")
  }

  private static func success(_ text: String) -> HTTPResponse {
    HTTPResponse(status: 200, body: Array(text.utf8))
  }

  static func failure(_ status: Int, _ message: String) -> HTTPResponse {
    HTTPResponse(status: status, body: Array(#"{"error":[{"message":"\#(message)"}]}"#.utf8))
  }
}
