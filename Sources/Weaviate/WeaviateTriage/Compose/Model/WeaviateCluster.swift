import ComposeFile
import Findings
import StackModel
import Weaviate

/// The Weaviate services that are meant to be one cluster; a cluster may have one node.
struct WeaviateCluster {
  /// In the order of the file; not empty.
  let nodes: [WeaviateNode]
  /// What every node should be called and should list.
  let wanted: WantedMembership
  /// The index of the node that the others join.
  let founderIndex: Int
  private let indexByService: [String: Int]

  init(_ nodes: [WeaviateNode]) {
    self.nodes = nodes
    wanted = WantedMembership(nodes)
    indexByService = Dictionary(zip(nodes.map(\.service.name), 0...), uniquingKeysWith: min)
    founderIndex = Self.founder(among: nodes)
  }

  /// The node that a service runs; nil when it is not of this cluster.
  func node(of service: ComposeService) -> WeaviateNode? {
    indexByService[service.name].map { nodes[$0] }
  }

  var isMultiNode: Bool { nodes.count > 1 }

  /// Groups the Weaviate services of a stack by their CLUSTER_JOIN and RAFT_JOIN entries.
  static func all(in services: [ComposeService]) -> [WeaviateCluster] {
    let nodes = services.compactMap(WeaviateNode.init)
    return NodeLinks.groups(nodes.map(\.links)).map { WeaviateCluster($0.map { nodes[$0] }) }
  }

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

  /// CLUSTER_JOIN as a node should have it: the founder's service and gossip port.
  ///
  /// For the founder itself it is the next node's; nil in a cluster of one.
  func wantedJoin(of node: WeaviateNode) -> String? {
    peer(toJoinBy: node).map { "\($0.service.name):\($0.gossipPort ?? 7946)" }
  }

  /// The settings for one cluster, where only RAFT or gossip links some nodes; none otherwise.
  ///
  /// The checks of the compose file take such a node for a server of its own.
  var linkingChanges: [SettingChange] {
    let groups: [[Int]] = NodeLinks.groups(nodes.map(\.links))
    guard groups.count > 1 else { return [] }
    let outside = Set(groups.filter { !$0.contains(founderIndex) }.joined())
    return nodes.enumerated().flatMap { index, node -> [SettingChange] in
      let join: SettingChange? =
        outside.contains(index) ? node.change("CLUSTER_JOIN", to: wantedJoin(of: node)) : nil
      let raft: [SettingChange?] = [
        node.change("RAFT_JOIN", to: wanted.raftJoin),
        node.change("RAFT_BOOTSTRAP_EXPECT", to: wanted.expect),
      ]
      return ([join] + raft).compactMap { $0 }
    }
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
    return peer(toJoinBy: node)
  }

  private func peer(toJoinBy node: WeaviateNode) -> WeaviateNode? {
    ([nodes[founderIndex]] + nodes).first { $0.service.name != node.service.name }
  }
}
