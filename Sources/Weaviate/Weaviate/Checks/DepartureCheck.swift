import Basics
import Findings

/// Finds the voters whose services were removed while the others kept their leader.
///
/// Such a node leaves the list of nodes, so the rest looks whole. Its shards do not move by themselves.
enum DepartureCheck {
  static func findings(_ cluster: ClusterView, _ placement: Placement) -> [Finding] {
    let departed: [String] = departedNodes(of: cluster)
    guard !departed.isEmpty else { return [] }
    let names: String = departed.listed(max: 5)
    let unreachable: [String] = placement.collections.filter { collection in
      hasShard(collection, onlyOn: Set(departed), cluster)
    }.map(\.name)
    let have: String = departed.count == 1 ? "has" : "have"
    let copies: String =
      unreachable.isEmpty ? "" : " with the only copy of a shard of \(unreachable.listed(max: 3))"
    let leaders: [RaftStatistics] = cluster.members.values.filter { $0.state == "Leader" }
    return [
      Finding(
        api: "node-left", title: "\(names) \(have) left the cluster\(copies)",
        samples: LeadershipChecks.samples(cluster, leaders),
        values: ["voters": departed, "collection": unreachable])
    ]
  }

  /// The absent voters for which the stack has no service; none while a node's name is unknown.
  static func departedNodes(of cluster: ClusterView) -> [String] {
    let names = Set(cluster.expectedNames)
    // A service that is no member may be the same node under a new name.
    guard !names.isEmpty, names.count == cluster.expected.count,
      names.isSubset(of: cluster.members.values.flatMap(\.members))
    else { return [] }
    return cluster.absentVoters.filter { !names.contains($0) }
  }

  private static func hasShard(
    _ collection: Placement.Collection, onlyOn nodes: Set<String>, _ cluster: ClusterView
  ) -> Bool {
    cluster.views.contains { view in
      let holders: [[String]] =
        (view.replicaStatuses[collection.name] ?? [:]).values.map { Array($0.keys) }
        + (view.assigned[collection.name] ?? [:]).values
      if holders.contains(where: { !$0.isEmpty && nodes.isSuperset(of: $0) }) { return true }
      // Before 1.40, the request fails and names the node.
      let message: String = view.failures[.shards(collection.name)]?.message ?? ""
      return collection.factor == 1 && nodes.contains { message.contains("node name \"\($0)\"") }
    }
  }
}
