package import Findings

/// Compares the logs of several nodes.
///
/// Works on the findings of the signatures in `Patterns/products/weaviate`, never on lines, so that it
/// holds for merged parts of a log too. All findings are of kind `log`.
package enum LogChecks {
  /// Compares the nodes' log findings; services of other clusters are left out.
  package static func findings(
    in set: FindingSet, logs: [ServiceLog], leavingOut others: Set<String> = []
  ) -> [Finding] {
    let nodeLogs = NodeLogs(set, logs, leavingOut: others)
    guard !nodeLogs.services.isEmpty else { return [] }
    let checks = [
      separateClusters, configurations, names, gossip, bootstrap, leadership, leftAlone, versions,
    ]
    return checks.flatMap { check in check(nodeLogs) } + RejoinChecks.findings(nodeLogs)
  }

  // MARK: Separate clusters

  private static func separateClusters(_ nodeLogs: NodeLogs) -> [Finding] {
    var result: [Finding] = []
    let alone = nodeLogs.all("raft/bootstrapped-alone")
    if alone.count > 1, !nodeLogs.triesGossipMembers {
      result.append(
        Finding(
          log: "logs/several-bootstrapped-alone",
          title: "\(alone.count) nodes each bootstrapped a RAFT cluster of one", from: alone))
    }
    let replicaSignatures = ["replication/async-disabled", "replication/schema-never-arrives"]
    let peerSignatures = ["raft/peer-added", "raft/nonvoter-added", "raft/joined"]
    let replicated = alone.filter { node in
      replicaSignatures.contains { nodeLogs.finding($0, node.subject) != nil }
        && !peerSignatures.contains { nodeLogs.finding($0, node.subject) != nil }
    }
    if !replicated.isEmpty, !nodeLogs.triesGossipMembers {
      let shards = replicated.flatMap { node in
        replicaSignatures.compactMap { nodeLogs.finding($0, node.subject) }
      }
      result.append(
        Finding(
          log: "logs/alone-though-replicated", from: replicated + shards,
          about: replicated.first?.subject))
    }
    let lone = nodeLogs.all("raft/leader-elected").filter { leader in
      nodeLogs.finding("raft/peer-added", leader.subject) == nil
        && nodeLogs.finding("raft/joined", leader.subject) == nil
    }
    if lone.count > 1 {
      result.append(
        Finding(
          log: "logs/several-leaders",
          title: "\(lone.count) nodes became leader, none of them with followers", from: lone))
    } else if case let leaders = nodeLogs.lastingLeaders, leaders.count > 1 {
      result.append(
        Finding(
          log: "logs/several-leaders", title: "\(leaders.count) nodes are leaders at the same time",
          from: leaders))
    }
    let disks = nodeLogs.all("raft/configuration-on-disk-alone")
    if Set(disks.flatMap { $0.values["node"] ?? [] }).count > 1 {
      result.append(Finding(log: "logs/separate-states-on-disk", from: disks))
    }
    return result
  }

  // MARK: Configuration

  private static func configurations(_ nodeLogs: NodeLogs) -> [Finding] {
    var result: [Finding] = []
    let alone = nodeLogs.all("raft/configured-alone")
    let all = nodeLogs.all("raft/configured-servers") + alone
    if alone.count > 1 {
      result.append(Finding(log: "logs/configured-alone-on-several", from: alone))
    }
    let lists = all.compactMap { $0.values["servers"]?.first }
    let members = Set(lists.map { MemberList($0).names })
    if members.count > 1, members.contains(where: { $0.count > 1 }) {
      result.append(Finding(log: "logs/configured-differently", from: all))
    }
    let rpc = nodeLogs.all("raft/rpc-listening")
    let portsOfRPC = Set(rpc.flatMap { $0.values["port"] ?? [] })
    var portsByName: [String: Set<String>] = [:]
    for list in lists {
      for (name, port) in MemberList(list).ports { portsByName[name, default: []].insert(port) }
    }
    let isRaftPortDisputed = portsByName.values.contains { $0.count > 1 }
    if portsOfRPC.count > 1 || isRaftPortDisputed {
      result.append(
        Finding(
          log: "logs/raft-ports-differ",
          title: portsOfRPC.count > 1
            ? "The nodes listen for RAFT requests on different ports"
            : "The nodes disagree about a member's RAFT port",
          from: portsOfRPC.count > 1 ? rpc : all, values: ["ports": portsOfRPC.sorted()]))
    }
    return result
  }

  // MARK: Names

  private static func names(_ nodeLogs: NodeLogs) -> [Finding] {
    var result: [Finding] = []
    let named = nodeLogs.all("raft/node-name")
    let byName = Dictionary(grouping: named) { $0.values["node"]?.last ?? "" }
    for (name, nodes) in byName.sorted(by: { $0.key < $1.key })
    where nodes.count > 1 && !name.isEmpty {
      result.append(
        Finding(
          log: "logs/name-twice", title: "Two containers call themselves \(name)", from: nodes,
          values: ["node": [name], "services": nodes.compactMap(\.subject?.name)]))
    }
    for node in named {
      guard let own = node.values["node"],
        let disk = nodeLogs.finding("raft/configuration-on-disk", node.subject),
        let lists = disk.values["servers"],
        !lists.contains(where: { list in own.contains { list.contains("ID:\($0) ") } })
      else { continue }
      result.append(
        Finding(
          log: "logs/state-of-other-name", from: [disk, node], about: node.subject,
          values: ["node": own, "old": MemberList.stored(in: lists)],
          fixes: oldName(lists, named, node)))
    }
    return result
  }

  /// The old name, where only one stored member is missing and only this node is new.
  private static func oldName(
    _ lists: [String], _ named: [Finding], _ node: Finding
  ) -> [SettingChange] {
    let stored = Set(MemberList.stored(in: lists))
    let present = Set(named.flatMap { $0.values["node"] ?? [] })
    let missing = stored.subtracting(present)
    guard missing.count == 1, let name = missing.first, present.subtracting(stored).count == 1,
      let service = node.subject?.name
    else { return [] }
    return [.environment(service, "CLUSTER_HOSTNAME", name)]
  }

  // MARK: Gossip

  /// Repeated failures to join, a log that ends while joining, and peers at `127.0.0.1`.
  private static func gossip(_ nodeLogs: NodeLogs) -> [Finding] {
    var result: [Finding] = []
    for failure in nodeLogs.all("gossip/join-failed")
    where failure.count >= 3 && !nodeLogs.served(after: failure) {
      result.append(
        Finding(
          log: "logs/join-failed-repeatedly",
          title: "The node fails to join at every start (\(failure.count) times)", from: [failure],
          about: failure.subject, values: failure.values))
    }
    for configured in nodeLogs.all("gossip/configured") {
      guard !nodeLogs.served(after: configured), let log = nodeLogs.log(configured.subject),
        let end = log.last, let stamp = configured.last, let overall = nodeLogs.end,
        end.seconds(since: stamp) < 3, overall.seconds(since: end) >= 15
      else { continue }
      result.append(
        Finding(log: "logs/stalled-in-join", from: [configured], about: configured.subject))
    }
    let errors = [
      "gossip/push-pull-failed", "gossip/ping-failed", "gossip/send-failed", "raft/join-failed",
    ]
    let loopback = errors.flatMap(nodeLogs.all).filter { finding in
      finding.values.values.joined().contains { $0.contains("127.0.0.1") }
    }
    if !loopback.isEmpty, nodeLogs.services.count > 1 {
      result.append(Finding(log: "logs/peers-at-loopback", from: loopback))
    }
    return result
  }

  // MARK: Bootstrap and leadership

  /// Signatures that show that a RAFT cluster formed.
  private static let formed = [
    "raft/leader-elected", "raft/leader-found", "raft/follows-leader", "raft/joined",
    "raft/node-ready",
  ]

  /// Signatures that show that a node was without a leader.
  private static let lost = [
    "raft/quorum-lost-stepping-down", "raft/election-timeout", "raft/pre-vote-failed",
    "raft/leader-not-found",
  ]

  private static func bootstrap(_ nodeLogs: NodeLogs) -> [Finding] {
    var result: [Finding] = []
    let nonvoters = nodeLogs.all("raft/join-failed-nonvoter")
    let hasNotified = !nodeLogs.all("raft/notified-peers").isEmpty
    if nonvoters.count > 1, !hasNotified, formed.allSatisfy({ nodeLogs.all($0).isEmpty }) {
      result.append(Finding(log: "logs/no-voter-anywhere", from: nonvoters))
    }
    let trying = nodeLogs.all("raft/join-failed") + nodeLogs.all("raft/notified-peers")
    let isLong = trying.contains {
      ($0.last?.seconds(since: $0.first ?? .init(nanoseconds: 0)) ?? 0) >= 20
    }
    if isLong, formed.allSatisfy({ nodeLogs.all($0).isEmpty }),
      nodeLogs.all("raft/state-on-disk").isEmpty
    {
      result.append(unreachable(nodeLogs) ?? Finding(log: "logs/never-bootstrapped", from: trying))
    }
    let serving = nodeLogs.all("startup/serving")
    if serving.count == nodeLogs.services.count {
      result.append(Finding(log: "logs/all-serving", from: serving))
    }
    return result
  }

  /// Every member has a log, and in each the attempts to reach the peers time out until the end.
  private static func unreachable(_ nodeLogs: NodeLogs) -> Finding? {
    let lists: [String] = nodeLogs.all("raft/configured-servers").flatMap {
      $0.values["servers"] ?? []
    }
    let members = Set(lists.flatMap { MemberList($0).names })
    let timeouts: [Finding] = nodeLogs.all("raft/notify-unreachable").filter { line in
      let reasons: [String] = line.values["reason"] ?? []
      return reasons.contains { $0.contains("i/o timeout") }
        && line.last.flatMap { nodeLogs.end?.seconds(since: $0) } ?? .infinity < 90
    }
    guard members.count > 1, timeouts.count == members.count else { return nil }
    return Finding(log: "logs/peers-run-unreachable", from: timeouts)
  }

  private static func leadership(_ nodeLogs: NodeLogs) -> [Finding] {
    let losses = lost.flatMap(nodeLogs.all)
    let found = formed.flatMap(nodeLogs.all)
    // One node that still has a leader at the end means that a majority is there.
    guard !nodeLogs.services.contains(where: { nodeLogs.hasLeader($0, formed: formed, lost: lost) })
    else { return [] }
    guard let last = losses.compactMap(\.last).max(), let end = nodeLogs.end,
      let lastFound = found.compactMap(\.last).max(), last > lastFound,
      end.seconds(since: last) < 60
    else { return [] }
    return [Finding(log: "logs/leader-lost-for-good", from: losses)]
  }

  /// A restarted node without a leader, which the leader misses in gossip although both run.
  private static func leftAlone(_ nodeLogs: NodeLogs) -> [Finding] {
    let missing: [Finding] = nodeLogs.all("raft/peer-not-in-gossip").filter { line in
      line.last.flatMap { nodeLogs.end?.seconds(since: $0) } ?? .infinity < 20
    }
    let leaders: [Subject?] = nodeLogs.lastingLeaders.map(\.subject)
    guard leaders.count == 1, missing.contains(where: { leaders.contains($0.subject) }) else {
      return []
    }
    return missing.filter { line in
      func last(_ name: String) -> Timestamp? { nodeLogs.finding(name, line.subject)?.last }
      guard let start = last("raft/state-on-disk"), let end = line.last else { return false }
      // Recent releases find a missing member within a minute.
      return end.seconds(since: start) > 60 && formed.compactMap(last).allSatisfy { $0 < start }
    }.map { Finding(log: "logs/alone-since-restart", from: [$0], about: $0.subject) }
  }

  private static func versions(_ nodeLogs: NodeLogs) -> [Finding] {
    let latest = nodeLogs.logs.compactMap { log in log.versions.last.map { (log, $0) } }
    guard Set(latest.map(\.1)).count > 1 else { return [] }
    return [
      Finding(
        id: "weaviate/logs/versions-differ", kind: .log, severity: .warning,
        title: "The nodes log different versions",
        proves: "This is normal only during a rolling upgrade.",
        samples: latest.prefix(3).map { log, version in
          Evidence(source: log.sources.first ?? log.service, text: "\(log.service): \(version)")
        }, values: ["versions": Set(latest.map(\.1)).sorted()])
    ]
  }
}
