/// A Weaviate service that should be part of the cluster, according to compose, inspect or logs.
package struct ExpectedNode: Equatable, Sendable {
  package var service: String
  /// The node's name (CLUSTER_HOSTNAME), where known.
  package var node: String?
  package var version: String?
  /// Whether its container runs; nil if unknown.
  package var isRunning: Bool?
  /// The IP addresses of its container.
  package var addresses: [String] = []

  package init(service: String, node: String?, version: String? = nil, isRunning: Bool? = nil) {
    self.service = service
    self.node = node
    self.version = version
    self.isRunning = isRunning
  }
}

/// The combined responses of all nodes.
package struct ClusterView: Sendable {
  package let expected: [ExpectedNode]
  /// One per service that was queried, sorted by service.
  package let views: [NodeView]
  /// The RAFT statistics of each member, whichever node returned them.
  package let members: [String: RaftStatistics]

  package init(expected: [ExpectedNode], responses: [SavedResponse]) {
    var byService: [String: NodeView] = [:]
    let names = Dictionary(expected.map { ($0.service, $0.node) }) { first, _ in first }
    for response in responses where !response.isRecord {
      let fresh = NodeView(service: response.service, node: names[response.service] ?? nil)
      byService[response.service, default: fresh].add(response)
    }
    self.expected = expected
    views = byService.values.sorted { $0.service < $1.service }
    members = Self.members(of: views)
  }

  /// Members by name; a node's own response takes precedence over those of its peers.
  private static func members(of views: [NodeView]) -> [String: RaftStatistics] {
    var result: [String: RaftStatistics] = [:]
    for view in views {
      for member in view.statistics ?? [] where member.state != nil {
        if result[member.name] == nil || view.node == member.name { result[member.name] = member }
      }
    }
    return result
  }

  /// The views that have a list of nodes.
  var listing: [NodeView] { views.filter { $0.nodes != nil } }

  /// The names in any node's list of nodes.
  package var listedNames: Set<String> { Set(views.flatMap { $0.memberNames ?? [] }) }

  /// The number of services that are expected or were queried.
  var serviceCount: Int { max(expected.count, views.count) }

  /// The minimum number of nodes: those that are expected, were queried, or are listed by a peer.
  var nodeCount: Int { max(serviceCount, listedNames.union(members.keys).count) }

  /// The names of the expected nodes, as far as known, sorted and distinct.
  package var expectedNames: [String] { Set(expected.compactMap(\.node)).sorted() }

  /// Members grouped by the leader that they follow; members without a leader are left out.
  var followers: [String: [String]] {
    Dictionary(grouping: members.values.filter { !$0.leader.isEmpty }, by: \.leader)
      .mapValues { $0.map(\.name).sorted() }
  }

  /// The groups of nodes that form one RAFT cluster each, the largest first.
  package var groups: [[String]] {
    followers.values.sorted { ($1.count, $0.first ?? "") < ($0.count, $1.first ?? "") }
  }

  /// Whether the nodes follow several leaders, or hold different collections.
  package var isSplit: Bool {
    groups.count > 1 || Set(views.compactMap(\.localCollections)).count > 1
  }

  /// False only if the replicas of each shard have equally many objects in their files.
  func mayHaveUnevenReplicas(of collection: String) -> Bool {
    guard nodeCount > 1 else { return false }
    let shards: [NodeStatus.Shard] = (listing.first?.nodes ?? []).flatMap { $0.shards ?? [] }
    let byName = Dictionary(grouping: shards.filter { $0.collection == collection }, by: \.name)
    return byName.isEmpty
      || byName.values.contains { replicas in
        let counts = Set(replicas.map(\.writtenObjects))
        let assigned: Int = replicas[0].assignedReplicas ?? replicas.count
        return assigned > 1 && (replicas.count < assigned || counts.count > 1 || counts == [0])
      }
  }

  /// The shards of a collection that have a replica with a status, each with the nodes of those replicas.
  func shards(of collection: String, in status: String) -> [String: Set<String>] {
    var result: [String: Set<String>] = [:]
    for (shard, replicas) in views.flatMap({ $0.replicaStatuses[collection] ?? [:] }) {
      for (node, own) in replicas where own == status { result[shard, default: []].insert(node) }
    }
    return result
  }

  /// The voters of the only RAFT cluster that no node lists as alive, sorted.
  package var absentVoters: [String] {
    guard groups.count == 1, !listing.isEmpty,
      let leader = members.values.first(where: { $0.state == "Leader" })
    else { return [] }
    return Set(leader.voters).subtracting(listedNames).subtracting(members.keys).sorted()
  }

  /// The service of a node name, where known.
  package func service(of node: String) -> String? {
    expected.first { $0.node == node }?.service ?? views.first { $0.node == node }?.service
  }

  /// The responses of a service.
  package func view(ofService service: String) -> NodeView? {
    views.first { $0.service == service }
  }

  /// Where the statistics of a member were read.
  func statisticsSource(of node: String) -> String {
    let own = views.first { $0.node == node }.flatMap { $0.statistics == nil ? nil : $0 }
    let any = views.first { view in (view.statistics ?? []).contains { $0.name == node } }
    return (own ?? any)?.source(.statistics) ?? "api"
  }
}
