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
    if request.method == .delete, path.hasPrefix("/v1/batch/objects?consistency_level=ALL") {
      guard path.contains("tenant=a") == hasTenants else {
        return Self.failure(422, "wrong tenant")
      }
      return deleteMatch(of: body, through: node)
    }
    switch path {
    case "/v1/schema": return Self.success(#"{"classes":[\#(settings)]}"#)
    case "/v1/schema/Article":
      if request.method == .put { updateSettings(body["replicationConfig"]) }
      return Self.success(settings)
    case "/v1/schema/Article/tenants":
      let state: String = isSecondTenantActive ? "HOT" : "COLD"
      return Self.success(#"[{"name":"a"},{"name":"b","activityStatus":"\#(state)"}]"#)
    case "/v1/graphql": return respond(toQuery: request.body ?? "", on: node)
    case "/v1/objects?consistency_level=ALL": return create(body)
    case "/v1/batch/objects?consistency_level=ALL":
      return Self.results((body["objects"]?.elements ?? []).map { write($0) })
    case "/v1/batch/references?consistency_level=ALL":
      return Self.results(body.elements.map { addReference($0) })
    case _ where path.hasPrefix("/v1/objects/Item/"):
      return Self.success(#"{"class":"Item","id":"\#(Self.uuid(Self.item))"}"#)
    default: break
    }
    guard path.hasPrefix("/v1/objects") else { return nil }
    if request.method == .put, !path.contains("/references/") { return replace(body) }
    if path.contains("tenant=b"), isSecondTenantActive { return Self.success(#"{"objects":[]}"#) }
    guard path.contains("tenant=a") == hasTenants else { return Self.failure(422, "wrong tenant") }
    guard let id = Self.id(path.text(after: "/Article/")) else {
      let start = String(path.text(after: "after=").prefix { $0 != "&" })
      let later: [Int: Entry] = listing(on: node).filter { Self.uuid($0.key) > start }
      // Short pages make every comparison cross several of them.
      let page = later.sorted { $0.key < $1.key }.prefix(17).map { object($0.key, $0.value) }
      return Self.success(#"{"objects":[\#(page.joined(separator: ","))]}"#)
    }
    if request.method == .put, path.contains("/references/see") {
      return replaceReferences(of: id, by: body)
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
      delete(id, at: clock)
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
      if isConflict(id) { misuses.append("read the conflict \(id) above ONE") }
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

  /// A replica that has deleted the object already keeps its own time.
  private mutating func delete(_ id: Int, at time: Int?) {
    for holder in holders(of: id) where replicas[holder][id]?.content != nil {
      replicas[holder][id] = .deleted(time: time)
    }
  }

  /// A batch delete of one id matches only what the asked node lists.
  private mutating func deleteMatch(of body: JSONValue, through node: Int) -> HTTPResponse {
    let id: Int = Self.id(body["match"]?["where"]?["valueText"]?.string ?? "") ?? 0
    let matches: Int = listing(on: node)[id] == nil ? 0 : 1
    if matches > 0 { delete(id, at: body["deletionTimeUnixMilli"]?.integer) }
    return Self.success(#"{"results":{"failed":0,"matches":\#(matches),"successful":\#(matches)}}"#)
  }

  private static func target(of beacon: JSONValue?) -> Int? {
    beacon?.string?.split(separator: "/").last.flatMap(id)
  }

  /// The server checks each target by a read at the level of the write; returns why it refuses.
  private mutating func refusal(ofTargets targets: [Int]) -> String? {
    for target in targets where target != Self.item {
      if isConflict(target) { misuses.append("referred to the conflict \(target)") }
      guard repair(target) else { return "invalid cref: \(Self.conflict)" }
      if listing(on: 0)[target] == nil { return "no object with id \(Self.uuid(target)) found" }
    }
    return nil
  }

  /// No change of a reference list makes the server compute a centroid.
  private mutating func replaceReferences(of id: Int, by list: JSONValue) -> HTTPResponse {
    guard var content = listing(on: 0)[id]?.content else { return HTTPResponse(status: 404) }
    content.references = list.elements.compactMap { Self.target(of: $0["beacon"]) }
    if let reason = refusal(ofTargets: content.references) { return Self.failure(422, reason) }
    clock += 1
    for node in holders(of: id) { store(.object(time: clock, content), as: id, on: node) }
    return Self.success("")
  }

  /// The test for an existing id is a read at the level of the write.
  private mutating func create(_ object: JSONValue) -> HTTPResponse {
    let id: Int = Self.id(object["id"]?.string ?? "") ?? 0
    guard repair(id) else { return Self.failure(500, Self.conflict) }
    guard listing(on: 0)[id] == nil else {
      return Self.failure(422, "id '\(Self.uuid(id))' already exists")
    }
    return write(object).map { Self.failure(422, $0) } ?? Self.success(object.line)
  }

  /// A PUT first reads the object at the level of the write, which repairs it.
  private mutating func replace(_ object: JSONValue) -> HTTPResponse {
    let id: Int = Self.id(object["id"]?.string ?? "") ?? 0
    if isConflict(id) { misuses.append("put the conflict \(id)") }
    guard repair(id) else { return Self.failure(500, Self.conflict) }
    guard listing(on: 0)[id] != nil else { return HTTPResponse(status: 404) }
    return write(object).map { Self.failure(422, $0) } ?? Self.success(object.line)
  }

  /// Returns why the object is rejected.
  private mutating func write(_ object: JSONValue) -> String? {
    guard let id = Self.id(object["id"]?.string ?? ""),
      let value = object["properties"]?["value"]?.integer,
      object["tenant"]?.string == (hasTenants ? "a" : nil)
    else { return "invalid object" }
    let references: [Int] = (object["properties"]?["see"]?.elements ?? []).compactMap { reference in
      Self.target(of: reference["beacon"])
    }
    if let reason = refusal(ofTargets: references) { return reason }
    let given: JSONValue? = hasNamedVectors ? object["vectors"]?["title"] : object["vector"]
    let content = Content(
      value: value, vector: vector(given: given?.elements.first?.integer, references: references),
      references: references, hash: object["properties"]?["file"]?.integer.map { $0 * 31 },
      extra: object["properties"]?["extra"]?.integer, text: object["properties"]?["text"]?.string)
    clock += 1
    for node in holders(of: id) { store(.object(time: clock, content), as: id, on: node) }
    return nil
  }

  /// Only with tenants must the target exist.
  private mutating func addReference(_ item: JSONValue) -> String? {
    guard let id = Self.id((item["from"]?.string ?? "").text(after: "/Article/")),
      let target = Self.target(of: item["to"]),
      var content = listing(on: 0)[id]?.content,
      item["tenant"]?.string == (hasTenants ? "a" : nil)
    else { return "invalid reference" }
    if hasTenants, target != Self.item, listing(on: 0)[target] == nil {
      return "target: object not found"
    }
    content.references.append(target)
    clock += 1
    for node in holders(of: id) { store(.object(time: clock, content), as: id, on: node) }
    return nil
  }

  // MARK: Bodies

  private var settings: String {
    let named: String = hasCentroid ? #"{"vectorizer":{"ref2vec-centroid":{}}}"# : "{}"
    let unnamed: String = hasCentroid ? #""vectorizer":"ref2vec-centroid","# : ""
    let vectors: String =
      hasNamedVectors ? #""vectorConfig":{"title":\#(named),"body":\#(named)},"# : unnamed
    return """
      {"class":"Article","multiTenancyConfig":{"enabled":\(hasTenants)},\(vectors)"properties":[\
      {"name":"value","dataType":["int"]},{"name":"see","dataType":["Article","Item"]},\
      {"name":"extra","dataType":["int"]},\
      {"name":"file","dataType":["blobHash"]}],"replicationConfig":\
      {"asyncEnabled":\(isAsync),"deletionStrategy":"\(strategy)","factor":\(factor)}}
      """
  }

  func object(_ id: Int, _ entry: Entry) -> String {
    guard let content = entry.content else { return "null" }
    var properties: [String] = [#""value":\#(content.value)"#]
    if let hash = content.hash { properties.append(#""file":"\#(hash)""#) }
    if let extra = content.extra { properties.append(#""extra":\#(extra)"#) }
    if let text = content.text { properties.append(#""text":"\#(text)""#) }
    let beacons: [String] = content.references.map { target in
      let collection: String = target == Self.item ? "Item" : "Article"
      return #"{"beacon":"weaviate://localhost/\#(collection)/\#(Self.uuid(target))"}"#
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
