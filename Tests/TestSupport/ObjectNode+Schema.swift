import Foundation

extension ObjectNode {
  static func hasTenants(_ fields: Fields) -> Bool {
    (fields["multiTenancyConfig"] as? Fields)?["enabled"] as? Bool ?? false
  }

  private func unknownTarget(_ property: Fields) -> String? {
    (property["dataType"] as? [String] ?? [])
      .first { $0.first?.isUppercase == true && classes[$0] == nil }
  }

  func make(_ fields: Fields) -> ReplayServer.Answer {
    guard let name = fields["class"] as? String else { return refusal("no name") }
    if Self.hasTenants(fields), fields["shardingConfig"] != nil {
      return refusal("cannot have both shardingConfig and multiTenancyConfig")
    }
    guard aliases[name] == nil else { return refusal("alias name \(name) already exists") }
    guard classes[name] == nil else {
      return refusal("rpc error: code = Internal desc = class name \(name) already exists")
    }
    if let similar = classes.keys.first(where: { $0.lowercased() == name.lowercased() }) {
      return refusal("class already exists: found similar class \"\(similar)\"")
    }
    let vectors = Self.namedVectors(fields)
    if !vectors.isEmpty, fields["vectorIndexType"] != nil {
      return refusal(
        "creating a class with both a class level vector index and named vectors is forbidden")
    }
    if let dropped = vectors.first(where: { $0.value["vectorIndexType"] as? String == "none" }) {
      return refusal(
        "vector \"\(dropped.key)\": cannot create a new class with vectorIndexType \"none\"")
    }
    let properties = fields["properties"] as? [Fields] ?? []
    if let unknown = properties.compactMap(unknownTarget).first {
      return refusal("no class \(unknown) in the schema")
    }
    classes[name] = fields
    return Self.json(fields)
  }

  func addProperty(_ property: Fields, _ collection: String) -> ReplayServer.Answer {
    if let unknown = unknownTarget(property) { return refusal("no class \(unknown) in the schema") }
    let properties = classes[collection]?["properties"] as? [Fields] ?? []
    classes[collection]?["properties"] = properties + [property]
    return Self.json(property)
  }

  func answerTenants(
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

  static func namedVectors(_ fields: Fields?) -> [String: Fields] {
    fields?["vectorConfig"] as? [String: Fields] ?? [:]
  }

  /// Only named vectors can be added.
  func update(_ collection: String, _ fields: Fields) -> ReplayServer.Answer {
    classes[collection]?["vectorConfig"] = fields["vectorConfig"]
    return Self.json(fields)
  }

  func addAlias(_ fields: [String: String]) -> ReplayServer.Answer {
    let name = fields["alias"] ?? ""
    if aliases[name] != nil { return refusal("create alias: \(name), alias already exists") }
    if classes[name] != nil { return refusal("create alias: class \(name) already exists", 500) }
    aliases[name] = fields["class"]
    return Self.json(fields)
  }

  /// One node, which has one shard of a collection, or one for each active tenant.
  func nodes(_ collection: String?) -> ReplayServer.Answer {
    var node: Fields = ["name": "node1", "status": "HEALTHY"]
    if let collection {
      let names = tenants[collection].map { Array($0.filter { $0.value == "HOT" }.keys) }
      node["shards"] = (names ?? ["shard"]).map { ["name": $0, "class": collection] }
    }
    return Self.json(["nodes": [node]])
  }
}
