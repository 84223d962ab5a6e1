import ComposeFile
import StackModel

/// The correct node names and RAFT_JOIN list of a cluster.
struct WantedMembership {
  /// The node names by the order of the nodes: each its own, unless that is unset or taken.
  let hostnames: [String]
  /// RAFT_JOIN as every node should have it.
  let raftJoin: String
  /// RAFT_BOOTSTRAP_EXPECT as every node should have it.
  let expect: String

  init(_ nodes: [WeaviateNode]) {
    hostnames = Self.hostnames(nodes)
    raftJoin = Self.raftJoin(nodes, hostnames)
    expect = String(nodes.count)
  }

  private static func hostnames(_ nodes: [WeaviateNode]) -> [String] {
    let owners = owners(nodes)
    var taken = Set(owners.keys)
    let listed = nodes.compactMap(\.raftJoinNames).max { $0.count < $1.count } ?? []
    return nodes.indices.map { index in
      if let name = nodes[index].hostname, owners[name] == index { return name }
      let name = replacement(
        at: index, for: nodes[index].service.name, count: nodes.count, listed: listed, taken: taken)
      taken.insert(name)
      return name
    }
  }

  /// The index of the node that keeps each name: the best match by service name, else the first.
  private static func owners(_ nodes: [WeaviateNode]) -> [String: Int] {
    let named = nodes.indices.filter { nodes[$0].hostname != nil }
    return Dictionary(grouping: named) { nodes[$0].hostname ?? "" }.compactMapValues { candidates in
      guard candidates.count > 1, let name = candidates.first.flatMap({ nodes[$0].hostname }) else {
        return candidates.first
      }
      return candidates.first { nodes[$0].service.name == name }
        ?? candidates.first { nodes[$0].service.name.trailingNumber == name.trailingNumber }
        ?? candidates.first
    }
  }

  /// A name for a node that has none of its own.
  ///
  /// It is one that RAFT_JOIN already lists for it (`node2` for `weaviate-node-2`), else one in the
  /// pattern of the other names, else the name of the service.
  private static func replacement(
    at index: Int, for service: String, count: Int, listed: [String], taken: Set<String>
  ) -> String {
    let free = listed.filter { !taken.contains($0) && !$0.isEmpty }
    if let number = service.trailingNumber,
      let same = free.first(where: { $0.trailingNumber == number })
    {
      return same
    }
    if listed.count == count, free.contains(listed[index]) { return listed[index] }
    if free.count == 1 { return free[0] }
    let sample = taken.prefix(64)
    let stems = Set(sample.map(\.withoutTrailingNumber))
    if stems.count == 1, let stem = stems.first, let number = service.trailingNumber,
      !taken.contains(stem + number), sample.allSatisfy({ $0.trailingNumber != nil })
    {
      return stem + number
    }
    return taken.contains(service) ? service + "-\(index + 1)" : service
  }

  /// All names in the order of the file, unless most nodes already agree on another order.
  private static func raftJoin(_ nodes: [WeaviateNode], _ names: [String]) -> String {
    let wanted = Set(names)
    let counts = Dictionary(
      nodes.compactMap { $0.setting("RAFT_JOIN")?.text }.map { ($0, 1) }, uniquingKeysWith: +)
    let majority = counts.first { $0.value * 2 > nodes.count }?.key
    if let majority, let node = nodes.first(where: { $0.setting("RAFT_JOIN")?.text == majority }),
      node.raftJoin?.count == names.count, Set(node.raftJoinNames ?? []) == wanted
    {
      return majority
    }
    guard nodes.contains(where: { $0.raftJoin?.contains { $0.contains(":") } ?? false }) else {
      return names.joined(separator: ",")
    }
    return zip(nodes, names).map { node, name in
      "\(name):\(node.port("RAFT_PORT", default: 8300) ?? 8300)"
    }.joined(separator: ",")
  }
}

extension String {
  /// The digits at the end: `2` of `weaviate-node-2`; nil when there are none.
  fileprivate var trailingNumber: String? {
    let digits = String(reversed().prefix { $0.isASCII && $0.isNumber }.reversed())
    return digits.isEmpty ? nil : digits
  }

  fileprivate var withoutTrailingNumber: String { String(dropLast(trailingNumber?.count ?? 0)) }
}
