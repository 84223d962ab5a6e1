import Basics
package import JSON

/// The order in which nodes that are separate clusters start without merging.
///
/// A starting node joins any leader that gossip shows it. So a node that gossip had not linked
/// starts while the one that it joins is down.
package struct StartOrder: Equatable, Sendable {
  /// A running node.
  package struct Node {
    var service: String
    var name: String?
    /// The host names under which the others reach it.
    var hosts: [String]
    /// The first host in its `CLUSTER_JOIN`.
    var joinedHost: String
    /// The members that gossip shows it.
    var seen: [RaftStatistics]

    package init(
      service: String, hosts: [String], environment: [String: String], seen: [RaftStatistics]
    ) {
      (self.service, self.hosts, self.seen) = (service, hosts, seen)
      name = environment["CLUSTER_HOSTNAME"]
      joinedHost = String(environment["CLUSTER_JOIN", default: ""].prefix { !":,".contains($0) })
    }

    var leader: String { seen.first { $0.name == name }?.leader ?? "" }
  }

  /// The services of each cluster; nodes without a leader come last, since they are never ready.
  package let groups: [[String]]
  /// How many of those have a leader.
  package let leaders: Int

  package init(of nodes: [Node] = []) {
    func rank(_ node: Node) -> (Int, Int, Int, String) {
      let own: Int = Self.hops(from: node, among: nodes)
      let linked: [Node] = nodes.filter { other in node.seen.contains { $0.name == other.name } }
      let nearest: Int = linked.map { Self.hops(from: $0, among: nodes) }.reduce(own, min)
      return (node.leader.isEmpty ? 1 : 0, -nearest, own, node.service)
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

  /// The steps along `CLUSTER_JOIN` to a node that joins no other.
  private static func hops(from node: Node, among nodes: [Node]) -> Int {
    guard !node.joinedHost.isEmpty, !node.hosts.contains(node.joinedHost) else { return 0 }
    let others: [Node] = nodes.filter { $0.service != node.service }
    let joined: Node? = others.first { $0.hosts.contains(node.joinedHost) }
    return 1 + (joined.map { hops(from: $0, among: others) } ?? 0)
  }
}
