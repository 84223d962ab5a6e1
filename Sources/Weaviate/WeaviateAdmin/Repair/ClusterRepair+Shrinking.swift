import JSON
import Weaviate

/// Preparing a cluster to run as one node.
extension ClusterRepair {
  /// Copies to one node every shard that it lacks; only then it says how to remove the others.
  package func shrink(to node: RepairNode) throws {
    let name = try name(of: node)
    try waitForCopies(on: node)
    let missing = try copies(to: name, on: node)
    if !missing.isEmpty {
      try confirm("copy \(missing.count) shards to \(node.service)")
      for body in missing { try require(node, "/v1/replication/replicate", .post, body: body) }
      try waitForCopies(on: node)
      guard try copies(to: name, on: node).isEmpty else {
        throw RepairError.failed(
          "\(node.service) still lacks shards", next: "Run {command} again")
      }
    }
    let steps = [
      "\(node.service) has every shard. To run it alone:",
      "1. Stop the clients and all nodes, and run `logtriage cluster save --yes`.",
      "2. Remove the other nodes from the compose file, but keep their volumes.",
      "3. On \(node.service) remove CLUSTER_JOIN, and set RAFT_JOIN=\(name), RAFT_BOOTSTRAP_EXPECT=1,",
      "   RAFT_ENABLE_ONE_NODE_RECOVERY=true and RAFT_FORCE_ONE_NODE_RECOVERY=true.",
      "4. Run `logtriage cluster up --yes`, and keep the stopped containers of the other nodes",
      "   until `logtriage cluster verify` passes.",
      "5. When it is ready, remove both recovery settings and run `logtriage cluster up --yes`.",
    ]
    for line in steps { host.log(line) }
  }

  /// The request for each shard that has no replica under a name.
  private func copies(to name: String, on node: RepairNode) throws -> [String] {
    try collections(on: node).flatMap { collection in
      let state = try require(node, "/v1/replication/sharding-state?collection=\(collection.name)")
      guard let shards = state["shardingState"]?["shards"], shards.isArray else {
        throw RepairError.unexpected(
          "\(node.service) does not list the shards of \(collection.name)")
      }
      return shards.elements.compactMap { shard -> String? in
        let replicas = shard["replicas"]?.elements ?? []
        guard !replicas.contains(.string(name)) else { return nil }
        return JSONValue.object([
          "collection": .string(collection.name), "shard": shard["shard"] ?? .null,
          "sourceNode": replicas.first ?? .null, "targetNode": .string(name),
          "type": .string("COPY"),
        ]).line
      }
    }
  }

  private func waitForCopies(on node: RepairNode) throws {
    let problem = try follow {
      let list = try require(node, "/v1/replication/replicate/list").elements
      let open = list.compactMap(ReplicaOperation.init).count { !$0.hasEnded }
      return open == 0 ? nil : Pending("\(open) copies of shards are not finished", count: open)
    }
    if let problem { throw RepairError.failed(problem, next: "Run {command} again") }
  }
}
