import Findings

/// Detects nodes that have a leader and still try to join its cluster.
///
/// A node normally logs `attempting to join` for a few seconds. If its address is stored for
/// another node, it is refused until RAFT_BOOTSTRAP_TIMEOUT ends it, although it reports ready. A
/// ready API does not end this state, so the ids are outside `weaviate/logs/`.
enum RejoinChecks {
  /// The maximum seconds of join attempts in a normal start.
  private static let maxStartSeconds = 40.0
  /// Attempts come every second, so they have stopped if the log continues longer without one.
  private static let maxPauseSeconds = 5.0
  /// The maximum seconds of join attempts where the addresses are known to form a cycle.
  private static let maxCycleSeconds = 15.0

  static let severalID: String = "weaviate/rejoin/several-without-end"

  /// The nodes whose addresses form a cycle, if one of them keeps trying to join.
  static func inCycle(_ found: FindingSet, _ nodeLogs: NodeLogs) -> [Finding] {
    let cycle = found.all("weaviate/api/addresses-swapped").filter { $0.values["cycle"] != nil }
    let joining = cycle.compactMap { nodeLogs.finding("raft/join-attempt", $0.subject) }
      .filter { attempt in
        guard let seconds = joiningSeconds(attempt, nodeLogs) else { return false }
        // A node that has given up once starts its attempts anew.
        return seconds > maxCycleSeconds
          || nodeLogs.finding("raft/bootstrap-timeout", attempt.subject) != nil
      }
    guard !joining.isEmpty else { return [] }
    return [
      Finding(
        log: "rejoin/addresses-in-cycle",
        title: "\(cycle.count) nodes have each other's stored addresses and keep trying to join",
        from: joining, count: joining.map(\.count).reduce(0, +),
        values: ["services": cycle.compactMap(\.subject?.name)])
    ]
  }

  /// How long a node has tried to join since its last start; nil if it no longer does.
  private static func joiningSeconds(_ attempt: Finding, _ nodeLogs: NodeLogs) -> Double? {
    guard let last = attempt.last, let end = nodeLogs.log(attempt.subject)?.last,
      let start = nodeLogs.finding("raft/starting", attempt.subject)?.last ?? attempt.first,
      end.seconds(since: last) <= maxPauseSeconds
    else { return nil }
    return last.seconds(since: start)
  }

  static func findings(_ nodeLogs: NodeLogs) -> [Finding] {
    let joining = nodeLogs.all("raft/join-attempt").filter { isStillJoining($0, nodeLogs) }
    guard let first = joining.first else { return [] }
    let isMutual = joining.count > 1
    return [
      Finding(
        log: isMutual ? "rejoin/several-without-end" : "rejoin/one-without-end",
        title: isMutual
          ? "\(joining.count) nodes have a leader and still ask to join its cluster" : nil,
        from: joining, count: joining.map(\.count).reduce(0, +),
        about: isMutual ? nil : first.subject,
        values: ["services": joining.compactMap(\.subject?.name).sorted()])
    ]
  }

  private static func isStillJoining(_ attempt: Finding, _ nodeLogs: NodeLogs) -> Bool {
    guard let seconds = joiningSeconds(attempt, nodeLogs),
      let start = nodeLogs.finding("raft/starting", attempt.subject)?.last,
      let found = ["raft/leader-found", "raft/follows-leader"]
        .compactMap({ nodeLogs.finding($0, attempt.subject)?.last }).max()
    else { return false }
    return seconds >= maxStartSeconds && found >= start
  }
}
