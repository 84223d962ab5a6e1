import Findings

/// Detects nodes that got each other's IP address, before their logs show it.
///
/// RAFT refuses a configuration with one address twice, so the leader can register none of them.
enum AddressCheck {
  static func findings(_ cluster: ClusterView) -> [Finding] {
    guard cluster.groups.count == 1,
      let leader = cluster.members.values.first(where: { $0.state == "Leader" })
    else { return [] }
    let stored = leader.configuration
    let moved = stored.compactMap { own -> (name: String, other: RaftStatistics.Server)? in
      // A response has only the leader's current address; the engine has the others.
      let current =
        own.id == leader.name
        ? [host(leader.leaderAddress)]
        : cluster.expected.first { $0.node == own.id }?.addresses ?? []
      guard !current.contains(host(own.address)) else { return nil }
      return stored.first { current.contains(host($0.address)) }.map { (own.id, $0) }
    }
    // A single follower is registered as soon as the former owner of its address is.
    guard moved.count > 1 || moved.first?.name == leader.name else { return [] }
    let next = Dictionary(moved.map { ($0.name, $0.other.id) }) { first, _ in first }
    return moved.map { name, other in
      ClusterFindings.finding(
        "addresses-swapped", .warning,
        "The node has the address that RAFT stores for another node",
        proves: "The leader cannot register the nodes again, and schema changes fail on some.",
        about: ClusterFindings.subject(name, in: cluster),
        samples: [
          (
            cluster.statisticsSource(of: leader.name),
            "\(name) is at \(other.address), which is stored for \(other.id)"
          )
        ], values: isInCycle(name, next) ? ["cycle": [name]] : [:])
    }
  }

  /// Whether the owners of the addresses lead back to a node; a chain to a free one heals itself.
  private static func isInCycle(_ name: String, _ next: [String: String]) -> Bool {
    sequence(first: name) { next[$0] }.dropFirst().prefix(next.count).contains(name)
  }

  /// The host of `10.0.0.2:8300` or `[fd00::2]:8300`.
  private static func host(_ address: String) -> String {
    address[..<(address.lastIndex(of: ":") ?? address.endIndex)].filter { !"[]".contains($0) }
  }
}
