package import JSON

/// One node as `/v1/nodes` describes it.
///
/// The list is made from the live gossip members, so a dead node is missing, not unhealthy
/// (`weaviate/weaviate adapters/repos/db/nodes.go @v1.32.0`).
package struct NodeStatus: Equatable, Sendable {
  /// One shard that this node holds.
  package struct Shard: Equatable, Sendable {
    package var name: String
    package var collection: String
    package var indexingStatus: String
    /// The objects that wait to be indexed, as with ASYNC_INDEXING.
    package var queueLength: Int
    package var isCompressed: Bool
    /// nil before 1.24.2; false means that counts are meaningless zeros.
    package var isLoaded: Bool?
    /// The replicas that the shard was assigned to; nil before 1.31.
    var assignedReplicas: Int?
    /// Objects in files: what was written in the last minutes may be missing.
    var writtenObjects: Int
    /// The nodes that this replica compares itself with; nil if the version does not report it.
    var asyncTargets: [String]?

    package var isIndexing: Bool { queueLength > 0 || indexingStatus == "INDEXING" }
  }

  package var name: String
  /// `HEALTHY`, `UNHEALTHY`, `UNAVAILABLE` or `TIMEOUT`.
  package var status: String
  package var version: String?
  /// nil when the node could not be queried, or the response was the minimal one.
  package var shards: [Shard]?

  /// The nodes in a response of `/v1/nodes`.
  package static func all(in response: JSONValue?) -> [NodeStatus] {
    (response?["nodes"]?.elements ?? []).compactMap(NodeStatus.init)
  }

  /// Reads one element of `nodes[]`; nil without a name.
  package init?(_ value: JSONValue) {
    guard let name = value["name"]?.string else { return nil }
    self.name = name
    status = value["status"]?.string ?? ""
    version = value["version"]?.string
    shards =
      value["shards"]?.isArray == true ? value["shards"]?.elements.compactMap(Shard.init) : nil
  }
}

extension NodeStatus.Shard {
  fileprivate init?(_ value: JSONValue) {
    guard let name = value["name"]?.string, let collection = value["class"]?.string else {
      return nil
    }
    self.init(
      name: name, collection: collection,
      indexingStatus: value["vectorIndexingStatus"]?.string ?? "",
      queueLength: value["vectorQueueLength"]?.integer ?? 0,
      isCompressed: value["compressed"]?.bool ?? false, isLoaded: value["loaded"]?.bool,
      assignedReplicas: value["numberOfReplicas"]?.integer,
      writtenObjects: value["objectCount"]?.integer ?? 0,
      asyncTargets: value["asyncReplicationStatus"].flatMap { list in
        list.isArray ? list.elements.compactMap { $0["targetNode"]?.string }.sorted() : nil
      })
  }
}
