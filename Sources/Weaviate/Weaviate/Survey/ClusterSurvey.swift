package import Findings

/// A summary of the cluster for the operator: nodes, collections and findings.
package struct ClusterSurvey: Sendable {
  /// The state of one node, from its own responses and those of its peers.
  package struct Node: Encodable, Equatable, Sendable {
    package var service: String
    /// The node's own name; nil if unknown.
    package var name: String?
    /// nil where it was not queried.
    package var isReachable: Bool?
    /// nil where the readiness request has no response.
    package var isReady: Bool?
    package var version: String?
    /// The leader that it follows; nil where unknown, empty where it knows none.
    package var leader: String?
    /// `Leader`, `Follower`, `Candidate`, `Shutdown`; nil where unknown.
    package var state: String?
    package var voters: [String]
    package var nonVoters: [String]
    package var appliedIndex: Int?
    /// The members that it sees in gossip; nil if unknown.
    package var sees: [String]?
    /// Its gossip status (`HEALTHY` …); nil if no node lists it.
    package var gossip: String?

    /// The keys of `cluster --format json`.
    private enum CodingKeys: String, CodingKey {
      case service, version, leader, state, voters, nonVoters, appliedIndex, sees, gossip
      case name = "node"
      case isReachable = "reachable"
      case isReady = "ready"
    }
  }

  package let nodes: [Node]
  /// The members that cannot be matched to a row of `nodes`, because some rows have no name.
  package let unmatchedMembers: [Node]
  package let collections: [CollectionSurvey]
  /// The nodes that form one RAFT cluster each, the largest first.
  package let groups: [[String]]
  /// All findings, by severity, and causes before their consequences.
  package let findings: [Finding]
  /// What could not be observed, and why.
  package let coverage: [Coverage]
  package let operations: [ReplicaOperation]
  /// The minimum number of nodes, queried or not.
  package let nodeCount: Int
  /// Members for which nodes have different addresses in their RAFT configurations.
  package let disputedAddresses: [String: [String]]
  private let isIntact: Bool

  package init(_ cluster: ClusterView) {
    nodes = Self.nodes(cluster)
    unmatchedMembers = Self.members(missingFrom: nodes, cluster)
    let placement = Placement(cluster)
    collections = CollectionSurvey.all(of: cluster, placement)
    groups = cluster.groups
    isIntact = ClusterIntactCheck(cluster).objection == nil
    findings = FindingSet(ClusterFindings.all(of: cluster, placement)).all.sorted { left, right in
      if left.severity != right.severity { return left.severity > right.severity }
      return (Self.rank(left), left.id) < (Self.rank(right), right.id)
    }
    coverage =
      cluster.expected.filter { cluster.view(ofService: $0.service) == nil }.map {
        Coverage("api/\($0.service)", .notObservable(why: "this node was not asked"))
      } + cluster.views.flatMap(\.unobserved)
    nodeCount = cluster.nodeCount
    disputedAddresses = Self.disputedAddresses(cluster)
    operations = cluster.views.compactMap(\.operations).first { !$0.isEmpty } ?? []
  }

  /// Findings in the order in which an operator would look into them.
  private static let order = [
    "several-leaders", "no-leader", "configuration-of-other-names", "leader-lost", "unreachable",
    "schema-differs-under-one-leader", "schema-differs", "schema-empty-while-led", "node-lags",
    "fewer-names-than-nodes", "node-left", "node-missing", "alone-in-gossip", "gossip-differs",
    "node-unavailable", "nodes-failed", "statistics-failed", "shards-read-only", "objects-lost",
    "replica-unreadable", "replica-empty", "counts-differ", "content-differs",
    "fewer-replicas-than-factor",
    "not-ready",
  ]

  private static func rank(_ finding: Finding) -> Int {
    order.firstIndex { finding.id == "weaviate/api/\($0)" } ?? order.count
  }

  // MARK: Verdict

  /// The state of the cluster as a whole, the worst first.
  package enum State: String, Sendable {
    case split, leaderless, diverged, degraded, whole, unknown
  }

  private func has(_ names: String...) -> Bool {
    names.contains { name in findings.contains { $0.id == "weaviate/api/\(name)" } }
  }

  package var state: State {
    if groups.count > 1 { return .split }
    if has("no-leader"), groups.isEmpty { return .leaderless }
    if has("schema-differs-under-one-leader", "schema-differs") { return .diverged }
    if findings.contains(where: { $0.severity >= .error }) { return .degraded }
    if isIntact { return .whole }
    return nodes.contains { $0.isReachable == true } ? .degraded : .unknown
  }

  /// The verdict as one sentence.
  package var headline: String {
    let count = nodes.count
    let unreachable = nodes.filter { $0.isReachable == false }.map(\.service)
    switch state {
    case .split:
      let parts = groups.map { $0.joined(separator: "+") }.joined(separator: " | ")
      return "\(groups.count) separate RAFT clusters: \(parts)"
    case .leaderless: return "no RAFT leader: the schema and most writes are refused"
    case .diverged: return "one leader, but the nodes hold different collections"
    case .unknown: return "no node could be asked"
    case .whole:
      let hasNoWarning = !findings.contains { $0.severity >= .warning }
      let queried = nodes.count { $0.isReachable != nil }
      let summary =
        queried < nodeCount
        ? "one leader, according to \(queried) of \(nodeCount) nodes"
        : count == 1 ? "one node, ready" : "one cluster of \(count) nodes"
      return hasNoWarning ? summary : summary + ", with warnings"
    case .degraded where !unreachable.isEmpty:
      return
        "\(unreachable.count) of \(count) nodes cannot be reached: \(unreachable.joined(separator: ", "))"
    case .degraded:
      if let worst = findings.first(where: { $0.severity >= .warning }) { return worst.title }
      return has("unauthorized")
        ? "the API refused the requests: no key, or a wrong one"
        : "too few responses to confirm that it is healthy"
    }
  }

  // MARK: Nodes

  /// Members with several stored addresses, as after a restart with another address.
  private static func disputedAddresses(_ cluster: ClusterView) -> [String: [String]] {
    var byMember: [String: Set<String>] = [:]
    for server in cluster.members.values.flatMap(\.configuration) where !server.address.isEmpty {
      byMember[server.id, default: []].insert(server.address)
    }
    return byMember.filter { $0.value.count > 1 }.mapValues { $0.sorted() }
  }

  /// One row for each expected or queried node, and for each other member.
  package static func nodes(_ cluster: ClusterView) -> [Node] {
    var services = cluster.expected.map(\.service)
    services += cluster.views.map(\.service).filter { !services.contains($0) }
    let rows = services.map { service -> Node in
      let view = cluster.view(ofService: service)
      let name = view?.node ?? cluster.expected.first { $0.service == service }?.node
      return row(service, name, view, cluster)
    }
    // Members that were not queried get a row only if every other row has a name.
    return rows.allSatisfy { $0.name != nil } ? rows + members(missingFrom: rows, cluster) : rows
  }

  private static func members(missingFrom rows: [Node], _ cluster: ClusterView) -> [Node] {
    cluster.listedNames.union(cluster.members.keys).subtracting(rows.compactMap(\.name)).sorted()
      .map { row($0, $0, nil, cluster) }
  }

  private static func row(
    _ service: String, _ name: String?, _ view: NodeView?, _ cluster: ClusterView
  ) -> Node {
    let member = name.flatMap { cluster.members[$0] }
    // If all members agree, their leader and voters also apply to a node without a name.
    let any = cluster.members.values.first
    let isAgreed = cluster.members.values.allSatisfy {
      $0.leader == any?.leader && $0.voters == any?.voters
    }
    let shared = name == nil && view?.ready == 200 && isAgreed ? any : member
    let listed = cluster.listing.flatMap { $0.nodes ?? [] }.filter { $0.name == name }
    let worst = listed.first { $0.status != "HEALTHY" } ?? listed.first
    let expected = cluster.expected.first { $0.service == service }
    return Node(
      service: service, name: name, isReachable: view?.isReachable,
      isReady: view?.ready.flatMap { [200: true, 503: false][$0] },
      version: view?.version ?? worst?.version ?? expected?.version, leader: shared?.leader,
      state: member?.state, voters: shared?.voters ?? [],
      nonVoters: (member?.configuration ?? []).filter { !$0.isVoter }.map(\.id).sorted(),
      appliedIndex: member?.appliedIndex,
      sees: view?.memberNames?.sorted(), gossip: worst?.status)
  }
}
