import JSON

@testable import Weaviate

/// The replicas of one collection on three nodes, with the faults of one version of Weaviate.
///
/// `RecordedReplicaTests` holds it against what real servers have answered.
struct StoredReplicas {
  /// What one replica has under an id.
  struct Entry: Equatable {
    /// The members `properties`, `vector` and `vectors`; nil after a delete.
    var content: [String: JSONValue]?
    /// 0 for a batch delete.
    var time: Int
  }

  static let versions: [String] = ["1.27.27", "1.32.5", "1.36.21", "1.39.0"]

  var version: String = "1.32.5"
  var name: String = "Article"
  var factor: Int = 3
  var strategy: String = "TimeBasedResolution"
  var hasNamedVectors: Bool = false
  var exists: Bool = true
  var clock: Int = 1_000
  /// The replica that answers too late to be part of a quorum.
  var slowestNode: Int = 1
  var replicas: [[String: Entry]] = [[:], [:], [:]]
  /// The requests that no copy and no check may send.
  private(set) var harmfulRequests: [String] = []
  /// How often a node was asked by name for a shard that it lacks.
  private(set) var misdirectedReads: Int = 0
  private(set) var turn: Int = 0

  private var omitsRemoteVectors: Bool { version == "1.36.21" }
  private var skipsUnchangedWrites: Bool { version != "1.39.0" }
  private var createsUnknownShards: Bool { version < "1.36" }

  /// The nodes of an id's shard, counted from 0.
  func holders(of id: String) -> [Int] {
    let shard: Int = id.utf8.map { Int($0) }.reduce(0, +)
    return (0..<factor).map { (shard + $0) % 3 }
  }

  /// The content that a number stands for.
  func content(_ number: Int) -> [String: JSONValue] {
    let vector: JSONValue = .array([.number(0.5), .number(Double(number))])
    let properties: JSONValue = .object(["title": .string("text \(number)")])
    guard hasNamedVectors else { return ["properties": properties, "vector": vector] }
    return ["properties": properties, "vectors": .object(["a": vector, "m": .array([vector])])]
  }

  /// What the holders of an id have.
  func contents(of id: String) -> [[String: JSONValue]?] {
    holders(of: id).map { replicas[$0][id]?.content }
  }

  /// Writes or deletes an object on all replicas but that of an absent node.
  mutating func write(_ content: [String: JSONValue]?, to id: String, without absent: Int? = nil) {
    clock += 1
    let entry = Entry(content: content, time: content == nil ? 0 : clock)
    for node in holders(of: id) where node != absent { store(entry, id, on: node) }
  }

  /// What a page at ALL does on 1.36.21: the replica has the newest time, and no vector.
  mutating func eraseVectors(of id: String, on node: Int) {
    replicas[node][id]?.content?["vector"] = nil
    replicas[node][id]?.content?["vectors"] = nil
  }

  private mutating func store(_ entry: Entry, _ id: String, on node: Int) {
    let isUnchanged: Bool = entry.content != nil && replicas[node][id]?.content == entry.content
    if !isUnchanged || !skipsUnchangedWrites { replicas[node][id] = entry }
  }

  /// What a read above ONE does to some replicas; returns false if it meets a conflict.
  private mutating func repair(_ id: String, on nodes: [Int]) -> Bool {
    let entries: [Entry] = nodes.compactMap { replicas[$0][id] }
    guard var winner = entries.max(by: { $0.time < $1.time }) else { return true }
    if let delete = entries.first(where: { $0.content == nil }), winner.content != nil {
      if strategy == "NoAutomatedResolution" { return false }
      if strategy == "DeleteOnConflict" { winner = delete }
    }
    for node in nodes where replicas[node][id]?.time != winner.time { store(winner, id, on: node) }
    return true
  }

  /// The node's own replica, or else each holder in turn.
  private func entry(_ id: String, through node: Int) -> Entry? {
    let nodes: [Int] = holders(of: id)
    return replicas[nodes.contains(node) ? node : nodes[turn % nodes.count]][id]
  }

