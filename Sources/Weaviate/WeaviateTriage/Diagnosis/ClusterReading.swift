import Diagnosis
import Findings
import Weaviate

/// Derives facts for the diagnosis, and tables for the report, from the API responses.
struct ClusterReading {
  let cluster: ClusterView
  let placement: Placement
  /// The services that are separate clusters without a leader.
  let outsiders: [String]

  init(_ cluster: ClusterView, logged: FindingSet = FindingSet()) {
    outsiders = Self.outsiders(of: cluster, logged)
    self.cluster = cluster
    placement = Placement(cluster)
  }

  /// The versions of the nodes, for the texts of causes.
  func versions(logged: [SoftwareVersion]) -> String {
    var versions = Set(cluster.views.compactMap(\.version) + cluster.expected.compactMap(\.version))
    if versions.isEmpty { versions = Set(logged.map(\.description)) }
    return versions.isEmpty ? "version unknown" : versions.sorted().joined(separator: ", ")
  }

  /// Where the nodes' APIs are reached from the host.
  func endpoints(_ layout: ClusterLayout) -> [String] {
    let endpoints = layout.expected.map { node in
      layout.port(of: node.service).map { "localhost:\($0)" } ?? "\(node.service):8080"
    }
    return endpoints.isEmpty ? ["localhost:8080"] : endpoints
  }

  /// The node whose loss would cost most: by collections, then objects, then the size of its group.
  var nodeToKeep: NodeView? {
    let candidates = cluster.views.filter {
      $0.localSchema != nil && !outsiders.contains($0.service)
    }
    guard candidates.count + outsiders.count > 1 else { return nil }
    // Of equal nodes, `max` takes the first.
    return candidates.sorted { $0.displayName < $1.displayName }.max { weight($0) < weight($1) }
  }

  private func weight(_ view: NodeView) -> (collections: Int, objects: Int, group: Int) {
    let group = cluster.groups.first { $0.contains(view.displayName) }?.count ?? 0
    let objects = (view.ownCounts.isEmpty ? view.counts : view.ownCounts).values.reduce(0, +)
    return (view.localSchema?.count ?? 0, objects, group)
  }

  // MARK: Effects

  /// The table of where each collection is, if at least two nodes responded and they differ.
  var effects: [Effect] {
    let names = cluster.views.filter { $0.localSchema != nil }.map(\.displayName)
    guard names.count > 1 else { return [] }
    let isUneven = placement.collections.contains { collection in
      (!collection.schemaOn.isEmpty && collection.schemaOn.count < names.count)
        || (collection.factor > 1 && collection.objectsDiffer)
        || (collection.factor > 1 && !collection.hasTenants
          && collection.shards.contains { $0.nodes.count < min(collection.factor, names.count) })
    }
    guard isUneven else { return [] }
    let unobserved = cluster.expected.filter {
      cluster.view(ofService: $0.service)?.localSchema == nil
    }
    .map { $0.node ?? $0.service }
    func list(_ nodes: [String]) -> String {
      if nodes.isEmpty { return "none seen" }
      if nodes.count == 1 { return "\(nodes[0]) only" }
      let isEveryNode = unobserved.isEmpty && nodes.count == names.count
      return isEveryNode ? "all nodes" : nodes.joined(separator: " ")
    }
    let all = placement.collections
    // Where the nodes are apart, it matters only which of them has a collection.
    let showsCounts: Bool = !cluster.isSplit
    let rows = (all.filter(\.objectsDiffer) + all.filter { !$0.objectsDiffer }).prefix(20).map {
      collection in
      [
        collection.name, String(collection.factor),
        list(collection.schemaOn),
        collection.shardsOn.isEmpty ? "unknown" : list(collection.shardsOn),
      ] + (showsCounts ? [Self.counts(of: collection)] : [])
    }
    var text =
      unobserved.isEmpty
      ? ""
      : "The data on \(unobserved.joined(separator: ", ")) was not checked: the API did not answer."
    if placement.collections.count > rows.count {
      text += " \(placement.collections.count - rows.count) more collections are not shown."
    }
    if showsCounts, all.contains(where: Self.hasOnlyUpperBound) {
      text += "\(text.isEmpty ? "" : " ")Weaviate's object counts can be too high."
    }
    for collection in all.filter(\.objectsDiffer).prefix(3) {
      guard let phrase = collection.comparison?.phrase else { continue }
      text += "\(text.isEmpty ? "" : " ")In \(collection.name), \(phrase)."
    }
    return [
      Effect(
        text: text,
        table: Effect.Table(
          columns: ["collection", "replicas", "schema on", "stored on"]
            + (showsCounts ? ["objects"] : []),
          rows: rows
        ))
    ]
  }

  private static func hasOnlyUpperBound(_ collection: Placement.Collection) -> Bool {
    !collection.areCountsExact && collection.counts.values.contains { count in count > 0 }
  }

  private static func counts(of collection: Placement.Collection) -> String {
    let values = Set(collection.counts.values)
    guard let most = values.max() else { return "not counted" }
    let isBound: Bool = hasOnlyUpperBound(collection)
    guard values.count > 1 else { return isBound ? "at most \(most)" : "\(most)" }
    let byNode: [String] = collection.counts.sorted(by: <).map { "\($0.value) on \($0.key)" }
    return (isBound ? "at most " : "") + byNode.joined(separator: ", ")
  }
}
