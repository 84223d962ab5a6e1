import ComposeChecks
import ComposeFile
import Findings
import StackModel
import Weaviate

/// Checks which node founds the gossip cluster, and whether all others reach it.
struct GossipFounder: WeaviateCheck {
  static let unsetEverywhere = CheckRule(
    "compose/weaviate/join-unset-everywhere",
    "No node of a multi-node cluster has CLUSTER_JOIN, so gossip never unites them.")
  static let unset = CheckRule(
    "compose/weaviate/join-unset",
    "A node that nobody joins has no CLUSTER_JOIN, so it stays alone.")
  static let selfOnly = CheckRule(
    "compose/weaviate/join-self",
    "CLUSTER_JOIN leads only to the node itself or to nodes that do the same.")
  static let founder = CheckRule(
    "compose/weaviate/join-unset-founder",
    "The founding node has no CLUSTER_JOIN: restarted alone, it does not look for the others.")
  static let rejoin = CheckRule(
    "compose/weaviate/founder-joins-nobody",
    "With CLUSTER_JOIN, the founding node finds the others again after its own restart.")
  static let rules = [unsetEverywhere, unset, selfOnly, founder, rejoin]

  func findings(in clusters: [WeaviateCluster], _ stack: Stack) -> [Finding] {
    clusters.filter(\.isMultiNode).flatMap { cluster -> [Finding] in
      if cluster.nodes.allSatisfy({ $0.setting("CLUSTER_JOIN") == nil }) {
        return cluster.nodes.dropFirst().map { unset(Self.unsetEverywhere, $0, cluster) }
      }
      return alone(cluster, stack) + founder(cluster)
    }
  }

  /// Nodes outside the founder's gossip group although all their CLUSTER_JOIN entries are valid.
  private func alone(_ cluster: WeaviateCluster, _ stack: Stack) -> [Finding] {
    let nodes = cluster.nodes
    let byHost = WeaviateCluster.indexByHost(nodes)
    var groups = DisjointSets(count: nodes.count)
    for (index, node) in nodes.enumerated() {
      for entry in node.joinEntries {
        // A name that is not of this file: another check reports it, or it is another host's.
        guard let other = byHost[entry.host] else { return [] }
        groups.unite(index, other)
      }
    }
    let founders = groups.representative(of: cluster.founderIndex)
    let apart = nodes.indices.filter { groups.representative(of: $0) != founders }
    return apart.map { index in
      nodes[index].setting("CLUSTER_JOIN") == nil
        ? unset(Self.unset, nodes[index], cluster) : selfOnly(nodes[index], cluster)
    }
  }

  private func unset(
    _ rule: CheckRule, _ node: WeaviateNode, _ cluster: WeaviateCluster
  ) -> Finding {
    let wanted = cluster.wantedJoin(of: node)
    return rule.finding(
      .error, node.service,
      "CLUSTER_JOIN is not set" + (rule == Self.unsetEverywhere ? " on any node" : ""),
      proves: "A node without it joins nobody; unless another node joins it, it is alone: nodes do "
        + "not find each other, whatever RAFT_JOIN says.",
      at: [node.hostnameEvidence], values: ["wanted": wanted.map { [$0] } ?? []],
      fixes: [wanted.flatMap { node.change("CLUSTER_JOIN", to: $0) }])
  }

  private func selfOnly(_ node: WeaviateNode, _ cluster: WeaviateCluster) -> Finding {
    let wanted = cluster.wantedJoin(of: node)
    return Self.selfOnly.finding(
      .error, node.service, "CLUSTER_JOIN leads to no node of the rest of the cluster",
      proves: "Joining oneself succeeds and changes nothing, so the node forms its own cluster.",
      at: [node.setting("CLUSTER_JOIN")?.evidence], values: ["wanted": wanted.map { [$0] } ?? []],
      fixes: [wanted.flatMap { node.change("CLUSTER_JOIN", to: $0) }])
  }

  /// The change that lets the founder join another node.
  ///
  /// With CLUSTER_JOIN on every node, each exits while the one that it joins is not up yet, so all
  /// of them need a restart policy.
  private func rejoin(_ node: WeaviateNode, _ cluster: WeaviateCluster) -> [Finding] {
    let join = cluster.wantedJoin(of: node).flatMap { node.change("CLUSTER_JOIN", to: $0) }
    guard let join else { return [] }
    let policies = cluster.nodes.filter { peer in
      peer.service.restart.map { $0.value == "no" } ?? true
    }.map { SettingChange(service: $0.service.name, path: "restart", value: "always") }
    return [
      Self.rejoin.finding(
        .neutral, node.service, "The founding node could join another one",
        proves: "Then it finds the others again when it alone is restarted.",
        at: [node.hostnameEvidence], fixes: [join] + policies)
    ]
  }

  private func founder(_ cluster: WeaviateCluster) -> [Finding] {
    let without = cluster.nodes.filter { $0.setting("CLUSTER_JOIN") == nil }
    guard without.count == 1, let node = without.first,
      cluster.nodes[cluster.founderIndex].service.name == node.service.name
    else { return [] }
    let rejoinsByItself = node.has(.periodicRejoin) ?? true
    return rejoin(node, cluster) + [
      Self.founder.finding(
        .info, node.service, "The founding node has no CLUSTER_JOIN",
        proves: rejoinsByItself
          ? "This is usual. If only this node restarts, the others reconnect to it within a minute."
          : "This is usual. Restarted alone, it can stay outside of gossip until another node is "
            + "restarted.",
        at: [node.hostnameEvidence])
    ]
  }
}
