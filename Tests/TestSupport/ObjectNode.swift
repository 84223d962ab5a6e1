import Foundation

/// One Weaviate node in memory that has a schema, tenants and objects.
///
/// It answers as `../shared/probe-transcripts/copy@…` shows of real servers, which a test holds it
/// against; what no transcript shows (references, the limit of tenants) is as their source says.
package final class ObjectNode: @unchecked Sendable {
  package typealias Fields = [String: Any]
  /// Takes a request before the node does; nil lets it.
  package typealias Override = @Sendable (ReplayServer.Request) -> ReplayServer.Answer?

  private let lock = NSRecursiveLock()
  private var classes: [String: Fields] = [:]
  /// State by tenant, by collection.
  private var tenants: [String: [String: String]] = [:]
  /// Objects by id, by collection and tenant.
  private var objects: [String: [String: Fields]] = [:]
  /// Collection by alias.
  private var aliases: [String: String] = [:]
  private var seen: [ReplayServer.Request] = []
  private var override: Override?
  /// Milliseconds; each write is one later than the last.
  private var time: Int
  /// From 1.39 on an error has a second member.
  private let isNew: Bool
  private var server: ReplayServer?

  /// - Parameters:
  ///   - version: The version that it answers like.
  ///   - time: Milliseconds since 1970 of the first write.
  /// - Throws: When no port is free.
  package init(version: String = "1.32.5", time: Int = 1_700_000_000_000) throws {
    isNew = version.compare("1.39", options: .numeric) != .orderedAscending
    self.time = time
    server = try ReplayServer { [weak self] in self?.answer($0) ?? .init(503) }
  }

  package var base: String { server?.base ?? "" }
  package var requests: [ReplayServer.Request] { lock.withLock { seen } }
  package func stop() { server?.stop() }
  package func intercept(_ override: Override?) { lock.withLock { self.override = override } }

  // MARK: What it holds

  /// Makes a collection.
  package func add(_ collection: String, _ fields: Fields = [:]) {
    lock.withLock { classes[collection] = fields.merging(["class": collection]) { $1 } }
  }

  package func alias(_ name: String, of collection: String) {
    lock.withLock { aliases[name] = collection }
  }

  package func settings(_ collection: String) -> Fields? { lock.withLock { classes[collection] } }
  package func states(_ collection: String) -> [String: String] {
    lock.withLock { tenants[collection] ?? [:] }
  }
  package func set(_ tenant: String, of collection: String, _ state: String) {
    lock.withLock { tenants[collection, default: [:]][tenant] = state }
  }

  /// Writes an object, as an application would.
  package func put(_ id: String, in collection: String, tenant: String? = nil, _ fields: Fields) {
    lock.withLock {
      time += 1
      var object = fields
      object["class"] = collection
      object["id"] = id
      object["creationTimeUnix"] = time
      object["lastUpdateTimeUnix"] = time
      if object["properties"] == nil { object["properties"] = Fields() }
      objects[Self.key(collection, tenant), default: [:]][id] = object
    }
  }

  package func object(_ id: String, in collection: String, tenant: String? = nil) -> Fields? {
    lock.withLock { objects[Self.key(collection, tenant)]?[id] }
  }

  package func count(_ collection: String, tenant: String? = nil) -> Int {
    lock.withLock { objects[Self.key(collection, tenant)]?.count ?? 0 }
  }

  private static func key(_ collection: String, _ tenant: String?) -> String {
    tenant.map { "\(collection)/\($0)" } ?? collection
  }

  // MARK: Answers

  private func answer(_ request: ReplayServer.Request) -> ReplayServer.Answer {
    let override = lock.withLock { () -> Override? in
      seen.append(request)
      return self.override
    }
    if let answer = override?(request) { return answer }
    return lock.withLock { respond(request) }
  }

  private func respond(_ request: ReplayServer.Request) -> ReplayServer.Answer {
    let words = request.path.split(separator: "/").dropFirst().map(String.init)
    let body = try? JSONSerialization.jsonObject(with: Data(request.body.utf8))
    switch (request.method, words.first, words.count) {
    case ("GET", "meta", 1): return Self.json(["version": "1"])
    case ("GET", "aliases", 1):
      return Self.json(["aliases": aliases.map { ["alias": $0.key, "class": $0.value] }])
    case ("GET", "schema", 1):
      return Self.json(["classes": classes.sorted { $0.key < $1.key }.map(\.value)])
    case ("GET", "schema", 2): return classes[words[1]].map(Self.json) ?? .init(404)
    case ("POST", "schema", 1): return make(body as? Fields ?? [:])
    case ("POST", "schema", 3) where words[2] == "properties":
      return addProperty(body as? Fields ?? [:], words[1])
    case (_, "schema", 3): return answerTenants(request.method, words[1], body as? [Fields] ?? [])
    case ("GET", "objects", 1): return list(request)
    case ("GET", "objects", 3): return read(words[1], words[2], request.query["tenant"])
    case ("POST", "objects", 1): return write(body as? Fields ?? [:])
    case ("POST", "batch", 2) where words[1] == "references":
      return refer(body as? [Fields] ?? [])
    case ("POST", "batch", 2):
      let list = (body as? Fields)?["objects"] as? [Fields] ?? []
      return Self.json(list.map(put))
    case ("POST", "graphql", 1): return count((body as? Fields)?["query"] as? String ?? "")
    default: return .init(404)
    }
  }

  private static func json(_ value: Any) -> ReplayServer.Answer {
    let data = try? JSONSerialization.data(withJSONObject: value, options: .withoutEscapingSlashes)
    return .init(200, data.map(Array.init) ?? [])
  }

  private func refusal(_ words: String, _ status: Int = 422) -> ReplayServer.Answer {
    let text = #"{\#(isNew ? #""allowed":null,"# : "")"error":[{"message":"\#(words)"}]}"#
    return .init(status, text: text)
  }

  // MARK: Schema

  private static func hasTenants(_ fields: Fields) -> Bool {
    (fields["multiTenancyConfig"] as? Fields)?["enabled"] as? Bool ?? false
  }

  private func unknownTarget(_ property: Fields) -> String? {
    (property["dataType"] as? [String] ?? [])
      .first { $0.first?.isUppercase == true && classes[$0] == nil }
  }

  private func make(_ fields: Fields) -> ReplayServer.Answer {
    guard let name = fields["class"] as? String else { return refusal("no name") }
    if Self.hasTenants(fields), fields["shardingConfig"] != nil {
      return refusal("cannot have both shardingConfig and multiTenancyConfig")
    }
    guard aliases[name] == nil else { return refusal("alias name \(name) already exists") }
    guard classes[name] == nil else {
      return refusal("rpc error: code = Internal desc = class name \(name) already exists")
    }
    let properties = fields["properties"] as? [Fields] ?? []
    if let unknown = properties.compactMap(unknownTarget).first {
      return refusal("no class \(unknown) in the schema")
    }
    classes[name] = fields
    return Self.json(fields)
  }

  private func addProperty(_ property: Fields, _ collection: String) -> ReplayServer.Answer {
    if let unknown = unknownTarget(property) { return refusal("no class \(unknown) in the schema") }
    let properties = classes[collection]?["properties"] as? [Fields] ?? []
    classes[collection]?["properties"] = properties + [property]
    return Self.json(property)
  }

  private func answerTenants(
    _ method: String, _ collection: String, _ list: [Fields]
  ) -> ReplayServer.Answer {
    if method != "GET" {
      guard list.count <= 100 else {
        return refusal("maximum number of tenants allowed to be updated simultaneously is 100")
      }
      for tenant in list {
        guard let name = tenant["name"] as? String else { continue }
        let state = tenant["activityStatus"] as? String
        if method == "PUT" || tenants[collection]?[name] == nil {
          tenants[collection, default: [:]][name] = state ?? "HOT"
        }
      }
      return Self.json(list)
    }
    guard let fields = classes[collection], Self.hasTenants(fields) else {
      return refusal("multi-tenancy is not enabled for class \(collection)")
    }
    let known = (tenants[collection] ?? [:]).sorted { $0.key < $1.key }
    return Self.json(known.map { ["name": $0.key, "activityStatus": $0.value] })
  }

  // MARK: Objects

  /// Why a tenant cannot be used now; nil if it can.
  private func trouble(_ collection: String, _ tenant: String?) -> String? {
    guard let tenant else { return nil }
    guard let state = tenants[collection]?[tenant] else { return "tenant not found: '\(tenant)'" }
    return state == "HOT" ? nil : "tenant not active: '\(tenant)'"
  }

  private func list(_ request: ReplayServer.Request) -> ReplayServer.Answer {
    let (collection, tenant) = (request.query["class"] ?? "", request.query["tenant"])
    if let trouble = trouble(collection, tenant) {
      return refusal("msg:search index \(collection.lowercased()) code:422 err:\(trouble)")
    }
    let after = request.query["after"] ?? ""
    let stored = objects[Self.key(collection, tenant)] ?? [:]
    let ids = stored.keys.filter { $0 > after }.sorted()
      .prefix(Int(request.query["limit"] ?? "") ?? 25)
    let hasVectors = request.query["include"]?.contains("vector") == true
    let page = ids.compactMap { id in stored[id].map { Self.shown($0, hasVectors) } }
    return Self.json(["deprecations": [], "objects": page])
  }

  private static func shown(_ object: Fields, _ hasVectors: Bool) -> Fields {
    var object = object
    object["tenant"] = nil
    object["vectorWeights"] = NSNull()
    if !hasVectors { (object["vector"], object["vectors"]) = (nil, nil) }
    return object
  }

  private func read(_ collection: String, _ id: String, _ tenant: String?) -> ReplayServer.Answer {
    guard let object = objects[Self.key(collection, tenant)]?[id] else { return .init(404) }
    return Self.json(Self.shown(object, false))
  }

  private func write(_ fields: Fields) -> ReplayServer.Answer {
    let answer = put(fields)
    guard let result = answer["result"] as? Fields, result["status"] as? String == "SUCCESS" else {
      return refusal("invalid object")
    }
    return Self.json(fields)
  }

  /// Writes one object of a batch; the answer repeats it, with its result.
  private func put(_ fields: Fields) -> Fields {
    var object = fields
    let name = fields["class"] as? String ?? ""
    let collection = aliases[name] ?? name
    if classes[collection] == nil { classes[collection] = ["class": collection] }
    if let words = invalid(fields, collection) {
      object["result"] = ["status": "FAILED", "errors": ["error": [["message": words]]]] as Fields
      return object
    }
    let id = fields["id"] as? String ?? UUID().uuidString.lowercased()
    put(id, in: collection, tenant: fields["tenant"] as? String, fields)
    object["result"] = ["status": "SUCCESS"]
    return object
  }

  private func invalid(_ fields: Fields, _ collection: String) -> String? {
    let tenant = fields["tenant"] as? String
    if let trouble = trouble(collection, tenant) { return trouble }
    let types = (classes[collection]?["properties"] as? [Fields] ?? []).reduce(into: [:]) {
      $0[$1["name"] as? String ?? ""] = ($1["dataType"] as? [String])?.first
    }
    for (name, value) in fields["properties"] as? Fields ?? [:] {
      if types[name] == "int", !(value is NSNumber) {
        return "invalid integer property '\(name)' on class '\(collection)': "
          + "requires an integer, the given value is '\(value)'"
      }
      for reference in value as? [Fields] ?? [] {
        let parts = (reference["beacon"] as? String ?? "").split(separator: "/").map(String.init)
        guard parts.count == 4, objects[parts[2]]?[parts[3]] == nil else { continue }
        return "invalid cref: 'cref' \(collection):\(name): no object with id \(parts[3]) found"
      }
    }
    let others = objects[Self.key(collection, tenant)]?.values.first
    let size = (fields["vector"] as? [Any])?.count
    if let size, let known = (others?["vector"] as? [Any])?.count, known != size {
      return "new node has a vector with length \(size). Existing nodes have length \(known)"
    }
    return nil
  }

  private func refer(_ list: [Fields]) -> ReplayServer.Answer {
    for reference in list {
      let parts = (reference["from"] as? String ?? "").split(separator: "/").map(String.init)
      let place = Self.key(parts[2], reference["tenant"] as? String)
      var properties = objects[place]?[parts[3]]?["properties"] as? Fields ?? [:]
      let known = properties[parts[4]] as? [Fields] ?? []
      properties[parts[4]] = known + [["beacon": reference["to"] as? String ?? ""]]
      objects[place]?[parts[3]]?["properties"] = properties
    }
    return Self.json(list.map { _ in ["result": ["status": "SUCCESS"]] })
  }

  private func count(_ query: String) -> ReplayServer.Answer {
    let words = query.split { !$0.isLetter && !$0.isNumber && $0 != "_" && $0 != "-" }
      .map(String.init)
    guard words.count > 3, words[0] == "Aggregate" else { return .init(422) }
    let tenant = words[2] == "tenant" ? words[3] : nil
    let count = objects[Self.key(words[1], tenant)]?.count ?? 0
    return Self.json(["data": ["Aggregate": [words[1]: [["meta": ["count": count]]]]]])
  }
}
