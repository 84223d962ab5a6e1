import JSON
import TestSupport

@testable import Weaviate

/// One collection on three nodes, which resolves deletes as Weaviate 1.32.5 and 1.39.0 do.
struct ReplicatedCollection {
  enum Entry: Equatable {
    case object(time: Int)
    /// A REST batch delete has no time.
    case deleted(time: Int?)

    var version: Int? { if case .object(let time) = self { time } else { nil } }
    var time: Int { if case .deleted(let time) = self { time ?? 0 } else { version ?? 0 } }
  }

  enum Change: CaseIterable { case write, delete, batchDelete }

  var factor: Int = 3
  var strategy: String = "TimeBasedResolution"
  var isAsync: Bool = false
  var hasGraphQL: Bool = true
  /// With tenants, `a` has the objects, and `b` is inactive.
  var hasTenants: Bool = false
  var maxResults: Int = 10_000
  var random = SeededGenerator(seed: 1)
  var replicas: [[Int: Entry]] = [[:], [:], [:]]
  /// The version of each object that clients expect to exist.
  var acknowledged: [Int: Int] = [:]
  var clock: Int = 0

  private static let conflict: String =
    "repo: object by id: search index article: cannot achieve consistency level ALL: read repair "
    + "error: conflict: object has been deleted on another replica"

  /// Whether each replica holds exactly the acknowledged objects of its shards.
  var isCorrect: Bool {
    replicas.indices.allSatisfy { node in
      let own: [Int: Int] = acknowledged.filter { holders(of: $0.key).contains(node) }
      return replicas[node].compactMapValues(\.version) == own
    }
  }

  private func holders(of id: Int) -> [Int] { (0..<factor).map { (id + $0) % 3 } }

  /// Applies a client's request to all replicas but those of an absent node; ids have three digits.
  mutating func apply(_ change: Change, to ids: some Sequence<Int>, without absent: Int? = nil) {
    for id in ids {
      clock += 1
      let entry: Entry =
        change == .write ? .object(time: clock) : .deleted(time: change == .delete ? clock : nil)
      acknowledged[id] = entry.version
      for node in holders(of: id) where node != absent { replicas[node][id] = entry }
    }
  }

  /// Does what a read above ONE does; returns false on a conflict.
  @discardableResult
  private mutating func repair(_ id: Int) -> Bool {
    let entries: [Entry] = replicas.compactMap { $0[id] }
    var winner: Entry? = entries.max { $0.time < $1.time }
    if let delete = entries.first(where: { $0.version == nil }),
      entries.contains(where: { $0.version != nil })
    {
      if strategy == "NoAutomatedResolution" { return false }
      if strategy == "DeleteOnConflict" { winner = delete }
    }
    for node in holders(of: id) { replicas[node][id] = winner }
    return true
  }

  /// The versions that a node sees; it asks a random replica for a shard that it does not hold.
  private mutating func listing(on node: Int) -> [Int: Int] {
    var versions: [Int: Int] = [:]
    for shard in 0..<3 {
      let nodes: [Int] = holders(of: shard)
      let asked: Int = nodes.contains(node) ? node : nodes.randomElement(using: &random) ?? node
      for (id, entry) in replicas[asked] where id % 3 == shard { versions[id] = entry.version }
    }
    return versions
  }

  // MARK: Responses

  /// Nil for a request that is not about the collection.
  mutating func respond(to request: HTTPRequest, path: String, on node: Int) -> HTTPResponse? {
    switch path {
    case "/v1/schema": return Self.success(#"{"classes":[\#(settings)]}"#)
    case "/v1/schema/Article":
      if let body = request.body { updateSettings(body) }
      return Self.success(settings)
    case "/v1/schema/Article/tenants":
      return Self.success(#"[{"name":"a"},{"name":"b","activityStatus":"COLD"}]"#)
    case "/v1/graphql": return respond(toQuery: request.body ?? "", on: node)
    default: break
    }
    guard path.hasPrefix("/v1/objects") else { return nil }
    guard path.contains("tenant=a") == hasTenants else { return Self.failure(422, "wrong tenant") }
    guard let id = Self.number(after: "/Article/", in: path) else {
      let start: Int = Self.number(after: "after=", in: path) ?? 0
      // Short pages make every comparison cross several of them.
      let page = listing(on: node).filter { $0.key > start }.sorted(by: <).prefix(17)
      return Self.success(#"{"objects":[\#(page.map(Self.object).joined(separator: ","))]}"#)
    }
    if request.method == .delete {
      for holder in holders(of: id) { replicas[holder][id] = .deleted(time: clock + 1) }
      return HTTPResponse(status: 204)
    }
    if request.canRepairReplicas, !repair(id) { return Self.failure(500, Self.conflict) }
    guard let version = listing(on: node)[id] else { return HTTPResponse(status: 404) }
    return Self.success(Self.object(id, version: version))
  }

  private var settings: String {
    """
    {"class":"Article","multiTenancyConfig":{"enabled":\(hasTenants)},"replicationConfig":\
    {"asyncEnabled":\(isAsync),"deletionStrategy":"\(strategy)","factor":\(factor)}}
    """
  }

  private mutating func updateSettings(_ body: String) {
    let replication: JSONValue? = JSONValue(body.utf8)?["replicationConfig"]
    strategy = replication?["deletionStrategy"]?.string ?? ""
    isAsync = replication?["asyncEnabled"]?.bool ?? false
    for id in replicas.flatMap(\.keys) where isAsync { repair(id) }
  }

  private mutating func respond(toQuery query: String, on node: Int) -> HTTPResponse {
    guard hasGraphQL else { return Self.failure(422, "graphql api is disabled") }
    guard Self.number(after: "limit:", in: query) ?? 0 <= maxResults else {
      return Self.failure(422, "query maximum results exceeded")
    }
    let start: Int = Self.number(after: #"after:\""#, in: query) ?? 0
    let prefix: String = query.idPrefix
    var ids: [Int] = listing(on: node).keys.filter { $0 > start && "\($0)".hasPrefix(prefix) }
    if query.contains("Aggregate") {
      return Self.success(#"{"data":{"Aggregate":{"Article":[{"meta":{"count":\#(ids.count)}}]}}}"#)
    }
    // Search misses the leftovers of deletes, as after a kill, so that an index test reads them.
    if query.contains("nearVector") { ids.removeAll { acknowledged[$0] == nil } }
    for id in ids where query.contains("consistencyLevel:ALL") { repair(id) }
    let rows: [String] = ids.sorted().map { #"{"_additional":{"id":"\#($0)"}}"# }
    return Self.success(#"{"data":{"Get":{"Article":[\#(rows.joined(separator: ","))]}}}"#)
  }

  private static func number(after word: String, in text: String) -> Int? {
    Int(text.text(after: word).prefix(while: \.isNumber))
  }

  private static func object(_ id: Int, version: Int) -> String {
    #"{"id":"\#(id)","lastUpdateTimeUnix":\#(version),"vector":[\#(version)]}"#
  }

  private static func success(_ text: String) -> HTTPResponse {
    HTTPResponse(status: 200, body: Array(text.utf8))
  }

  private static func failure(_ status: Int, _ message: String) -> HTTPResponse {
    HTTPResponse(status: status, body: Array(#"{"error":[{"message":"\#(message)"}]}"#.utf8))
  }
}
