import Findings

/// Detects nodes that got each other's IP address, before their logs show it.
///
/// RAFT refuses a configuration with one address twice, so the leader can register none of them.
package enum AddressCheck {
  static func findings(_ cluster: ClusterView) -> [Finding] {
    guard cluster.groups.count == 1,
      let leader = cluster.members.values.first(where: { $0.state == "Leader" })
    else { return [] }
    // A response has only the leader's current address; the engine has the others.
    let moved = moved(leader.configuration) { name in
      name == leader.name
        ? [host(leader.leaderAddress)] : cluster.expected.first { $0.node == name }?.addresses ?? []
    }
    // A single follower is registered as soon as the former owner of its address is.
    guard moved.count > 1 || moved.first?.name == leader.name else { return [] }
    return moved.map { name, other in
      Finding(
        api: "addresses-swapped", about: cluster.subject(name),
        samples: [
          (
            cluster.statisticsSource(of: leader.name),
            "\(name) is at \(other.address), which is stored for \(other.id)"
          )
        ], values: isInCycle(name, moved) ? ["cycle": [name]] : [:])
    }
  }

  /// Whether every node is known to have the address that the leader stores for it.
  static func areAllAsStored(_ cluster: ClusterView) -> Bool {
    guard let leader = cluster.members.values.first(where: { $0.state == "Leader" }),
      !leader.configuration.isEmpty
    else { return false }
    return leader.configuration.allSatisfy { server in
      cluster.expected.contains {
        $0.node == server.id && $0.addresses.contains(host(server.address))
      }
    }
  }

  /// Whether nodes have each other's stored address; `current` has their addresses by name.
  package static func hasCycle(_ stored: RaftStatistics, current: [String: [String]]) -> Bool {
    let moved = moved(stored.configuration) { current[$0] ?? [] }
    return moved.contains { isInCycle($0.name, moved) }
  }

  /// The numbers of the first IPv4 address in a text, such as a log line; empty without one.
  package static func octets(in text: String) -> [Int] {
    text.split { !$0.isNumber && $0 != "." }
      .map { $0.split(separator: ".").compactMap { Int($0) } }.first { $0.count == 4 } ?? []
  }

  /// A node, and the server whose stored address it has.
  private typealias Move = (name: String, other: RaftStatistics.Server)

  private static func moved(_ stored: [RaftStatistics.Server], _ addresses: (String) -> [String])
    -> [Move]
  {
    stored.compactMap { own -> Move? in
      let current = addresses(own.id)
      guard !current.contains(host(own.address)) else { return nil }
      return stored.first { current.contains(host($0.address)) }.map { (own.id, $0) }
    }
  }

  /// Whether the owners of the addresses lead back to a node; a chain to a free one heals itself.
  private static func isInCycle(_ name: String, _ moved: [Move]) -> Bool {
    let next = Dictionary(moved.map { ($0.name, $0.other.id) }) { first, _ in first }
    return sequence(first: name) { next[$0] }.dropFirst().prefix(next.count).contains(name)
  }

  /// The host of `10.0.0.2:8300` or `[fd00::2]:8300`.
  private static func host(_ address: String) -> String {
    address[..<(address.lastIndex(of: ":") ?? address.endIndex)].filter { !"[]".contains($0) }
  }
}
