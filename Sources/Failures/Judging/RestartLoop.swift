import Findings

/// A program that starts again and again, as its log alone tells it.
///
/// `docker logs` begins with the first start. Where the line that stood there comes back, with little
/// between, nothing else has to say that the container ends each time.
enum RestartLoop {
  private static let fewest = 4
  /// The engine waits a minute at most between two starts.
  private static let longestRun: Int64 = 5 * 60 * 1_000_000_000

  /// The line with which each start begins; nil where the log shows no loop that still goes on.
  ///
  /// The engine knows better whether a container restarts, but not what a supervisor in it does.
  static func line(of tally: FailureTally, isEngineKnown: Bool) -> SpokenLine? {
    (tally.readyLines + tally.suspects).first { line in
      if isOfSupervisor(line), tally.records - line.last <= longestEnd { return true }
      guard !isEngineKnown, line.first <= 3, line.count >= fewest, !line.isSteady,
        isOfAStart(line.said),
        (line.gaps?.upperBound ?? 0) <= longestRun
      else { return false }
      let run = (line.last - line.first) / (line.count - 1)
      return run > 1 && tally.records - line.last <= 2 * run
    }
  }

  /// Records that may follow the last end of a program that its supervisor starts again.
  private static let longestEnd = 8

  /// What supervisord says of a program that it starts again and again.
  private static func isOfSupervisor(_ line: SpokenLine) -> Bool {
    line.count >= fewest && line.said.contains("exited: ") && line.said.contains("not expected")
  }

  private static func isOfAStart(_ text: String) -> Bool {
    let text = text.lowercased()
    return ["starting", "started", "version", "boot", "initiali", "launch"].contains {
      text.contains($0)
    } && !["request", " get ", " post ", "http/1"].contains { text.contains($0) }
  }
}
