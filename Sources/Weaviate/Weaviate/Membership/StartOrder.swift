import Basics
package import Findings
package import JSON

/// The order in which nodes that are separate clusters start without merging.
///
/// A starting node joins any leader that gossip shows it. So a node that gossip had not linked
/// starts while the one that it joins is down.
package struct StartOrder: Equatable, Sendable {
  package struct Node {
    var service: String
    var name: String?
    /// The host names under which the others reach it.
    var hosts: [String]
    /// The first host in its `CLUSTER_JOIN`.
    var joinedHost: String
    /// The names of the members that gossip shows it.
    var linked: [String]
    var leader: String

    /// `seen` is what a running node reports, and empty for a stopped one.
    package init(
      service: String, hosts: [String], environment: [String: String], seen: [RaftStatistics]
    ) {
      let name: String? = environment["CLUSTER_HOSTNAME"]
      (self.service, self.name, self.hosts, linked) = (service, name, hosts, seen.map(\.name))
      leader = seen.first { $0.name == name }?.leader ?? ""
      joinedHost = String(environment["CLUSTER_JOIN", default: ""].prefix { !":,".contains($0) })
    }

    /// Takes a stopped node for a cluster, if its own vote elected it, and it followed no other since.
    package mutating func noteElection(in log: [String]) {
      let last = log.last { line in line.contains("election won") || line.contains("follower state")
      }
      guard let last, last.contains(#""tally":1,"#) || last.contains("tally=1 ") else { return }
      leader = name ?? service
    }
  }

  /// The releases in which a starting node joins a leader outside its `RAFT_JOIN`.
  ///
  /// See `weaviate/weaviate cluster/bootstrap/bootstrap.go @v1.34.0`, which was back-ported.
  package static let mergingReleases: VersionRange? = VersionRange(
    ">=1.31.17 <1.32, >=1.32.11 <1.33, >=1.33.1")

  /// The services of each cluster; nodes without a leader come last, since they are never ready.
  package let groups: [[String]]
  /// How many of those have a leader.
  package let leaders: Int

  package init(of nodes: [Node] = []) {
    func rank(_ node: Node) -> (Int, Int, Int, String) {
      let own: Int = Self.hops(from: node, among: nodes)
      return (
        node.leader.isEmpty ? 1 : 0, -Self.distance(of: node, among: nodes), own, node.service
      )
    }
    let ordered: [Node] = nodes.sorted { rank($0) < rank($1) }
    let names: [String] = ordered.map(\.leader).distinct()
    groups = names.map { leader in ordered.filter { $0.leader == leader }.map(\.service) }
    leaders = names.count { !$0.isEmpty }
  }

  /// Reads the member of a journal; those of earlier releases have none.
  package init(_ json: JSONValue?) {
    groups = (json?["groups"]?.elements ?? []).map { $0.elements.compactMap(\.string) }
    leaders = json?["leaders"]?.integer ?? 0
  }

  /// This order, unless an earlier one has more nodes.
  package func orFuller(_ earlier: StartOrder) -> StartOrder {
    earlier.groups.joined().count > groups.joined().count ? earlier : self
  }

  package var json: JSONValue {
    let lists: [JSONValue] = groups.map { .array($0.map(JSONValue.string)) }
    return .object(["groups": .array(lists), "leaders": .number(Double(leaders))])
  }

  /// The services that have a leader, although gossip has not linked them with the node that they join.
  package static func unlinked(_ nodes: [Node]) -> [String] {
    nodes.filter { node in
      !node.leader.isEmpty && distance(of: node, among: nodes) > 0
        && (node.linked.count < 2 || Set(nodes.map(\.leader)).subtracting([""]).count > 1)
    }.map(\.service)
  }

  /// The fewest hops of a node, and of those that gossip shows it.
  private static func distance(of node: Node, among nodes: [Node]) -> Int {
    let linked: [Node] = nodes.filter { other in node.linked.contains { $0 == other.name } }
    return ([node] + linked).map { hops(from: $0, among: nodes) }.min() ?? 0
  }

  /// The steps along `CLUSTER_JOIN` to a node that joins no other.
  private static func hops(from node: Node, among nodes: [Node]) -> Int {
    guard !node.joinedHost.isEmpty, !node.hosts.contains(node.joinedHost) else { return 0 }
    let others: [Node] = nodes.filter { $0.service != node.service }
    let joined: Node? = others.first { $0.hosts.contains(node.joinedHost) }
    return 1 + (joined.map { hops(from: $0, among: others) } ?? 0)
  }
}
