import Findings

/// Nodes that have a leader and go on asking to be let into its cluster.
///
/// A start ends in a cluster within seconds. A node whose stored address now belongs to another
/// node is refused for ever, answers 200 all the while, and ends after RAFT_BOOTSTRAP_TIMEOUT.
/// The state of the API does not end this, so the findings lie outside `weaviate/logs/`.
enum RejoinChecks {
  /// Seconds after which a start that still asks is no slow one.
  private static let maxStartSeconds = 40.0
  /// Attempts come every second; a log that ends later than this after one has no more of them.
  private static let maxPauseSeconds = 5.0

  static func findings(_ book: NodeLogs) -> [Finding] {
    let asking = book.all("raft/join-attempt").filter { isStillAsking($0, book) }
    guard let first = asking.first else { return [] }
    let isMutual = asking.count > 1
    return [
      Finding(
        id: isMutual ? "weaviate/rejoin/several-without-end" : "weaviate/rejoin/one-without-end",
        kind: .log, severity: isMutual ? .error : .warning,
        title: isMutual
          ? "\(asking.count) nodes have a leader and still ask to be let into its cluster"
          : "A node has a leader and still asks to be let into its cluster",
        proves: "The leader cannot register them: an address that it stores is another node's "
          + "now. They end after RAFT_BOOTSTRAP_TIMEOUT, although they answer until then.",
        subject: isMutual ? nil : first.subject, count: asking.reduce(0) { $0 + $1.count },
        first: asking.compactMap(\.first).min(), last: asking.compactMap(\.last).max(),
        samples: asking.compactMap(\.samples.first),
        values: ["services": asking.compactMap(\.subject?.name).sorted()])
    ]
  }

  private static func isStillAsking(_ attempt: Finding, _ book: NodeLogs) -> Bool {
    guard let last = attempt.last, let end = book.log(attempt.subject)?.last,
      let start = book.finding("raft/starting", attempt.subject)?.last,
      let found = ["raft/leader-found", "raft/follows-leader"]
        .compactMap({ book.finding($0, attempt.subject)?.last }).max()
    else { return false }
    return end.seconds(since: last) <= maxPauseSeconds
      && last.seconds(since: start) >= maxStartSeconds
      && found >= start
  }
}
