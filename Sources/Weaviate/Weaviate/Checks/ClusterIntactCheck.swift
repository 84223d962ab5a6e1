import Findings

/// Whether the nodes are ready and form one cluster; reports, `cluster` and `verify` all ask this.
enum ClusterIntactCheck: Equatable {
  /// Every member was asked, and has said so.
  case proven
  /// Nothing speaks against it, but a member or a request was left out.
  case partlyAsked
  /// What speaks against it, or the response that failed, as a part of a sentence.
  case refuted(String)

  init(_ cluster: ClusterView) {
    let views: [NodeView] = cluster.views
    if let reason = views.lazy.compactMap({ Self.defect(of: $0, in: cluster) }).first {
      self = .refuted(reason)
      return
    }
    // Versions before 1.25 have no RAFT: only gossip and the schemas can be compared.
    let hasNoRaft: Bool =
      cluster.members.isEmpty && views.allSatisfy { $0.failures[.statistics]?.status == 404 }
    let lists: [Set<String>] = views.compactMap(\.memberNames)
    let wereAllAsked: Bool =
      lists.count == cluster.nodeCount && views.allSatisfy { $0.ready != nil }
      && cluster.expected.allSatisfy { cluster.view(ofService: $0.service) != nil }
    if cluster.members.isEmpty, views.contains(where: { $0.failures[.statistics]?.status == 403 }) {
      self = .refuted("this API key is not allowed to read the cluster's leader")
    } else if views.isEmpty || !hasNoRaft && cluster.groups.count != 1 {
      self = .refuted("the nodes do not report the same leader")
    } else if Set(lists).count > 1 || cluster.expected.contains(where: { $0.isRunning == false }) {
      self = .refuted("the nodes do not all see each other")
    } else if Set(views.compactMap(\.localCollections)).count > 1 {
      self = .refuted("the nodes hold different collections")
    } else {
      self =
        wereAllAsked && (hasNoRaft || cluster.members.count == views.count) ? .proven : .partlyAsked
    }
  }

  /// A failed request causes no error, but proves nothing either.
  private static func defect(of view: NodeView, in cluster: ClusterView) -> String? {
    guard view.ready == nil || view.ready == 200 else { return "\(view.service) is not ready" }
    let listed: [NodeStatus] = view.nodes ?? []
    let healthy: Int = listed.count { $0.status == "HEALTHY" }
    let wanted: Int = max(listed.count, cluster.serviceCount)
    if view.sources[.nodes] ?? view.sources[.nodesVerbose] != nil, healthy < wanted {
      return "\(view.service) sees \(healthy) of \(wanted) nodes as healthy"
    }
    if view.failures[.schemaLocal] != nil { return "\(view.service) does not return its schema" }
    let lacksLeader: Bool =
      view.failures[.statistics].map { ![403, 404].contains($0.status) } ?? false
    return lacksLeader ? "\(view.service) does not report its leader" : nil
  }

  /// The finding that ends the logged errors of starts, restarts and elections.
  static func findings(_ cluster: ClusterView) -> [Finding] {
    guard Self(cluster) == .proven, cluster.absentVoters.isEmpty else { return [] }
    return [
      Finding(
        api: "whole",
        samples: cluster.views.map {
          ($0.source(.ready), "\($0.service): ready, \($0.nodes?.count ?? 0) nodes")
        }, values: ["nodes": cluster.members.keys.sorted()])
    ]
  }

  var objection: String? { if case .refuted(let reason) = self { reason } else { nil } }
}
