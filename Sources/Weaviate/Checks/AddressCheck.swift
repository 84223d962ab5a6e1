import Findings

/// Detects nodes that got each other's IP address, before their logs show it.
enum AddressCheck {
  static func findings(_ cluster: ClusterView) -> [Finding] {
    guard cluster.groups.count == 1,
      let leader = cluster.members.values.first(where: { $0.state == "Leader" }),
      let other = leader.configuration.first(where: { $0.address == leader.leaderAddress }),
      other.id != leader.name,
      leader.configuration.contains(where: { $0.id == leader.name && $0.address != other.address })
    else { return [] }
    return [
      ClusterFindings.finding(
        "addresses-swapped", .warning,
        "The leader has the address that RAFT stores for another node",
        proves: "The leader cannot register the nodes again, and schema changes fail on some.",
        about: ClusterFindings.subject(leader.name, in: cluster),
        samples: [
          (
            cluster.statisticsSource(of: leader.name),
            "\(leader.name) is at \(other.address), which is stored for \(other.id)"
          )
        ])
    ]
  }
}
