import Findings
import Weaviate

extension ClusterReading {
  /// The running nodes that have a RAFT history of their own, and that the only leader does not list.
  ///
  /// Such a node is a separate cluster, also while it has no leader or does not respond.
  static func outsiders(of cluster: ClusterView, _ logged: FindingSet) -> [String] {
    // Members that differ have merged histories, whose repair takes in all other nodes too.
    let inside = cluster.views.filter { cluster.groups.joined().contains($0.displayName) }
    guard cluster.groups.count == 1, Set(inside.compactMap(\.localCollections)).count <= 1,
      let members = cluster.groups[0].lazy.compactMap({ cluster.members[$0] }).first(where: {
        $0.state == "Leader"
      })?.members
    else { return [] }
    return cluster.expected.filter { node in
      guard let name = node.node, node.isRunning != false,
        !(members + cluster.groups[0]).contains(name)
      else { return false }
      return cluster.members[name]?.members.contains(name)
        ?? (logged.finding("weaviate/raft/bootstrapped-alone", about: .service(node.service)) != nil)
    }.map(\.service)
  }

  /// The findings of the API, in which outsiders make a split.
  var findings: [Finding] {
    let all = ClusterFindings.all(of: cluster, placement)
    guard !outsiders.isEmpty else { return all }
    let led = all.first { $0.id == "weaviate/api/one-leader" }
    let split = Finding(
      id: "weaviate/api/several-leaders", kind: .api, severity: .error,
      title: "The leader's RAFT cluster lacks \(outsiders.joined(separator: ", "))",
      samples: led?.samples ?? [],
      values: ["groups": cluster.groups.map { $0.joined(separator: ",") } + outsiders])
    return all.filter { !$0.id.hasSuffix("one-leader") && !$0.id.hasSuffix("/leader-lost") } + [
      split
    ]
  }

  /// The services whose data stays where it is when separate clusters are made one.
  ///
  /// They are the group and voters of `nodeToKeep`, or only that node if there is one cluster. The
  /// list is empty if the nodes' schemas are unknown.
  var keptServices: [String] {
    guard let keep = nodeToKeep else { return [] }
    guard cluster.groups.count > 1 || !outsiders.isEmpty, let name = keep.node else {
      return [keep.service]
    }
    let group = cluster.groups.first { $0.contains(name) } ?? []
    let names = Set(group + (cluster.members[name]?.voters ?? []) + [name])
    // A member with other collections has a merged history, and cannot stay.
    return names.compactMap { cluster.service(of: $0) }.sorted().filter {
      [nil, keep.localCollections].contains(cluster.view(ofService: $0)?.localCollections)
    }
  }

  /// The voters of the kept cluster, of which a majority must run before one of them can lead.
  var keptVoters: [String] { nodeToKeep?.node.flatMap { cluster.members[$0]?.voters } ?? [] }
}
