import JSON

extension SavedResponse.APIRequest {
  /// The request that has a response of this shape; nil for other JSON.
  ///
  /// `{"hostname":"http://[::]:8080","version":"1.32.5"}` is a response of `/v1/meta`.
  init?(shape value: JSONValue, words: PathWords) {
    if let list = value["statistics"], !list.elements.isEmpty,
      list.elements.allSatisfy(Self.isStatistics)
    {
      self = .statistics
    } else if let list = value["nodes"], !list.elements.isEmpty,
      list.elements.allSatisfy(Self.isNode)
    {
      self = list.elements.contains { $0["shards"]?.isArray == true } ? .nodesVerbose : .nodes
    } else if let list = value["classes"], list.isArray,
      list.elements.allSatisfy({ $0["class"]?.string != nil })
    {
      self = words.has("local") || words.has("false") ? .schemaLocal : .schema
    } else if value["version"]?.string != nil, value["hostname"]?.string != nil {
      self = .meta
    } else if let collection = value["shardingState"]?["collection"]?.string {
      self = .shardingState(collection)
    } else if let counted = value["data"]?["Aggregate"]?.members.keys.sorted().first {
      self = words.has("own") ? .ownCount(counted) : .count(counted)
    } else if let first = value.elements.first, first["activityStatus"]?.string != nil,
      NodeQuery.isPlain(words.last)
    {
      self = .tenants(words.last)
    } else if words.has("shards"), let first = value.elements.first,
      first["status"]?.string != nil, first["name"]?.string != nil
    {
      self = .shards(words.last)
    } else {
      return nil
    }
  }

  private static func isStatistics(_ value: JSONValue) -> Bool {
    value["name"]?.string != nil
      && (value["raft"] != nil || value["leaderId"] != nil || value["status"] != nil)
  }

  private static func isNode(_ value: JSONValue) -> Bool {
    guard value["name"]?.string != nil else { return false }
    return ["HEALTHY", "UNHEALTHY", "UNAVAILABLE", "TIMEOUT"].contains(value["status"]?.string)
  }

  /// Parses a key of a merged text, such as `schema_local` or `/v1/nodes?output=verbose`.
  init?(key: String) {
    if let request = Self(name: key) ?? Self(name: key.replacing("_", with: "-")) {
      self = request
      return
    }
    let range =
      key.firstRange(of: "/v1/") ?? (key.hasPrefix("v1/") ? key.firstRange(of: "v1/") : nil)
    guard let range else { return nil }
    let target = key[range.upperBound...]
    let path = target.prefix { $0 != "?" }.split(separator: "/").map(String.init)
    let query = target.drop { $0 != "?" }
    switch (path.first, path.count) {
    case (".well-known", 2): self = path[1] == "ready" ? .ready : .live
    case ("meta", 1): self = .meta
    case ("nodes", 1): self = query.contains("verbose") ? .nodesVerbose : .nodes
    case ("cluster", 2) where path[1] == "statistics": self = .statistics
    case ("schema", 1): self = query.contains("consistency=false") ? .schemaLocal : .schema
    case ("schema", 3) where path[2] == "shards": self = .shards(path[1])
    case ("schema", 3) where path[2] == "tenants": self = .tenants(path[1])
    case ("replication", 2) where path[1] == "sharding-state":
      guard let name = query.firstRange(of: "collection=")?.upperBound else { return nil }
      self = .shardingState(String(query[name...].prefix { $0 != "&" }))
    default: return nil
    }
  }
}
