import Findings

/// Checks whether every node holds the same collections.
enum SchemaChecks {
  static func findings(_ cluster: ClusterView) -> [Finding] {
    comparison(cluster) + inSeveral(cluster)
  }

  /// Collections that separate clusters created under the same name.
  private static func inSeveral(_ cluster: ClusterView) -> [Finding] {
    guard cluster.groups.count > 1 else { return [] }
    var holders: [String: Set<Int>] = [:]
    for view in cluster.views {
      guard let node = view.node,
        let index = cluster.groups.firstIndex(where: { $0.contains(node) })
      else { continue }
      for name in view.localCollections ?? [] { holders[name, default: []].insert(index) }
    }
    let names = holders.filter { $0.value.count > 1 }.keys.sorted()
    guard !names.isEmpty else { return [] }
    return [
      Finding(
        api: "collection-in-several",
        samples: cluster.views.filter { $0.localSchema != nil }.prefix(3).map {
          ($0.source(.schemaLocal), names.joined(separator: ", "))
        }, values: ["collections": names])
    ]
  }

  private static func comparison(_ cluster: ClusterView) -> [Finding] {
    // A node that never found a leader has not replayed its log: its empty list is no loss.
    let views = cluster.views.filter { $0.localSchema != nil && hasLeader($0, cluster) != false }
    let behind = views.compactMap { lag(of: $0, cluster) }
    guard !behind.isEmpty else { return comparison(of: views, cluster) }
    let others = views.filter { view in !behind.contains { $0.subject == .service(view.service) } }
    return behind + comparison(of: others, cluster).filter { $0.severity == .error }
  }

  /// A node with other collections than its leader, because it has not applied all of the log.
  ///
  /// After a merge the nodes have applied the same number of entries.
  private static func lag(of view: NodeView, _ cluster: ClusterView) -> Finding? {
    guard let name = view.node, let leader = cluster.members[name]?.leader,
      let wanted = cluster.views.first(where: { $0.node == leader })?.localCollections,
      view.localCollections != wanted
    else { return nil }
    // Only the numbers of one response are from the same moment.
    let indexes = cluster.views.compactMap { asked -> (own: Int, leader: Int)? in
      func index(_ node: String) -> Int? {
        asked.statistics?.first { $0.name == node }?.appliedIndex
      }
      return index(name).flatMap { own in index(leader).map { (own, $0) } }
    }
    guard let first = indexes.first, indexes.allSatisfy({ $0.own < $0.leader }) else { return nil }
    return Finding(
      api: "node-lags", about: .service(view.service),
      samples: [
        (
          cluster.statisticsSource(of: name),
          "\(name) has applied \(first.own) entries, \(leader) \(first.leader)"
        )
      ])
  }

  private static func comparison(of views: [NodeView], _ cluster: ClusterView) -> [Finding] {
    guard views.count > 1 else { return [] }
    let lists = views.compactMap(\.localCollections)
    let all = Set(lists.joined())
    let samples = zip(views, lists).map { view, names in
      (
        view.source(.schemaLocal),
        "\(view.service) holds \(names.isEmpty ? "no collection" : names.sorted().joined(separator: ", "))"
      )
    }
    guard Set(lists).count <= 1 else {
      return differing(cluster, Array(zip(views, lists)), all, samples)
    }
    var result: [Finding] = []
    let allHaveLeader = views.allSatisfy { hasLeader($0, cluster) == true }
    if !all.isEmpty, views.count == cluster.views.count, views.allSatisfy({ $0.ready == 200 }) {
      result.append(Finding(api: "schema-equal-all-ready", samples: samples))
    } else if all.isEmpty, allHaveLeader, views.contains(where: { $0.ready == 503 }) {
      result.append(Finding(api: "schema-empty-while-led", samples: samples))
    }
    return result + [
      Finding(api: "schema-equal", samples: samples, values: ["collections": all.sorted()])
    ]
  }

  /// Whether a node knows a leader; nil without its statistics.
  private static func hasLeader(_ view: NodeView, _ cluster: ClusterView) -> Bool? {
    view.node.flatMap { cluster.members[$0] }.map { !$0.leader.isEmpty }
  }

  /// Whether nodes that follow the same leader hold different collections.
  private static func differsWithinGroup(_ cluster: ClusterView, _ views: [NodeView]) -> Bool {
    cluster.groups.contains { group in
      let members = views.filter { $0.node.map(group.contains) ?? false }
      return Set(members.compactMap(\.localCollections)).count > 1
    }
  }

  private static func differing(
    _ cluster: ClusterView, _ held: [(view: NodeView, names: Set<String>)], _ all: Set<String>,
    _ samples: [(source: String, text: String)]
  ) -> [Finding] {
    let isOneCluster =
      cluster.groups.count == 1 || differsWithinGroup(cluster, held.map(\.view))
    var partial: [String] = []
    var holders: [String] = []
    for name in all.sorted() {
      let having = held.filter { $0.names.contains(name) }.map(\.view)
      guard having.count < held.count else { continue }
      partial.append(name)
      holders.append("\(name)=\(having.map(\.displayName).joined(separator: "+"))")
    }
    return [
      Finding(
        api: isOneCluster ? "schema-differs-under-one-leader" : "schema-differs", samples: samples,
        values: ["collections": partial, "holders": holders])
    ]
  }
}
