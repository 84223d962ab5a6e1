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

  static func findings(_ nodeLogs: NodeLogs) -> [Finding] {
    let joining = nodeLogs.all("raft/join-attempt").filter { isStillJoining($0, nodeLogs) }
    guard let first = joining.first else { return [] }
    let isMutual = joining.count > 1
    return [
      Finding(
        id: isMutual ? "weaviate/rejoin/several-without-end" : "weaviate/rejoin/one-without-end",
        kind: .log, severity: isMutual ? .error : .warning,
        title: isMutual
          ? "\(joining.count) nodes have a leader and still ask to be let into its cluster"
          : "A node has a leader and still asks to be let into its cluster",
        proves: "The leader cannot register them: an address that it stores is another node's "
          + "now. They end after RAFT_BOOTSTRAP_TIMEOUT, although they answer until then.",
        subject: isMutual ? nil : first.subject, count: joining.reduce(0) { $0 + $1.count },
        first: joining.compactMap(\.first).min(), last: joining.compactMap(\.last).max(),
        samples: joining.compactMap(\.samples.first),
        values: ["services": joining.compactMap(\.subject?.name).sorted()])
    ]
  }

  private static func isStillJoining(_ attempt: Finding, _ nodeLogs: NodeLogs) -> Bool {
    guard let last = attempt.last, let end = nodeLogs.log(attempt.subject)?.last,
      let start = nodeLogs.finding("raft/starting", attempt.subject)?.last,
      let found = ["raft/leader-found", "raft/follows-leader"]
        .compactMap({ nodeLogs.finding($0, attempt.subject)?.last }).max()
    else { return false }
    return end.seconds(since: last) <= maxPauseSeconds
      && last.seconds(since: start) >= maxStartSeconds
      && found >= start
  }
}
