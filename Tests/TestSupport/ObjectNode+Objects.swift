import Foundation

extension ObjectNode {
  /// Why a tenant cannot be used now; nil if it can.
  func trouble(_ collection: String, _ tenant: String?) -> String? {
    guard let tenant else { return nil }
    guard let state = tenants[collection]?[tenant] else { return "tenant not found: '\(tenant)'" }
    return state == "HOT" ? nil : "tenant not active: '\(tenant)'"
  }

  func list(_ request: ReplayServer.Request) -> ReplayServer.Answer {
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

  func read(_ collection: String, _ id: String, _ query: [String: String]) -> ReplayServer.Answer {
    let tenant = query["tenant"]
    if let trouble = trouble(collection, tenant) { return refusal(trouble) }
    guard let object = objects[Self.key(collection, tenant)]?[id] else { return .init(404) }
    return Self.json(Self.shown(object, query["include"] != nil))
  }

  /// `POST /v1/objects`: it refuses an id that exists.
  func write(_ fields: Fields) -> ReplayServer.Answer {
    let (collection, id) = (fields["class"] as? String ?? "", fields["id"] as? String ?? "")
    guard objects[Self.key(collection, fields["tenant"] as? String)]?[id] == nil else {
      return refusal("id '\(id)' already exists")
    }
    if let words = invalid(fields, collection) { return refusal("invalid object: \(words)") }
    _ = put(fields)
    return Self.json(fields)
  }

  /// Writes one object of a batch; the answer repeats it, with its result.
  func put(_ fields: Fields) -> Fields {
    var object = fields
    let name = fields["class"] as? String ?? ""
    let collection = aliases[name] ?? name
    if classes[collection] == nil { classes[collection] = ["class": collection] }
    if let words = invalid(fields, collection) {
      object["result"] = ["status": "FAILED", "errors": ["error": [["message": words]]]] as Fields
      return object
    }
    let id = fields["id"] as? String ?? UUID().uuidString.lowercased()
    put(id, in: collection, tenant: fields["tenant"] as? String, vectorized(fields, collection))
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
      if let words = unresolved(value as? [Fields] ?? [], tenant) {
        return "invalid cref: \(words)"
      }
    }
    let configured = Self.namedVectors(classes[collection])
    if let name = (fields["vectors"] as? Fields)?.keys.first(where: { configured[$0] == nil }) {
      return "collection \(collection) does not have configuration for vector \(name)"
    }
    let others = objects[Self.key(collection, tenant)]?.values.first
    let size = (fields["vector"] as? [Any])?.count
    if let size, let known = (others?["vector"] as? [Any])?.count, known != size {
      return "new node has a vector with length \(size). Existing nodes have length \(known)"
    }
    return nil
  }

  /// The object as a server stores it, after its modules have run.
  private func vectorized(_ fields: Fields, _ collection: String) -> Fields {
    var object = fields
    var vectors = fields["vectors"] as? Fields ?? [:]
    for (name, settings) in Self.namedVectors(classes[collection]) where vectors[name] == nil {
      guard (settings["vectorizer"] as? Fields)?.keys.contains(where: { $0 != "none" }) == true
      else { continue }
      vectorizerCalls += 1
      vectors[name] = [9, 9]
      object["vectors"] = vectors
    }
    if classes[collection]?["vectorizer"] as? String == "ref2vec-centroid" {
      let lists = (fields["properties"] as? Fields ?? [:]).values.compactMap { $0 as? [Fields] }
      object["vector"] = lists.allSatisfy(\.isEmpty) ? nil : [0.5, 0.5]
    }
    return object
  }

  func answer(toQuery query: String) -> ReplayServer.Answer {
    let words = query.split { !$0.isLetter && !$0.isNumber && $0 != "_" && $0 != "-" }
      .map(String.init)
    guard words.count > 3 else { return .init(422) }
    let tenant = words[2] == "tenant" ? words[3] : nil
    let ids: [String] = (objects[Self.key(words[1], tenant)] ?? [:]).keys.sorted()
    guard words[0] == "Get" else {
      let count: Int = ids.count + (overcounts && !ids.isEmpty ? 1 + ids.count / 2 : 0)
      return Self.json(["data": ["Aggregate": [words[1]: [["meta": ["count": count]]]]]])
    }
    let prefix: Substring =
      query.prefix { $0 != "*" }
      .split(separator: "\"", omittingEmptySubsequences: false).last ?? ""
    let limit: Int = words.drop { $0 != "limit" }.dropFirst().first.flatMap { Int($0) } ?? 0
    // 1.32.5 lists an outdated version beside the new one.
    let found = (ids.prefix(1) + ids).filter { $0.hasPrefix(prefix) }.prefix(limit)
    return Self.json(["data": ["Get": [words[1]: found.map { ["_additional": ["id": $0]] }]]])
  }
}
