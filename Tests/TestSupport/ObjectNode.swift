import Foundation

/// One Weaviate node in memory that has a schema, tenants and objects.
///
/// It answers as `probe-transcripts/copy@…` shows of real servers, which a test holds it
/// against, and as `copy-transcripts` does; the limit of tenants is as their source says.
package final class ObjectNode: @unchecked Sendable {
  package typealias Fields = [String: Any]
  /// Takes a request before the node does; nil lets it.
  package typealias Override = @Sendable (ReplayServer.Request) -> ReplayServer.Answer?

  private let lock = NSRecursiveLock()
  var classes: [String: Fields] = [:]
  /// State by tenant, by collection.
  var tenants: [String: [String: String]] = [:]
  /// Objects by id, by collection and tenant.
  var objects: [String: [String: Fields]] = [:]
  /// Collection by alias.
  var aliases: [String: String] = [:]
  /// How often it has called a vectorizer.
  var vectorizerCalls = 0
  private var seen: [ReplayServer.Request] = []
  private var override: Override?
  /// Milliseconds; each write is one later than the last.
  var time: Int
  /// From 1.39 on an error has a second member.
  private let isNew: Bool
  let overcounts: Bool
  private var server: ReplayServer?

  /// - Parameters:
  ///   - version: The version that it answers like.
  ///   - time: Milliseconds since 1970 of the first write.
  ///   - overcounts: Whether it counts dead entries, as a server does after updates and deletes.
  /// - Throws: When no port is free.
  package init(version: String = "1.32.5", time: Int = 1_700_000_000_000, overcounts: Bool = true)
    throws
  {
    self.overcounts = overcounts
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

  package var allAliases: [String: String] { lock.withLock { aliases } }
  package var providerCalls: Int { lock.withLock { vectorizerCalls } }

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

  /// Changes properties as PUT and PATCH do, which keep the time of creation.
  package func edit(_ id: String, in collection: String, properties: Fields) {
    lock.withLock {
      time += 1
      objects[collection]?[id]?["properties"] = properties
      objects[collection]?[id]?["lastUpdateTimeUnix"] = time
    }
  }

  /// Sets the clock to just after another node's, if it is behind.
  package func catchUp(with other: ObjectNode) {
    let now = other.lock.withLock { other.time }
    lock.withLock { time = max(time, now) }
  }

  package func object(_ id: String, in collection: String, tenant: String? = nil) -> Fields? {
    lock.withLock { objects[Self.key(collection, tenant)]?[id] }
  }

  package func remove(_ id: String, in collection: String) {
    lock.withLock { objects[Self.key(collection, nil)]?[id] = nil }
  }

  package func count(_ collection: String, tenant: String? = nil) -> Int {
    lock.withLock { objects[Self.key(collection, tenant)]?.count ?? 0 }
  }

  static func key(_ collection: String, _ tenant: String?) -> String {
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
    case ("POST", "aliases", 1): return addAlias(body as? [String: String] ?? [:])
    case ("PUT", "schema", 2): return update(words[1], body as? Fields ?? [:])
    case ("GET", "nodes", _): return nodes(words.dropFirst().first)
    case ("PUT", "objects", 5):
      return replaceReferences(words, request.query["tenant"], body as? [Fields] ?? [])
    case ("GET", "schema", 1):
      return Self.json(["classes": classes.sorted { $0.key < $1.key }.map(\.value)])
    case ("GET", "schema", 2): return classes[words[1]].map(Self.json) ?? .init(404)
    case ("POST", "schema", 1): return make(body as? Fields ?? [:])
    case ("POST", "schema", 3) where words[2] == "properties":
      return addProperty(body as? Fields ?? [:], words[1])
    case (_, "schema", 3): return answerTenants(request.method, words[1], body as? [Fields] ?? [])
    case ("GET", "objects", 1): return list(request)
    case ("GET", "objects", 3): return read(words[1], words[2], request.query)
    case ("POST", "objects", 1): return write(body as? Fields ?? [:])
    case ("POST", "batch", 2) where words[1] == "references":
      return refer(body as? [Fields] ?? [])
    case ("POST", "batch", 2):
      let list = (body as? Fields)?["objects"] as? [Fields] ?? []
      return Self.json(list.map(put))
    case ("POST", "graphql", 1):
      return answer(toQuery: (body as? Fields)?["query"] as? String ?? "")
    default: return .init(404)
    }
  }

  static func json(_ value: Any) -> ReplayServer.Answer {
    let data = try? JSONSerialization.data(withJSONObject: value, options: .withoutEscapingSlashes)
    return .init(200, data.map(Array.init) ?? [])
  }

  func refusal(_ words: String, _ status: Int = 422) -> ReplayServer.Answer {
    var fields: Fields = ["error": [["message": words]]]
    if isNew { fields["allowed"] = NSNull() }
    return .init(status, Self.json(fields).body)
  }
}
