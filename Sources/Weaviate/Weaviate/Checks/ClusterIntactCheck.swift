import Findings

/// Checks that all expected nodes are ready and form one cluster.
///
/// The finding ends the logged errors of starts, restarts and elections. It requires a response
/// from every expected node, so a missing response never counts as health.
enum ClusterIntactCheck {
  static func findings(_ cluster: ClusterView) -> [Finding] {
    guard !cluster.views.isEmpty,
      cluster.views.allSatisfy({ $0.ready == 200 }),
      cluster.expected.allSatisfy({
        $0.isRunning != false && cluster.view(ofService: $0.service) != nil
      })
    else { return [] }
    let views = cluster.views
    let names = views.compactMap(\.memberNames)
    let isSeenByAll =
      names.count == views.count && Set(names).count == 1
      && names.allSatisfy { $0.count == cluster.serviceCount }
      && views.allSatisfy { ($0.nodes ?? []).allSatisfy { $0.status == "HEALTHY" } }
    // 1.24 has no RAFT: only gossip and the schemas can be compared.
    let hasNoRaft =
      cluster.members.isEmpty && views.allSatisfy { $0.failures[.statistics]?.status == 404 }
    let isOneCluster = hasNoRaft || cluster.groups.count == 1
    let isComplete = hasNoRaft || cluster.members.count == views.count
    let schemas = views.compactMap(\.localCollections)
    guard isSeenByAll, isOneCluster, isComplete, Set(schemas).count <= 1 else { return [] }
    return [
      ClusterFindings.finding(
        "whole", .info, "All nodes are ready, see each other and are one cluster",
        proves: "What the logs say about lost peers, elections or joins is over.",
        samples: views.map {
          ($0.source(.ready), "\($0.service): ready, \($0.nodes?.count ?? 0) nodes")
        },
        values: ["nodes": cluster.members.keys.sorted()])
    ]
  }
}