  // MARK: Responses

  /// Nil for a request that is not about the collection.
  mutating func respond(to request: HTTPRequest, target: String, on node: Int) -> HTTPResponse? {
    turn += 1
    let path: [String] = target.prefix { $0 != "?" }.split(separator: "/").map(String.init)
    let query: [String: String] = Self.query(of: target)
    let body: JSONValue = JSONValue((request.body ?? "").utf8) ?? .null
    switch (request.method, path.dropFirst().first, path.count) {
    case (.get, "schema", 2): return Self.json(.object(["classes": .array(exists ? [schema] : [])]))
    case (.get, "schema", 3): return Self.json(schema)
    case (.put, "schema", 3):
      strategy = body["replicationConfig"]?["deletionStrategy"]?.string ?? strategy
      return Self.json(schema)
    case (.post, "schema", 2):
      exists = true
      return Self.json(schema)
    case (.get, "nodes", _): return Self.json(nodes)
    case (.get, "objects", 2): return list(query, through: node)
    case (.get, "objects", 4): return read(path[3], query, through: node)
    case (.post, "objects", 2): return create(body)
    case (.put, "objects", 4):
      write(Self.content(of: body), to: path[3])
      return Self.json(body)
    case (.get, "indices", 7): return digests(of: body, in: path[4], on: node)
    case (.post, "batch", 3):
      let objects: [JSONValue] = body["objects"]?.elements ?? []
      for object in objects { write(Self.content(of: object), to: object["id"]?.string ?? "") }
      let result: JSONValue = .object(["result": .object(["status": .string("SUCCESS")])])
      return Self.json(.array(objects.map { _ in result }))
    case (.post, "graphql", 2): return search(body["query"]?.string ?? "", through: node)
    default: return nil
    }
  }

  private var schema: JSONValue {
    let vector = #"{"vectorIndexType":"hnsw","vectorizer":{"none":{}}}"#
    let vectors: String =
      hasNamedVectors ? #""vectorConfig":{"a":\#(vector),"m":\#(vector)}"# : #""vectorizer":"none""#
    let text: String = """
      {"class":"\(name)",\(vectors),"properties":[{"name":"title","dataType":["text"]}],
      "replicationConfig":{"factor":\(factor),"deletionStrategy":"\(strategy)"}}
      """
    return JSONValue(text.utf8) ?? .null
  }

  private var nodes: JSONValue {
    let rows: [JSONValue] = (0..<3).map { node in
      let shards: [JSONValue] = (0..<factor).map { offset in
        .object([
          "class": .string(name), "name": .string(["a", "b", "c"][(node + 3 - offset) % 3]),
        ])
      }
      return .object([
        "name": .string("node\(node + 1)"), "status": .string("HEALTHY"),
        "version": .string(version), "shards": .array(exists ? shards : []),
      ])
    }
    return .object(["nodes": .array(rows)])
  }

  private func digests(of ids: JSONValue, in shard: String, on node: Int) -> HTTPResponse {
    let rows: [JSONValue] = ids.elements.compactMap(\.string).map { id in
      let entry: Entry? = ["a", "b", "c"][holders(of: id)[0]] == shard ? replicas[node][id] : nil
      return .object([
        "ID": .string(id), "UpdateTime": .number(Double(entry?.time ?? 0)),
        "Deleted": .bool(entry != nil && entry?.content == nil),
      ])
    }
    return Self.json(.array(rows))
  }

  private func ids(through node: Int) -> [String] {
    Set(replicas.flatMap(\.keys)).filter { entry($0, through: node)?.content != nil }.sorted()
  }

