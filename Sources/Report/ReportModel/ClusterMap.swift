/// The leaders and the shard placement of a cluster, as its nodes report them.
package struct ClusterMap: Equatable, Sendable {
  package struct Node: Equatable, Sendable {
    /// The node's name, or its service if the name is unknown.
    package var name: String
    package var service: String
    /// `Leader`, `Follower`, `Candidate`; nil where unknown.
    package var state: String?
    /// The name of the node that it follows; nil where unknown, empty where it knows none.
    package var leader: String?
    package var version: String?
    /// Whether its API responded.
    package var isReachable: Bool

    package init(
      name: String, service: String, state: String?, leader: String?, version: String?,
      isReachable: Bool
    ) {
      self.name = name
      self.service = service
      self.state = state
      self.leader = leader
      self.version = version
      self.isReachable = isReachable
    }
  }

  /// One shard of a collection.
  package struct Shard: Equatable, Sendable {
    package var collection: String
    package var name: String
    /// The replication factor.
    package var factor: Int
    /// The names of the nodes on which it was seen.
    package var nodes: [String]
    /// The names of the nodes that should hold it; empty where unknown.
    package var assigned: [String]

    package init(
      collection: String, name: String, factor: Int, nodes: [String], assigned: [String]
    ) {
      self.collection = collection
      self.name = name
      self.factor = factor
      self.nodes = nodes
      self.assigned = assigned
    }
  }

  package var nodes: [Node]
  package var shards: [Shard]
  /// The names of the nodes that form one RAFT cluster each.
  package var groups: [[String]]

  package init(nodes: [Node], shards: [Shard], groups: [[String]]) {
    self.nodes = nodes
    self.shards = shards
    self.groups = groups
  }
}
