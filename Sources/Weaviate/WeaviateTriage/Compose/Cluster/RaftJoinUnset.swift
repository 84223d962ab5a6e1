import ComposeChecks
import Findings
import StackModel

/// Detects cluster nodes without RAFT_JOIN.
extension ClusterChecks {
  /// Why a change of membership settings is not the whole repair.
  static let stateOnDisk = """
    Volumes that hold data keep the membership they were made with: adding the setting and \
    restarting can merge separate schemas and silently lose collections.
    """

  var raftJoinUnset: [Finding] { raftNodes.filter { $0.setting("RAFT_JOIN") == nil }.map(finding) }

  private func finding(_ node: WeaviateNode) -> Finding {
    let join = cluster.wanted.raftJoin
    let isCertain = node.has(.gossipFallback) == false
    let release = node.version.map { "\($0)" } ?? "this release"
    let proves =
      isCertain
      ? """
      Without it RAFT_JOIN is the node itself and one voter is enough, so on \(release) every such \
      node bootstraps a RAFT cluster of its own; gossip still shows all nodes.
      """
      : """
      On \(release) a node also asks its gossip peers, so the nodes may form one cluster; each may \
      also bootstrap itself, and which of the two happens at a first start is a race.
      """
    return CheckRule("compose/weaviate/raft-join-unset").finding(
      isCertain ? .error : .warning, node.service,
      "RAFT_JOIN is not set in a cluster of \(cluster.nodes.count) nodes",
      proves: proves + " " + Self.stateOnDisk,
      at: [node.hostnameEvidence], values: ["wanted": [join], "nodes": cluster.wanted.hostnames],
      fixes: [
        node.change("RAFT_JOIN", to: join),
        node.change("RAFT_BOOTSTRAP_EXPECT", to: cluster.wanted.expect),
      ])
  }
}
