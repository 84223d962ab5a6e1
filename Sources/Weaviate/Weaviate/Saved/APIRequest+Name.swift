extension SavedResponse.APIRequest {
  /// The name under which a recording saves the response, without extension.
  package var name: String {
    switch self {
    case .ready: "ready"
    case .live: "live"
    case .meta: "meta"
    case .nodes: "nodes"
    case .nodesVerbose: "nodes-verbose"
    case .nodesOf(let collection): "nodes-verbose-\(collection)"
    case .statistics: "cluster-statistics"
    case .schema: "schema"
    case .schemaLocal: "schema-local"
    case .operations: "replication-operations"
    case .shards(let collection): "shards-\(collection)"
    case .shardingState(let collection):
      collection.isEmpty ? "sharding-state" : "sharding-state-\(collection)"
    case .count(let collection): "count-\(collection)"
    case .ownCount(let collection): "count-own-\(collection)"
    case .recount(let collection, let isOwn): "recount-\(isOwn ? "own-" : "")\(collection)"
    case .comparison(let collection): "comparison-\(collection)"
    case .equalObjects(let collection): "equal-objects-\(collection)"
    case .repair: "repair"
    case .damage: "known-damage"
    case .oldData: "old-data"
    case .unreadVolume: "unread-volume"
    case .otherData: "other-data"
    case .unusedVolumes: "unused-volumes"
    case .indexTest: "index-test"
    case .firstObject(let collection): "first-object-\(collection)"
    case .tenants(let collection): "tenants-\(collection)"
    }
  }

  /// The request that a saved file's name (without its extension) stands for.
  init?(name: String) {
    let fixed: [Self] = [
      .ready, .live, .meta, .nodes, .nodesVerbose, .statistics, .schema, .schemaLocal, .operations,
      .shardingState(""), .repair, .damage, .oldData, .unreadVolume, .otherData, .indexTest,
      .unusedVolumes,
    ]
    // `count-own-` comes before its own prefix, `count-`.
    let prefixes: KeyValuePairs<String, (String) -> Self> = [
      "shards-": Self.shards, "sharding-state-": Self.shardingState, "count-own-": Self.ownCount,
      "count-": Self.count, "first-object-": Self.firstObject, "nodes-verbose-": Self.nodesOf,
      "tenants-": Self.tenants, "equal-objects-": Self.equalObjects, "comparison-": Self.comparison,
      "recount-own-": { .recount($0, isOwn: true) }, "recount-": { .recount($0, isOwn: false) },
    ]
    if let request = name == "statistics" ? .statistics : fixed.first(where: { $0.name == name }) {
      self = request
    } else if let prefix = prefixes.first(where: { name.hasPrefix($0.key) && name != $0.key }) {
      self = prefix.value(String(name.dropFirst(prefix.key.count)))
    } else {
      return nil
    }
  }
}