  private func list(_ query: [String: String], through node: Int) -> HTTPResponse {
    let later: [String] = ids(through: node).filter { $0 > query["after"] ?? "" }
    let page: [JSONValue] = later.prefix(Int(query["limit"] ?? "") ?? 25).compactMap { id in
      var listed: Entry? = entry(id, through: node)
      if omitsRemoteVectors, !holders(of: id).contains(node) { listed?.content?["vectors"] = nil }
      return object(id, listed, query)
    }
    return Self.json(.object(["objects": .array(page)]))
  }

  private mutating func read(_ id: String, _ query: [String: String], through node: Int)
    -> HTTPResponse
  {
    var asked: Int = node
    if let name = query["node_name"], factor > 1 {
      asked = (Int(name.suffix(1)) ?? 1) - 1
      guard holders(of: id).contains(asked) else {
        misdirectedReads += 1
        guard createsUnknownShards else { return Self.failure(500, "shard not found") }
        harmfulRequests.append("\(id) on \(name)")
        return HTTPResponse(status: 404)
      }
    } else if query["node_name"] == nil, query["consistency_level"] != "ONE" {
      harmfulRequests.append("\(id) above ONE")
      let quorum: [Int] = holders(of: id).filter { factor < 3 || $0 != slowestNode }
      guard repair(id, on: query["consistency_level"] == "ALL" ? holders(of: id) : quorum) else {
        return Self.conflict
      }
    }
    return object(id, entry(id, through: asked), query).map(Self.json)
      ?? HTTPResponse(status: 404)
  }

  /// The test for an existing id is a read at the level of the write.
  private mutating func create(_ object: JSONValue) -> HTTPResponse {
    let id: String = object["id"]?.string ?? ""
    guard repair(id, on: holders(of: id)) else { return Self.conflict }
    guard contents(of: id).allSatisfy({ $0 == nil }) else {
      return Self.failure(422, "id '\(id)' already exists")
    }
    write(Self.content(of: object), to: id)
    return Self.json(object)
  }

  private func search(_ query: String, through node: Int) -> HTTPResponse {
    let prefix: String = String(
      query.prefix { $0 != "*" }.reversed().prefix { $0 != "\"" }.reversed())
    let found: [String] = ids(through: node).filter { !query.contains("*") || $0.hasPrefix(prefix) }
    let isCount: Bool = query.contains("Aggregate")
    let rows: [JSONValue] =
      isCount
      ? [.object(["meta": .object(["count": .number(Double(found.count))])])]
      : found.map { .object(["_additional": .object(["id": .string($0)])]) }
    let data: JSONValue = .object([isCount ? "Aggregate" : "Get": .object([name: .array(rows)])])
    return Self.json(.object(["data": data]))
  }

  // MARK: Forms

  static func content(of object: JSONValue) -> [String: JSONValue] {
    object.members.filter { ["properties", "vector", "vectors"].contains($0.key) }
  }

  static func query(of target: String) -> [String: String] {
    let pairs: [(String, String)] = target.text(after: "?").split(separator: "&").map { pair in
      (String(pair.prefix { $0 != "=" }), String(String(pair).text(after: "=")))
    }
    return Dictionary(pairs) { first, _ in first }
  }

  private func object(_ id: String, _ entry: Entry?, _ query: [String: String]) -> JSONValue? {
    guard let entry, let content = entry.content else { return nil }
    var members: [String: JSONValue] = content.filter {
      query["include"] != nil || $0.key == "properties"
    }
    members["class"] = .string(name)
    members["id"] = .string(id)
    members["creationTimeUnix"] = .number(Double(entry.time))
    members["lastUpdateTimeUnix"] = .number(Double(entry.time))
    return .object(members)
  }

  private static let conflict: HTTPResponse = failure(
    500, "read repair error: conflict: object has been deleted on another replica")

  private static func json(_ value: JSONValue) -> HTTPResponse {
    HTTPResponse(status: 200, body: value.bytes)
  }

  private static func failure(_ status: Int, _ message: String) -> HTTPResponse {
    HTTPResponse(status: status, body: Array(#"{"error":[{"message":"\#(message)"}]}"#.utf8))
  }
}
