import ComposeChecks
import ComposeFile
import Findings
import StackModel

/// CLUSTER_HOSTNAME: fixed, and one per node.
extension ClusterChecks {
  var nodeNames: [Finding] {
    zip(cluster.nodes, cluster.wanted.hostnames).flatMap { node, name in
      [unset(node, name), duplicate(node, name), shared(node)].compactMap { $0 }
    }
  }

  private func unset(_ node: WeaviateNode, _ wanted: String) -> Finding? {
    guard node.hostname == nil else { return nil }
    return CheckRule("compose/weaviate/hostname-unset").finding(
      // RAFT_JOIN can only list names that are fixed.
      node.usesRaft && (node.raftJoin?.count ?? 0) > 1 ? .error : .warning, node.service,
      "CLUSTER_HOSTNAME is not set: the node is named after its container",
      values: ["wanted": [wanted]],
      fixes: [node.change("CLUSTER_HOSTNAME", to: wanted)])
  }

  private func duplicate(_ node: WeaviateNode, _ wanted: String) -> Finding? {
    guard let name = node.hostname, name != wanted else { return nil }
    let other = cluster.nodes.first {
      $0.hostname == name && $0.service.name != node.service.name
    }
    return CheckRule("compose/weaviate/hostname-duplicate").finding(
      .error, node.service,
      "CLUSTER_HOSTNAME \(name) is also the name of \(other?.service.name ?? "another node")",
      at: [node.hostnameEvidence, other?.hostnameEvidence],
      values: ["name": [name], "wanted": [wanted]],
      fixes: [node.change("CLUSTER_HOSTNAME", to: wanted)])
  }

  private func shared(_ node: WeaviateNode) -> Finding? {
    guard node.service.replicaCount > 1 else { return nil }
    return CheckRule("compose/weaviate/replicas-share-name").finding(
      .error, node.service,
      "One Weaviate service is run as \(node.service.replicaCount) containers",
      at: [node.service.replicas.map { $0.origin.evidence(text: "replicas: \($0.value)") }])
  }
}
