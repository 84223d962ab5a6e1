import ComposeChecks
import ComposeFile
import Findings
import StackModel

/// The Weaviate services that are meant to be one cluster; a cluster may have one node.
struct WeaviateCluster {
  /// In the order of the file; not empty.
  let nodes: [WeaviateNode]
  /// What every node should be called and should list.
  let wanted: WantedMembership
  /// The index of the node that the others join.
  let founderIndex: Int
  private let indexByService: [String: Int]

  private init(_ nodes: [WeaviateNode]) {
    self.nodes = nodes
    wanted = WantedMembership(nodes)
    indexByService = Dictionary(nodes.enumerated().map { ($1.service.name, $0) }) { first, _ in
      first
    }
    founderIndex = Self.founder(among: nodes)
  }

  /// The node that a service runs; nil when it is not of this cluster.
  func node(of service: ComposeService) -> WeaviateNode? {
    indexByService[service.name].map { nodes[$0] }
  }

  var isMultiNode: Bool { nodes.count > 1 }

  /// Groups the Weaviate services of a stack by their CLUSTER_JOIN and RAFT_JOIN entries.
  ///
  /// Services without cluster settings are single nodes. A service whose settings match no other
  /// belongs to the first group.
  static func all(in services: [ComposeService]) -> [WeaviateCluster] {
    let nodes = services.compactMap(WeaviateNode.init)
    guard nodes.contains(where: \.wantsCluster) else {
      return nodes.map { WeaviateCluster([$0]) }
    }
    let groups = connectedGroups(nodes)
    let clusters = groups.filter { $0.count > 1 }
    let alone = groups.filter { $0.count == 1 }.flatMap { $0 }
    let unmatched = clusters.isEmpty ? alone : alone.filter { nodes[$0].wantsCluster }
    var result = clusters.map(Set.init)
    if result.isEmpty {
      result = [Set(unmatched)]
    } else {
      result[0].formUnion(unmatched)
    }
    let singles = Set(alone).subtracting(unmatched).map { [$0] as Set }
    return (result + singles).filter { !$0.isEmpty }
      .sorted { ($0.min() ?? 0) < ($1.min() ?? 0) }
      .map { group in WeaviateCluster(group.sorted().map { nodes[$0] }) }
  }

  /// Indices of nodes that name each other, directly or through others.
  ///
  /// - Complexity: near O(names) in the names that all nodes have and mention.
  private static func connectedGroups(_ nodes: [WeaviateNode]) -> [[Int]] {
    var groups = DisjointSets(count: nodes.count)
    let byHost = indexByHost(nodes)
    var byNodeName: [String: Int] = [:]
    for (index, node) in nodes.enumerated() {
      if let name = node.hostname, byNodeName[name] == nil { byNodeName[name] = index }
    }
    for (index, node) in nodes.enumerated() {
      for entry in node.joinEntries {
        if let other = byHost[entry.host] { groups.unite(index, other) }
      }
      // Two nodes that list one name belong together, also when no node has that name.
      for name in node.raftJoinNames ?? [] {
        if let other = byNodeName[name] { groups.unite(index, other) }
        byNodeName[name] = byNodeName[name] ?? index
      }
    }
    return Dictionary(grouping: nodes.indices) { groups.representative(of: $0) }.values
      .sorted { ($0.first ?? 0) < ($1.first ?? 0) }
  }
}

extension WeaviateCluster {
  /// The index of the node named most in CLUSTER_JOIN; ties go to one that joins nobody, then to
  /// the first.
  private static func founder(among nodes: [WeaviateNode]) -> Int {
    let byHost = indexByHost(nodes)
    var named = [Int](repeating: 0, count: nodes.count)
    for (index, node) in nodes.enumerated() {
      for other in Set(node.joinEntries.compactMap { byHost[$0.host] }) where other != index {
        named[other] += 1
      }
    }
    func rank(_ index: Int) -> (Int, Int, Int) {
      (named[index], nodes[index].joinEntries.isEmpty ? 1 : 0, -index)
    }
    return nodes.indices.max { rank($0) < rank($1) } ?? 0
  }

  /// The indices of the nodes by their DNS names.
  static func indexByHost(_ nodes: [WeaviateNode]) -> [String: Int] {
    Dictionary(
      nodes.enumerated().flatMap { index, node in node.service.hostNames.map { ($0, index) } }
    ) { first, _ in first }
  }
}

extension WeaviateNode {
  /// Whether any setting implies that this server has peers: `CLUSTER_GOSSIP_BIND_PORT: 7100`.
  fileprivate var wantsCluster: Bool {
    if setting("CLUSTER_JOIN") != nil || (raftJoin?.count ?? 0) > 1 { return true }
    return (expect ?? 2) > 1 || setting("CLUSTER_GOSSIP_BIND_PORT") != nil
      || setting("CLUSTER_DATA_BIND_PORT") != nil
  }
}

extension WeaviateCluster {
  /// CLUSTER_JOIN as a node should have it: the founder's service and gossip port.
  ///
  /// For the founder itself it is the next node's; nil in a cluster of one.
  func wantedJoin(of node: WeaviateNode) -> String? {
    let founder = nodes[founderIndex]
    let peer =
      founder.service.name == node.service.name
      ? nodes.first { $0.service.name != node.service.name } : founder
    return peer.map { "\($0.service.name):\($0.gossipPort ?? 7946)" }
  }

  /// The node that a wrong host name was probably meant for: `node1` for the service
  /// `weaviate-node-1`.
  func nodeMeant(by host: String, from node: WeaviateNode) -> WeaviateNode? {
    let others = nodes.filter { $0.service.name != node.service.name }
    if let named = others.first(where: { $0.hostname == host }) { return named }
    let names = others.map(\.service.name)
    if let near = Spelling.nearest(host, in: names) {
      return others.first { $0.service.name == near }
    }
    let founder = nodes[founderIndex]
    return founder.service.name == node.service.name ? others.first : founder
  }
}
