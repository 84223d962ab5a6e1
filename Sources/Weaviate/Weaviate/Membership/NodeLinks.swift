import Basics
import Findings

/// What one server is called, and which others it names or has seen.
///
/// Nothing else makes servers one cluster: independent ones share images, ports and even names.
package struct NodeLinks {
  /// Its DNS names and addresses.
  package var hosts: [String] = []
  /// Its node names, as written and as running.
  package var names: [String] = []
  /// The hosts of CLUSTER_JOIN.
  var joins: [String] = []
  /// The names of RAFT_JOIN.
  var voters: [String] = []
  /// The members that gossip or RAFT has shown beside it.
  package var peers: [String] = []

  /// How many names are compared with a misspelt one, which bounds the time for a huge file.
  private static let maxCompared: Int = 64

  package init(hosts: [String] = [], names: [String] = []) {
    (self.hosts, self.names) = (hosts, names)
  }

  /// The indices of the servers of each cluster, in their order.
  package static func groups(_ nodes: [NodeLinks]) -> [[Int]] {
    var groups = DisjointSets(count: nodes.count)
    let (byHost, byName) = (index(nodes, by: \.hosts), index(nodes, by: \.names))
    // Two clusters may use the same names, so an owner in the own group is the one meant.
    func unite(_ index: Int, withOneOf owners: [Int]) {
      let own = groups.representative(of: index)
      guard !owners.contains(where: { groups.representative(of: $0) == own }) else { return }
      groups.unite(index, owners.first ?? index)
    }
    // Servers that name the same stranger belong together too.
    var lastToName: [String: Int] = [:]
    func link(_ index: Int, to word: String, owners: [Int]?, isTyped: Bool = true) {
      if let owners { return unite(index, withOneOf: owners) }
      if isTyped { unite(index, withOneOf: misspelt(word, by: index, among: nodes)) }
      groups.unite(index, lastToName.updateValue(index, forKey: word) ?? index)
    }
    for (index, node) in nodes.enumerated() {
      for host in node.joins where !["", "localhost", "127.0.0.1", "0.0.0.0"].contains(host) {
        let label = String(host.prefix { $0 != "." })
        link(index, to: host, owners: byHost[host] ?? byHost[label] ?? byName[host])
      }
    }
    for (index, node) in nodes.enumerated() {
      for name in node.voters {
        let owners = byName[name] ?? byHost[name]
        // A list of one unknown name is a single server's attempt to name itself.
        if owners != nil || node.voters.count > 1 { link(index, to: name, owners: owners) }
      }
      for name in node.peers { link(index, to: name, owners: byName[name], isTyped: false) }
    }
    return Dictionary(grouping: nodes.indices) { groups.representative(of: $0) }.values
      .sorted { $0[0] < $1[0] }
  }

  private static func index(_ nodes: [NodeLinks], by words: (NodeLinks) -> [String])
    -> [String: [Int]]
  {
    var owners: [String: [Int]] = [:]
    for (index, node) in nodes.enumerated() {
      for word in Set(words(node)) { owners[word, default: []].append(index) }
    }
    return owners
  }

  /// The servers with the nearest name, if at least half of it agrees; founders come first.
  private static func misspelt(_ word: String, by writer: Int, among nodes: [NodeLinks]) -> [Int] {
    guard word.contains(where: \.isLetter), nodes.count <= maxCompared else { return [] }
    let ranks: [[Int]] = nodes.enumerated().flatMap { index, node in
      (node.names + node.hosts).prefix(maxCompared).compactMap { name -> [Int]? in
        let distance = Spelling.distance(word, name)
        guard distance * 2 <= max(word.count, name.count) else { return nil }
        return [distance, index == writer ? 1 : 0, node.joins.count, index]
      }
    }
    let sorted: [[Int]] = ranks.sorted { $0.lexicographicallyPrecedes($1) }
    return sorted.filter { $0.starts(with: sorted[0].prefix(2)) }.compactMap(\.last)
  }

  /// Adds the links that a server's variables state, also in a malformed list.
  package mutating func add(settings value: (String) -> String?) {
    func entries(_ variable: String) -> [String] {
      (value(variable) ?? "").split { ",;\"'[]".contains($0) || $0.isWhitespace }
        .compactMap { $0.split(separator: "://").last }.map { GossipEntry(String($0)).host }
    }
    names += entries("CLUSTER_HOSTNAME")
    hosts += entries("CLUSTER_ADVERTISE_ADDR")
    joins += entries("CLUSTER_JOIN")
    voters = (voters + entries("RAFT_JOIN")).distinct()
  }
}
